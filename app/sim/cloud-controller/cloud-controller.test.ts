import { describe, expect, it } from 'vitest';
import type { Node, Service, Stored } from '../../contracts/k8s/index.ts';
import { typeOnNode } from '../addons/control-plane/testing.ts';
import { leases, nodes, services } from '../client/resource-types.ts';
import { requestFrom } from '../inside/request.ts';
import type { SimCloud } from '../assembly/sim-cloud.ts';
import { ClusterBench } from '../testing.ts';

const bench = new ClusterBench({ cloud: true, addons: ['kube-proxy'] });
const FIRST = '172.18.255.200';
const SHUTDOWN = 'node.cloudprovider.kubernetes.io/shutdown';
const cloud = (): SimCloud => bench.cluster.cloud!;
const get = (name: string): Promise<Stored<Service>> => bench.client.get(services, 'default', name);
const addressOf = async (name: string): Promise<string | undefined> =>
  (await get(name)).status?.loadBalancer?.ingress?.[0]?.ip;
const worker = (): Promise<Stored<Node>> => bench.client.get(nodes, undefined, 'worker-1');
const taints = async (): Promise<string[]> => ((await worker()).spec?.taints ?? []).map(({ key }) => key);
const health = (): string[] =>
  cloud()
    .view()
    .loadBalancers[0]!.targets.map(({ instance, trouble = 'healthy' }) => `${instance} ${trouble}`);

async function expose(name: string, spec: object = {}, seconds = 3): Promise<void> {
  await bench.client.create(
    services,
    'default',
    { metadata: { name }, spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80 }], ...spec } },
    [],
  );
  await bench.pass(seconds);
}

/** From the internet. */
async function ask(place: string): Promise<{ code: number; body: string } | undefined> {
  const { network, clock } = bench.cluster;
  const answer = requestFrom({
    namespace: network.nodeNamespace('internet'),
    resolver: undefined,
    url: `http://${place}`,
    timeoutMs: 3_000,
    clock,
    trace: undefined,
    pods: () => [],
  }).catch(() => undefined);
  await bench.pass(4);
  return answer;
}

describe('load balancers', () => {
  it('come after a while, with events, targets and a finalizer, and go with the Service', async () => {
    await expose('web', {}, 0.1);
    expect(await addressOf('web')).toBeUndefined();
    await bench.pass(3);
    expect(await get('web')).toMatchObject({
      metadata: { finalizers: ['service.kubernetes.io/load-balancer-cleanup'] },
      status: { loadBalancer: { ingress: [{ ip: FIRST, ipMode: 'VIP' }] } },
    });
    expect(health()).toEqual(['worker-1 healthy', 'worker-2 healthy']);
    await bench.client.delete(services, 'default', 'web', undefined, []);
    await bench.pass(1);
    await expect(get('web')).rejects.toThrow('not found');
    expect(cloud().view().loadBalancers).toEqual([]);
    expect(await bench.told('Service', 'web')).toEqual([
      'EnsuringLoadBalancer: Ensuring load balancer',
      'EnsuredLoadBalancer: Ensured load balancer',
      'DeletingLoadBalancer: Deleting load balancer',
      'DeletedLoadBalancer: Deleted load balancer',
    ]);
  });

  it.each([
    ['when they are up', 3],
    ['while they are built', 1],
  ])('go when the type changes %s', async (_, seconds) => {
    await expose('web', {}, seconds);
    await bench.client.patch(
      services,
      'default',
      'web',
      { spec: { type: 'ClusterIP', ports: [{ port: 80, nodePort: null }] } },
      [],
    );
    await bench.pass(3);
    expect([(await get('web')).metadata.finalizers, await addressOf('web'), cloud().view().loadBalancers]).toEqual([
      undefined,
      undefined,
      [],
    ]);
  });

  it.each([
    [{ hasOutage: true }, 'ServiceUnavailable: try again later'],
    [{ quota: 0 }, 'LoadBalancerQuotaExceeded: the limit of the account is 0'],
  ])('are tried again after 5, 10 and 20 s with %j', async (terms, refusal) => {
    cloud().setTerms(terms);
    await expose('web', {}, 34);
    expect((await bench.told('Service', 'web')).at(-1)).toBe(
      `SyncLoadBalancerFailed: Error syncing load balancer: failed to ensure load balancer: ${refusal} (x3)`,
    );
    cloud().setTerms({ hasOutage: false, quota: 1 });
    await bench.pass(4);
    expect(await addressOf('web')).toBe(FIRST);
  });

  it('share an address that they ask for, but no port of it, and get none that is not the account’s', async () => {
    await bench.run('web');
    await expose('one');
    await expose('two', { loadBalancerIP: FIRST, ports: [{ port: 81, targetPort: 80 }] });
    await expose('clash', { loadBalancerIP: FIRST });
    await expose('thief', { loadBalancerIP: '172.18.0.2' });
    expect(await Promise.all(['one', 'two', 'clash', 'thief'].map(addressOf))).toEqual([
      FIRST,
      FIRST,
      undefined,
      undefined,
    ]);
    expect((await bench.told('Service', 'clash')).at(-1)).toContain(
      `PortInUse: ${FIRST}:80/TCP belongs to default/one`,
    );
    expect([await ask(FIRST), await ask(`${FIRST}:81`)]).toMatchObject([{ code: 200 }, { code: 200 }]);
    for (const name of ['clash', 'one']) await bench.client.delete(services, 'default', name, undefined, []);
    await bench.pass(1);
    expect([await ask(FIRST), await ask(`${FIRST}:81`)]).toMatchObject([undefined, { code: 200 }]);
  });

  it('learn from kube-proxy which nodes have Pods of a Service that keeps traffic local, with the controller off too', async () => {
    await expose('web', { externalTrafficPolicy: 'Local' });
    cloud().controller.stop();
    await bench.run('web', { nodeName: 'worker-2' });
    await bench.pass(15);
    expect(health()).toEqual(['worker-1 HTTP 503', 'worker-2 healthy']);
    const answer = await ask(`172.18.0.4:${(await get('web')).spec!.healthCheckNodePort}/healthz`);
    expect(JSON.parse(answer!.body)).toEqual({
      service: { namespace: 'default', name: 'web' },
      localEndpoints: 1,
      serviceProxyHealthy: true,
    });
  });

  it('keep a node whose kubelet is silent, and lose one that a label keeps out, as soon as the provider listens', async () => {
    await expose('web');
    bench.cluster.component('kubelet/worker-1')!.stop();
    await bench.pass(70);
    expect(health()).toEqual(['worker-1 healthy', 'worker-2 healthy']);
    cloud().setTerms({ hasOutage: true });
    for (const [name, value] of [
      ['worker-1', ''],
      ['worker-2', 'false'],
    ] as const)
      await bench.client.patch(
        nodes,
        undefined,
        name,
        { metadata: { labels: { 'node.kubernetes.io/exclude-from-external-load-balancers': value } } },
        [],
      );
    await bench.pass(1);
    expect(await bench.told('Service', 'web')).toContain(
      'UpdateLoadBalancerFailed: Error updating load balancer with new hosts [worker-2] [node names limited, total number of nodes: 1], error: ServiceUnavailable: try again later',
    );
    cloud().setTerms({ hasOutage: false });
    await bench.pass(6);
    expect(health()).toEqual(['worker-2 healthy']);
  });

  it.each(['cloud-controller-manager', 'cloud-controller-manager/service-lb-controller'])(
    'stay as they are while %s is off, also when the app is opened again',
    async (part) => {
      await bench.run('web');
      await expose('one');
      bench.cluster.component(part)!.stop();
      await expose('two');
      await bench.reopen();
      await bench.pass(60);
      expect([await ask(FIRST), await addressOf('two'), await bench.told('Service', 'two')]).toMatchObject([
        { code: 200 },
        undefined,
        [],
      ]);
      bench.cluster.component(part)!.start();
      await bench.pass(25);
      expect([await addressOf('one'), await addressOf('two')]).toEqual([FIRST, '172.18.255.201']);
    },
  );

  it('are not ordered while another one holds the Lease', async () => {
    await bench.client.patch(
      leases,
      'kube-system',
      'cloud-controller-manager',
      { spec: { holderIdentity: 'other', leaseDurationSeconds: 60 } },
      [],
    );
    await bench.pass(15);
    await expose('web', {}, 30);
    expect(await addressOf('web')).toBeUndefined();
    await bench.pass(30);
    expect(await addressOf('web')).toBe(FIRST);
  });
});

describe('instances', () => {
  it('that are stopped fail their checks first and are tainted later; after the boot their containers start anew', async () => {
    await bench.run('web', { nodeName: 'worker-1' });
    await bench.run('once', { nodeName: 'worker-1', restartPolicy: 'Never' });
    await expose('web', {}, 10);
    cloud().setMachine('worker-1', 'stopped');
    await bench.pass(15);
    expect([health()[0], await taints(), await ask(FIRST)]).toEqual(['worker-1 no answer', [], undefined]);
    await bench.reopen();
    await bench.pass(70);
    expect(await taints()).toContain(SHUTDOWN);
    cloud().setMachine('worker-1', 'running');
    await bench.pass(30);
    expect([health()[0], await taints(), (await ask(FIRST))?.code]).toEqual(['worker-1 healthy', [], 200]);
    expect((await bench.pod('web')).status!.containerStatuses).toMatchObject([
      { ready: true, restartCount: 1, lastState: { terminated: { reason: 'Unknown', exitCode: 255 } } },
    ]);
    expect(await bench.told('Pod', 'web')).toContain(
      'SandboxChanged: Pod sandbox changed, it will be killed and re-created.',
    );
    expect((await bench.pod('once')).status!.phase).toBe('Failed');
  });

  it('may lose their power at any moment of a Pod’s start', async () => {
    const container = { image: 'registry.k8s.io/pause:3.10.2' };
    for (let ms = 0; ms < 1_500; ms += 30) {
      await bench.run(
        `at-${ms}`,
        { nodeName: 'worker-1', initContainers: [{ name: 'first', image: 'busybox:1.36', command: ['true'] }] },
        container,
      );
      await bench.pass(ms === 0 ? 10 : 0.03);
    }
    cloud().setMachine('worker-1', 'stopped');
    await bench.pass(5);
    expect(JSON.stringify(bench.cluster.nodes[1]!.engine.sandboxFacts())).not.toContain('"running"');
    cloud().setMachine('worker-1', 'running');
    await bench.pass(60);
    for (let ms = 0; ms < 1_500; ms += 30)
      expect((await bench.pod(`at-${ms}`)).status).toMatchObject({
        phase: 'Running',
        containerStatuses: [{ ready: true }],
      });
    expect((await bench.pod('at-0')).status!.initContainerStatuses).toMatchObject([{ restartCount: 1 }]);
  });

  it('boot without a kubelet that was disabled', async () => {
    await typeOnNode(bench.cluster, 'systemctl disable kubelet', 1);
    for (const state of ['stopped', 'running'] as const) cloud().setMachine('worker-1', state);
    expect(await typeOnNode(bench.cluster, 'systemctl is-active containerd; systemctl is-active kubelet', 1)).toBe(
      'active\ninactive\n',
    );
  });

  it('that are deleted take their node with them once it is silent, and its route, its Pods and its place behind load balancers', async () => {
    await bench.run('web', { nodeName: 'worker-1' });
    await expose('web');
    cloud().setMachine('worker-1', 'deleted');
    await bench.pass(30);
    expect(await taints()).toEqual([]);
    await bench.pass(120);
    await bench.reopen();
    await bench.pass(10);
    await expect(worker()).rejects.toThrow('not found');
    await expect(bench.pod('web')).rejects.toThrow('not found');
    expect([
      health(),
      cloud()
        .view()
        .routes.map(({ instance }) => instance),
    ]).toEqual([['worker-2 healthy'], ['control-plane', 'worker-2']]);
    expect(await bench.told('Node', 'worker-1')).toContain(
      'DeletingNode: Deleting node worker-1 because it does not exist in the cloud provider',
    );
    expect(await bench.told('Service', 'web')).toContain('UpdatedLoadBalancer: Updated load balancer with new hosts');
  });

  it('lend their region, zone and type to their node once, or when it waits for them', async () => {
    await bench.client.patch(
      nodes,
      undefined,
      'worker-1',
      { metadata: { labels: { 'topology.kubernetes.io/zone': 'mine' } } },
      [],
    );
    await bench.pass(1);
    expect((await worker()).metadata.labels).toMatchObject({
      'node.kubernetes.io/instance-type': 'standard-4',
      'topology.kubernetes.io/region': 'orrery-1',
      'topology.kubernetes.io/zone': 'mine',
    });
    await bench.client.patch(
      nodes,
      undefined,
      'worker-1',
      {
        spec: {
          taints: [{ key: 'node.cloudprovider.kubernetes.io/uninitialized', value: 'true', effect: 'NoSchedule' }],
        },
      },
      [],
    );
    await bench.pass(1);
    expect([(await worker()).metadata.labels!['topology.kubernetes.io/zone'], await taints()]).toEqual([
      'orrery-1a',
      [],
    ]);
    expect(await bench.told('Node', 'worker-1')).toContain('Synced: Node synced successfully');
  });

  it('get a route to their Pods, or their node says that it has none', async () => {
    const network = async (): Promise<unknown> =>
      (await worker()).status!.conditions!.find(({ type }) => type === 'NetworkUnavailable');
    cloud().account.setRoute('worker-1', undefined);
    cloud().setTerms({ hasOutage: true });
    await bench.pass(11);
    expect(await network()).toMatchObject({
      status: 'True',
      reason: 'NoRouteCreated',
      message: 'RouteController failed to create a route',
    });
    cloud().setTerms({ hasOutage: false });
    await bench.pass(11);
    expect(await network()).toMatchObject({
      status: 'False',
      reason: 'RouteCreated',
      message: 'RouteController created a route',
    });
    expect(cloud().view().routes).toContainEqual({ destination: '10.244.1.0/24', instance: 'worker-1' });
  });
});

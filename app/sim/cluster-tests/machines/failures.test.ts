import { describe, expect, it } from 'vitest';
import { Emitter } from '../../../base/lifecycle/index.ts';
import { deployments, leases, nodes, pods } from '../../client/resource-types.ts';
import { simVisitors } from '../../inside/visitors.ts';
import { isReady, MachinesBench, WEB_IP } from './testing.ts';

describe('a cut-off worker', () => {
  const bench = new MachinesBench();

  it('runs a Pod that was deleted by force beside its namesake, also after a reopening', async () => {
    const node = await bench.deployDatabase();
    const running = (): string[] => [...bench.runningOn('worker-1'), ...bench.runningOn('worker-2')];
    bench.cluster.machines.setCuts([{ nodes: [node] }]);
    await bench.pass(100);
    expect(running()).toEqual(['db-0']);
    await bench.client.delete(pods, 'default', 'db-0', { gracePeriodSeconds: 0 }, []);
    await bench.reopen();
    await bench.pass(20);
    expect(running()).toEqual(['db-0', 'db-0']);
    bench.cluster.machines.setCuts([]);
    await bench.pass(40);
    expect(running()).toEqual(['db-0']);
  });

  it('gets its Pods back into their Service if it returns in time', async () => {
    await bench.deployWeb();
    const loss = bench.cluster.network.faults.add({ from: 'worker-1', lossPercent: 100 });
    await bench.secondsUntil(() => bench.endpointsOn('worker-2').length === 1);
    loss.dispose();
    expect(await bench.secondsUntil(() => bench.endpointsOn('worker-2').length === 2)).toBeLessThan(15);
  });

  it('restarts a container at once, but forgets its Pods in a reboot', async () => {
    await bench.deployWeb();
    bench.cluster.machines.setCuts([{ nodes: ['worker-1'] }]);
    await bench.type('worker-1', 'crictl stop $(crictl ps --name web -q)', 3);
    expect(bench.runningOn('worker-1')).toHaveLength(1);
    expect(await bench.type('worker-2', 'ssh worker-1 true')).toContain('Connection timed out');
    await bench.type('worker-1', 'reboot');
    await bench.reopen();
    await bench.pass(20);
    expect(bench.cluster.component('kubelet/worker-1')!.running).toBe(true);
    expect(bench.runningOn('worker-1')).toEqual([]);
  });

  it('holds the bytes of an open connection until the repair, or until its client gives up', async () => {
    const { network, machines } = bench.cluster;
    const received: number[] = [];
    network
      .nodeNamespace('worker-1')
      .listen({ port: 9 }, ({ input }) => input.peek((chunk) => received.push(...chunk)));
    const connection = await network.nodeNamespace('worker-2').dial('172.18.0.3', 9);
    machines.setCuts([{ nodes: ['worker-1'], from: ['worker-2'] }]);
    connection.output.write(Uint8Array.of(7));
    await bench.pass(60);
    expect(received).toEqual([]);
    expect(await bench.readiness('worker-1')).toBe('True');
    machines.setCuts([]);
    await bench.pass(2);
    expect(received).toEqual([7]);

    const { status } = await bench.deployWeb();
    const toPod = await network.nodeNamespace('worker-2').dial(status!.podIP!, 80);
    toPod.giveUpAfter!(20_000);
    machines.setPower('worker-1', false);
    expect(await bench.secondsUntil(() => toPod.input.closed)).toBe(20);
  });
});

describe('three etcd members in three zones', () => {
  const bench = new MachinesBench({ etcdMembers: 3, zones: 3, workers: 1 });

  it('has one member in each zone, also without a cloud', async () => {
    const { items } = await bench.client.list(nodes, undefined);
    expect(items.map(({ metadata }) => `${metadata.name} ${metadata.labels?.['topology.kubernetes.io/zone']}`)).toEqual(
      ['control-plane orrery-1a', 'member-2 orrery-1b', 'member-3 orrery-1c', 'worker-1 orrery-1b'],
    );
  });

  it('takes writes only on the side of the majority', async () => {
    const { machines, etcd } = bench.cluster;
    machines.setCuts([{ nodes: ['member-2'] }]);
    expect(await bench.write()).toBe('written');
    expect(etcd.members.list[1]!.revision).toBeLessThan(etcd.revision);
    machines.setCuts([{ nodes: ['control-plane'] }]);
    await bench.pass(3);
    expect(etcd.members.leader).toBe('member-3');
    expect(await bench.write()).toContain('etcdserver');
    machines.setCuts([]);
    expect(await bench.write()).toBe('written');
    expect(etcd.members.leader).toBe('member-3');
  });
});

describe('a controller manager whose process ends', () => {
  const bench = new MachinesBench({ workers: 0 });
  const holder = async (): Promise<string | undefined> =>
    (await bench.client.get(leases, 'kube-system', 'kube-controller-manager')).spec?.holderIdentity;

  it.each([
    [false, 13, 25],
    [true, 0, 3],
  ])('releases its Lease only with the feature gate: %s', async (isOn, least, most) => {
    await bench.addFlags(
      'kube-controller-manager',
      `--feature-gates=ControllerManagerReleaseLeaderElectionLockOnExit=${isOn}`,
    );
    const before = await holder();
    await bench.type('control-plane', 'crictl stop $(crictl ps --name kube-controller-manager -q)');
    const seconds = await bench.secondsUntil(async () => (await holder()) !== before);
    expect(seconds).toBeGreaterThanOrEqual(least);
    expect(seconds).toBeLessThanOrEqual(most);
  });
});

describe('with all add-ons', () => {
  const bench = new MachinesBench({ addons: ['all'], cloud: true, zones: 3 });

  it('resolves names without the API server until CoreDNS restarts', async () => {
    await bench.deployWeb();
    bench.cluster.apiServer.stop();
    await bench.reopen();
    await bench.pass(40);
    expect(await bench.visit('worker-2', 'web')).toBe(200);
    for (const { name } of bench.cluster.machines.list())
      await bench.type(name, 'for id in $(crictl ps --name coredns -q); do crictl stop $id; done', 15);
    expect(await bench.visit('worker-2', 'web')).not.toBe(200);
    expect(await bench.visit('worker-2', WEB_IP)).toBe(200);
    bench.cluster.apiServer.start();
    await bench.pass(60);
    expect(await bench.visit('worker-2', 'web')).toBe(200);
  });

  it('keeps a Pod waiting for the zone that holds its disk', async () => {
    const node = await bench.deployDatabase(true);
    bench.cluster.machines.setPower(node, false);
    await bench.pass(90);
    await bench.client.delete(pods, 'default', 'db-0', { gracePeriodSeconds: 0 }, []);
    await bench.pass(5);
    expect((await bench.pod('db-0')).status?.conditions?.[0]?.message).toMatch(/volume.* node affinity/i);
    bench.cluster.machines.setPower(node, true);
    expect(await bench.secondsUntil(async () => isReady(await bench.pod('db-0')))).toBeLessThan(60);
  });
});

describe('DNS while the only control plane node is off', () => {
  const bench = new MachinesBench({ addons: ['all'], cloud: true, storage: true });

  async function failedVisits(): Promise<number> {
    bench.cluster.machines.setPower('control-plane', false);
    const visitors = simVisitors(() => bench.cluster, new Emitter<never>().event, new Emitter<never>().event);
    const request = { url: 'http://web.default', origin: { type: 'node', node: 'worker-1' } } as const;
    const visits = Promise.all(Array.from({ length: 20 }, () => visitors.send(request)));
    await bench.pass(5);
    bench.cluster.machines.setPower('control-plane', true);
    await bench.pass(60);
    return (await visits).filter(({ code }) => code !== 200).length;
  }

  it('fails only if a Pod of CoreDNS ran there', async () => {
    await bench.deployWeb();
    expect(await failedVisits()).toBeGreaterThan(0);
    const onWorkers = { spec: { template: { spec: { tolerations: null } } } };
    await bench.client.patch(deployments, 'kube-system', 'coredns', onWorkers, []);
    await bench.pass(60);
    expect(await failedVisits()).toBe(0);
  });
});

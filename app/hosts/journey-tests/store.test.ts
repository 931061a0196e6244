import { afterEach, expect, it } from 'vitest';
import type { TimeCapability } from '../../cluster/cluster.ts';
import { stepToNextHop } from '../../explain/journey/step.ts';
import { MAX_CHANGES, MAX_OTHERS } from '../../explain/store/journey-list.ts';
import { ApiClient } from '../../sim/client/api-client.ts';
import { pods } from '../../sim/client/resource-types.ts';
import type { SimCluster } from '../../sim/assembly/sim-cluster.ts';
import { closeClusters, pausedCluster } from './testing.ts';

afterEach(closeClusters);

const SERVICE = 'create service web {"selector":{"app":"web"},"ports":[{"port":80}]}';
const DEPLOYMENT = 'create deployment web nginx:1.27 1';

it.each([
  ['kube-scheduler', 'kube-scheduler'],
  ['kube-controller-manager', 'kube-controller-manager'],
  ['kube-controller-manager/replicaset', 'the ReplicaSet controller'],
  ['kube-proxy/worker-1', 'kube-proxy on worker-1'],
])('waits for a stopped %s and continues when it starts', async (id, name) => {
  const { store, run, text } = await pausedCluster();
  await run(SERVICE, 'advance 1s', `stop ${id}`, DEPLOYMENT, 'advance 5s');
  const journey = store.lastChange()!.id;
  expect(text(journey)).toContain(`Waiting for ${name}, which is stopped.`);
  await run(`start ${id}`, 'advance 30s');
  expect(text(journey)).toContain('kube-proxy on 3 nodes now routes Service web to 1 endpoint.');
  expect(store.get(journey)?.ghosts).toEqual([]);
  expect(store.commandForComponent(id)?.command).toBe(`start ${id}`);
});

it('does not wait for the kubelet of a node that does not exist', async () => {
  const { store, run } = await pausedCluster();
  await run(
    'post pod web {"spec":{"nodeName":"worker2","containers":[{"name":"main","image":"nginx"}]}}',
    'advance 2s',
  );
  expect(store.lastChange()?.ghosts).toMatchObject([
    { state: 'blocked', summary: 'No node is named worker2, so no kubelet will start Pod web.' },
  ]);
});

it("adds the network stage to a Pod's journey when a Service selects it later", async () => {
  const { run, text } = await pausedCluster();
  await run(DEPLOYMENT, 'advance 5s');
  expect(text(1)).toContain('once a Service');
  await run(SERVICE, 'advance 1s');
  for (const id of [1, 2]) expect(text(id)).toMatch(/now routes Service web to 1 endpoint\.$/);
});

it('shows a refusal, which is not the last change', async () => {
  const { store, run, text } = await pausedCluster();
  await run(DEPLOYMENT, DEPLOYMENT);
  expect(text(2)).toMatch(/refused the request \(409\)\.\s+deployments.apps "web" already exists/);
  expect(store.lastChange()?.id).toBe(1);
});

it('shows at which gate a read or a controller was refused', async () => {
  const { sim, store, run } = await pausedCluster();
  await run('create resourcequota none {"hard":{"pods":"0"}}', 'advance 2s', DEPLOYMENT, 'advance 2s');
  const { beats, frames } = store.lastChange()!;
  const ofController = { gate: 'admission', plugin: 'ResourceQuota', sender: 'ReplicaSet controller' };
  expect(beats.at(-1)?.refusal).toMatchObject(ofController);
  expect(frames.find(({ refusal }) => refusal)?.refusal).toMatchObject(ofController);

  store.mark({ terminal: 'other', commandLine: 'kubectl get pods', startedAt: Date.now() + 1 });
  const user = { name: 'jane', groups: [] };
  const client = new ApiClient(sim.apiServer.transport({ part: 'you', user, userAgent: 'kubectl' }));
  await expect(client.get(pods, 'default', 'web', [])).rejects.toThrow('forbidden');
  expect(store.get(store.list()[0]?.id)).toMatchObject({
    effect: 'none',
    beats: [{ refusal: { gate: 'authorization', user: 'user jane' } }],
  });
});

it("gives a chapter's fault no journey, and does not blame the learner for it", async () => {
  const { sim, store, run } = await pausedCluster();
  const web = { kind: 'Deployment', namespace: 'default', name: 'web' };
  await run(DEPLOYMENT, 'advance 5s');
  expect(store.commandFor(web)?.command).toBe(DEPLOYMENT);
  const before = store.get(1);
  sim.scheduler.stop();
  await sim.adminTransport().send({
    method: 'PATCH',
    path: '/apis/apps/v1/namespaces/default/deployments/web',
    contentType: 'application/merge-patch+json',
    body: { spec: { replicas: 2 } },
    cause: [],
  });
  await run('advance 5s');
  expect(store.list()).toHaveLength(1);
  expect(store.get(1)).toEqual(before);
  expect(store.commandFor(web)).toBeUndefined();
});

it('is bounded, and neither heartbeats nor refusals push changes out', async () => {
  const { sim, store, run } = await pausedCluster();
  for (let index = 0; index <= MAX_CHANGES; index++) await run(`post configmap map-${index} {}`);
  for (let index = 0; index < 2 * MAX_OTHERS; index++) await run('delete pod missing');
  const last = sim.trace.last;
  while (sim.trace.first <= last)
    sim.trace.record({
      kind: 'request',
      from: 'kubelet/worker-1',
      to: 'kube-apiserver',
      cause: [],
      label: 'GET nodes',
    });
  expect(store.list()).toHaveLength(MAX_CHANGES + MAX_OTHERS);
  expect(store.get(1)).toBeUndefined();
  expect(store.get(2)?.hops.at(-1)?.summary).toBe('etcd stored ConfigMap map-1.');
});

function timeOf({ clock }: SimCluster): Pick<TimeCapability, 'state' | 'step'> {
  return {
    get state() {
      return clock.state;
    },
    step: async () => void (await clock.step()),
  };
}

it('steps over the wait for a lost node, and not over a stopped component', async () => {
  const { sim, store, run } = await pausedCluster();
  await run('stop kube-scheduler', 'create pod web nginx:1.27');
  const blocked = await stepToNextHop(timeOf(sim), () => store.lastChange());
  expect(blocked.hop).toBeUndefined();
  expect(blocked.advancedMs).toBeLessThan(5_000);
  await run('stop kubelet/worker-1');
  const { journey, hop } = await stepToNextHop(timeOf(sim), () => store.lastChange());
  expect(journey.hops[hop! - 1]?.summary).toBe('The node controller reported Node worker-1 as NotReady.');
});

it.each(['./release.sh', 'lab pipeline pipeline.yaml'])(
  'ends %s on a read that was refused after a write',
  async (commandLine) => {
    const { sim, store } = await pausedCluster();
    const as = (groups: string[], userAgent: string) =>
      new ApiClient(sim.apiServer.transport({ part: 'you', user: { name: 'ci', groups }, userAgent }));
    store.mark({ terminal: 1, commandLine, startedAt: 0 });
    const pod = {
      metadata: { namespace: 'default', name: 'web' },
      spec: { containers: [{ name: 'a', image: 'nginx' }] },
    };
    await as(['system:masters'], 'helm').create(pods, 'default', pod, []);
    await expect(as([], 'kubectl').get(pods, 'default', 'web', [])).rejects.toThrow('forbidden');
    const [latest] = store.listWithPassages();
    expect([latest?.passage?.code, store.get(latest?.id)?.beats.at(-1)?.claim?.state]).toEqual([403, 'refused']);
  },
);

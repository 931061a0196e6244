import { expect, it } from 'vitest';
import type { ClusterSnapshot, NodeView } from '../../../contracts/ipc/map.ts';
import { filterMap } from '../held-back/filter.ts';
import type { MapScene } from '../scene.ts';
import { clusterOf, replica, sceneOf, wordsOf } from '../testing.ts';

const bare = (name: string, more = {}) => replica(name, 1, 1, { name, owner: undefined, workload: undefined, ...more });
const cardsOf = ({ items }: MapScene) => items.filter(({ shape }) => shape === 'card').map(wordsOf);
const withPods = (...pods: ClusterSnapshot['pods']) => ({ ...clusterOf(2, []), pods });
const changed = (cluster: ClusterSnapshot, change: Partial<NodeView>) => ({
  ...cluster,
  nodes: [{ ...cluster.nodes[0]!, ...change }],
});
const system = { namespace: 'kube-system' };

it('keeps the cards of bare Pods when another card joins them', () => {
  const cluster = withPods(bare('a'), bare('b'), bare('c'));
  const cut = sceneOf({ ...cluster, cuts: [{ nodes: ['worker-1'] }] });
  expect(cardsOf(cut)).toEqual(['Node worker-1 Ready', ...cardsOf(sceneOf(cluster))]);
  expect(cardsOf(cut)).toHaveLength(4);
});

it('says the rule of the Pod that a step is about, unless the step holds explanations back', () => {
  const cluster = withPods(
    ...Array.from({ length: 30 }, (_, index) => bare(`p${index}`, { rules: ['tolerates gpu'] })),
  );
  const state = { cluster, overlays: [], scope: { showSystem: false }, subject: ['Pod/p29'] };
  const withRule = (scene: MapScene) => cardsOf(scene).filter((words) => words.includes('tolerates gpu'));
  expect(withRule(sceneOf(cluster, state))).toEqual([expect.stringContaining('p29')]);
  expect(withRule(sceneOf(cluster, filterMap({ ...state, heldBack: ['explanations'] })))).toEqual([]);
});

it('shows what a new cluster lacks, and the system Pods that wait for it', () => {
  const waiting = withPods(replica('coredns', 1, 0, system));
  const scene = sceneOf(changed(waiting, { ready: false, status: 'NotReady', lack: 'has no Pod network' }));
  expect(cardsOf(scene)).toEqual(['Node control-plane NotReady has no Pod network']);
  expect(scene.layout.pods.size).toBe(1);
  expect(sceneOf(waiting).layout.pods.size).toBe(0);
});

it('never captions a NotReady node with its stopped kube-proxy', () => {
  const cluster = { ...withPods(), parts: [{ id: 'kube-proxy/control-plane', running: false, now: 'stopped' }] };
  const captionOf = (one: ClusterSnapshot) => sceneOf(one).items.find(({ id }) => id === 'node/control-plane')?.label;
  expect(captionOf(cluster)).toContain('kube-proxy is stopped');
  expect(captionOf(changed(cluster, { ready: false, status: 'NotReady', lack: 'has no Pod network' }))).toBe(
    'Node control-plane, NotReady, has no Pod network',
  );
});

it("shows the control plane's versions during an upgrade", () => {
  const marks = ['kubelet v1.29.0', 'kube-apiserver v1.30.2'];
  expect(cardsOf(sceneOf(changed(withPods(), { marks })))[0]).toContain(marks.join(' '));
});

it('counts no failing system Pods on a node that has left the cluster', () => {
  const cluster = withPods(replica('kube-proxy', 1, 1, { ...system, status: 'Error' }));
  const hasChip = ({ items }: MapScene) => items.some(({ id }) => id === 'system/worker-1');
  expect([cluster, changed(cluster, {})].map((one) => hasChip(sceneOf(one)))).toEqual([true, false]);
});

it('does not call a runtime stopped whose process runs', () => {
  const { parts, ...cluster } = withPods();
  const silent = parts.map((part) =>
    part.id === 'container-runtime/worker-1' ? { ...part, running: false, lacksCri: true } : part,
  );
  const { items } = sceneOf({ ...cluster, parts: silent }, { overlays: ['components'] });
  expect(items.find(({ id }) => id === 'node/worker-1')!.label).toContain('runs, but does not answer');
  expect(items.filter(({ state }) => state === 'stopped')).toEqual([]);
});

it.each([3, 6, 7, 8, 9, 12])('draws or counts every card beside %i Deployments', (count) => {
  const cluster = clusterOf(
    2,
    Array.from({ length: count }, (_, index) => replica(`app${index}`, 1, 2)),
  );
  const scene = sceneOf({ ...cluster, pods: [...cluster.pods, bare('a'), bare('b'), bare('c')] });
  const counted = Number.parseInt(scene.items.find(({ id }) => id === 'more-cards')?.label ?? '0');
  expect(cardsOf(scene).length + counted).toBe(count + 3);
});

it('never draws etcd empty for lack of room, as in a zoomed window', () => {
  const scene = sceneOf(withPods(bare('a'), bare('b')), {
    overlays: ['components'],
    size: { width: 440, height: 150 },
  });
  expect(wordsOf(scene.items.find(({ id }) => id === 'more-cards'))).toBe('2 more in Objects');
});

it('keeps a plain map to the words of the first hour', () => {
  const cluster = withPods(replica('kube-proxy', 1, 1, system));
  const idsOf = (isPlain: boolean) => sceneOf(cluster, { overlays: ['components'], isPlain }).items.map(({ id }) => id);
  const untaught = ['system/worker-1', 'kubelet/control-plane'];
  expect(untaught.filter((id) => idsOf(false).includes(id))).toEqual(untaught);
  expect(untaught.filter((id) => idsOf(true).includes(id))).toEqual([]);
});

it("gives a Service's external address on its card", () => {
  const service = { uid: 's', namespace: 'default', name: 'web', type: 'LoadBalancer', ports: [], podUids: [] };
  const ref = { kind: 'Service', namespace: 'default', name: 'web' };
  const cluster: ClusterSnapshot = {
    ...withPods(),
    services: [{ ...service, clusterIP: '10.96.0.9', externalAddress: '172.18.255.201' }],
    wanted: [{ uid: 's', createdAt: '', ref, state: 'met', wanted: 'selects app=web', actual: '', rows: [] }],
  };
  expect(cardsOf(sceneOf(cluster))).toEqual([expect.stringContaining('external address 172.18.255.201')]);
});

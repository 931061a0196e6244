import { describe, expect, it } from 'vitest';
import type { TrafficView, Visit } from '../../contracts/explain/traffic.ts';
import { bottom, right } from '../diagram/geometry.ts';
import { isInside } from '../diagram/testing.ts';
import { LAPTOP_VIEW, scaleFor } from './layout/layout.ts';
import { Seats } from './layout/seats.ts';
import { openedBy } from './opened.ts';
import { clusterOf, diskOf, itemIn, replica, sceneOf, trafficTo, wordsOf } from './testing.ts';
import type { SceneInput } from './input.ts';
import { LAYER_NAMES } from '../../contracts/lab/view.ts';

const web = replica('web', 1, 1);
const db = replica('db', 2, 2);
const [WEB, DB] = [`pod/default/${web.name}`, `pod/default/${db.name}`];
const CARD = 'Deployment/default/web';
const cluster = clusterOf(2, [web, db]);
const spread = (count: number, workers: number) =>
  Array.from({ length: count }, (_, index) => replica('web', index, 1 + (index % workers)));

it('has control on the left and visitors on the right, and keeps the cards in etcd', () => {
  const scene = sceneOf(cluster, { overlays: ['components', 'traffic'], traffic: trafficTo(cluster) });
  const boxes = [CARD, 'kube-apiserver', 'kubelet/worker-1', WEB, 'rules/worker-1', 'visitors/worker-1'].map(
    (id) => itemIn(scene, id)!.box,
  );
  for (const [index, box] of boxes.slice(1).entries()) expect(box.x).toBeGreaterThan(right(boxes[index]!));
  expect(isInside(boxes[0]!, itemIn(scene, 'frame/etcd')!.box)).toBe(true);
  expect(wordsOf(itemIn(scene, WEB))).toBe('web xxxx1 nginx:1.27');
});

it('draws only the components that have been taught', () => {
  const { items } = sceneOf(cluster, { overlays: ['components'], taught: ['kube-apiserver'] });
  expect(items.filter(({ shape }) => shape === 'component').map(({ id }) => id)).toEqual(['kube-apiserver', 'you']);
});

it('draws each member of etcd on its own machine, which shows that it is stopped', () => {
  const member = ['etcd/member-2', 'kubelet/member-2'].map((id) => ({ id, running: !id.startsWith('etcd'), now: '' }));
  const scene = sceneOf({ ...cluster, parts: [...cluster.parts, ...member] }, { overlays: ['components'] });
  expect(isInside(itemIn(scene, 'etcd/member-2')!.box, itemIn(scene, 'frame/node/member-2')!.box)).toBe(true);
  expect(wordsOf(itemIn(scene, 'etcd/member-2'))).toBe('etcd stopped');
});

it('lets what the step is not about recede, unless it fails', () => {
  const subject = ['Deployment/web'];
  expect([WEB, DB].map((id) => itemIn(sceneOf(cluster, { subject }), id)!.emphasis)).toEqual(['subject', 'receded']);
  const failing = clusterOf(2, [web, { ...db, status: 'Error' }]);
  expect(itemIn(sceneOf(failing, { subject }), DB)!.emphasis).toBeUndefined();
});

it('leads a beat from its cause to its effect', () => {
  const beat = {
    cause: cluster.wanted![0]!.ref,
    effects: [{ kind: 'Pod', namespace: 'default', name: web.name }],
    failed: false,
  };
  const told = (overlays: SceneInput['overlays']) =>
    sceneOf(cluster, { beat, overlays }).links.find(({ state }) => state === 'told');
  expect(told([])).toMatchObject({ from: 'controller', to: WEB, label: `A controller acts on Pod ${web.name}` });
  expect(told(['components'])).toMatchObject({ from: CARD, to: WEB });
});

it.each([
  [2, 12, 'pod'],
  [3, 12, 'pod'],
  [20, 1_000, 'cell'],
])('fits %i workers and %i Pods into a laptop', (workers, count, shape) => {
  const scene = sceneOf(clusterOf(workers, spread(count, workers)));
  expect(scene.height).toBe(LAPTOP_VIEW.height);
  expect(scene.items.filter((item) => item.shape === shape)).toHaveLength(count);
});

it('keeps gauges on small tiles, and lines off the nodes that they only pass', () => {
  const pods = spread(380, 19);
  const large = clusterOf(19, pods);
  const request = { path: ['visitors/worker-1', 'rules/worker-1', `pod/default/${pods[5]!.name}`] };
  const scene = sceneOf(large, { overlays: ['traffic', 'resources'], traffic: trafficTo(large), request });
  expect(itemIn(scene, 'cpu/worker-19')?.label).toContain('CPU 5 of 4');
  const corners = scene.links.filter(({ state }) => state === 'used').flatMap(({ points }) => points);
  const ofNodes = [...scene.layout.nodes.values()].filter(({ form }) => form === 'tile').map(({ box }) => box);
  const onTrunk = corners.filter(({ x }) => x > scene.layout.outside.x).slice(2);
  expect(onTrunk).toHaveLength(3);
  expect(onTrunk.filter(({ y }) => ofNodes.some((box) => y > box.y && y < bottom(box)))).toEqual([]);
});

it('gives Pods their names back after a large app has shrunk', () => {
  const seats = new Seats();
  const pods = spread(100, 2);
  sceneOf(clusterOf(2, pods), { seats });
  expect(sceneOf(clusterOf(2, pods.slice(-3)), { seats }).items.filter(({ shape }) => shape === 'pod')).toHaveLength(3);
});

it('keeps the size of the Pods while a replay goes back to before most of them', () => {
  const seats = new Seats();
  const pods = spread(16, 2);
  const { grid } = sceneOf(clusterOf(2, pods), { seats }).layout;
  const beat = { cause: 'you', effects: [], failed: false };
  expect(sceneOf(clusterOf(2, pods.slice(0, 1)), { seats, beat }).layout.grid).toEqual(grid);
});

it("draws a folder behind its Pod's claim, and a network disk outside the nodes", () => {
  const scene = sceneOf(cluster, { overlays: ['storage'], storage: [diskOf(web), diskOf(db, false)] });
  expect(
    isInside(itemIn(scene, `PersistentVolume//pvc-${web.name}`)!.box, itemIn(scene, 'frame/node/worker-1')!.box),
  ).toBe(true);
  expect(scene.links.filter(({ id }) => id.includes(WEB)).map(({ label }) => label)).toEqual([
    `Pod ${web.name} mounts PersistentVolumeClaim data-${web.name}`,
    `PersistentVolumeClaim data-${web.name} is bound to PersistentVolume pvc-${web.name}`,
  ]);
  expect(isInside(itemIn(scene, `PersistentVolume//pvc-${db.name}`)!.box, scene.layout.outside)).toBe(true);
});

it('opens the Pod that a step means, once there is one', () => {
  expect(openedBy('Pod/web', [db])).toBeUndefined();
  expect(openedBy('Pod/web', [{ ...replica('web', 0, 1), deleting: true }, web])).toMatchObject({ name: web.name });
});

describe('Traffic', () => {
  const idle = trafficTo(cluster);
  const path = ['visitors/worker-1', 'rules/worker-1', DB];
  const failure = { label: 'refuses port 80', summary: '' };
  const drawn = (visits: Omit<Visit, 'seq'>[], more: Partial<TrafficView> = {}) => {
    const scene = sceneOf(cluster, {
      overlays: ['traffic'],
      traffic: { ...idle, visits: visits.map((visit, seq) => ({ seq, ...visit })), ...more },
    });
    return { scene, last: scene.links.find(({ id }) => id === `request/rules/worker-1 ${DB}`) };
  };

  it('marks a path by its latest request, while visitors are on', () => {
    expect(drawn([]).last).toMatchObject({ state: 'idle' });
    expect(drawn([{ path, failure }]).last).toMatchObject({ state: 'failed', end: 'cross' });
    expect(wordsOf(itemIn(drawn([{ path, failure }]).scene, DB))).toContain('refuses port 80');
    expect(drawn([{ path, failure }, { path }]).last).toMatchObject({ state: 'used', end: 'arrow' });
    expect(drawn([{ path, failure }], { state: 'off' }).last).toMatchObject({ state: 'idle' });
  });

  it('draws a healthy load balancer as neutral as the rules, with its address in one line', () => {
    const detail = '172.18.255.200';
    const station = { id: 'balancer', role: 'balancer', title: 'Load balancer', detail, health: 'none' } as const;
    const { scene } = drawn([], { map: { ...idle.map!, stations: [...idle.map!.stations, station] } });
    const { hue, texts = [] } = itemIn(scene, 'balancer')!;
    expect(hue).toBe(itemIn(scene, 'rules/worker-1')!.hue);
    expect(texts.map(({ text }) => text)).toEqual(['Load balancer', detail]);
  });

  it('blames the rules for a request that ends there', () => {
    const { scene } = drawn([{ path: path.slice(0, 2), failure: { label: 'no rule', summary: '' } }]);
    expect(wordsOf(itemIn(scene, 'rules/worker-1'))).toContain('no rule');
    expect(itemIn(scene, 'rules/worker-2')!.state).not.toBe('failed');
  });

  it('stops a blocked request at the wall, and does not blame the Pod', () => {
    const boundary = { policies: [{ kind: 'NetworkPolicy', name: 'deny' }], openings: ['app=web'] };
    const stations = idle.map!.stations.map((one) => (one.id === DB ? { ...one, boundary } : one));
    const { scene, last } = drawn([{ path, failure: { ...failure, blocked: 'ingress' } }], {
      map: { ...idle.map!, stations },
    });
    expect(last).toMatchObject({ end: 'bar' });
    expect(scene.items.filter(({ shape }) => shape === 'wall').map(({ id }) => id)).toEqual([`wall/${DB}`]);
    expect(itemIn(scene, 'policies/0')!.label).toBe('NetworkPolicy deny on db: In from app=web');
    expect(wordsOf(itemIn(scene, DB))).not.toContain('refuses');
  });
});

it.each([
  ['an adopted Pod', { name: 'web-original' }, 'web-original'],
  ["a CronJob's Pod", { name: 'tick-29974266-x7q2k', workload: 'Job/tick-29974266' }, 'tick x7q2k'],
])('names %s as the learner would', (_, pod, words) => {
  expect(wordsOf(itemIn(sceneOf(clusterOf(2, [{ ...web, ...pod }])), `pod/default/${pod.name}`))).toContain(words);
});

it('tells Pods of one name apart by their namespace', () => {
  const twins = ['default', 'shop'].map((namespace) => ({ ...web, name: 'client', uid: namespace, namespace }));
  expect(wordsOf(itemIn(sceneOf(clusterOf(2, twins)), 'pod/shop/client'))).toContain('client in shop');
});

it('says on a context what it cannot know, and offers no power button there', () => {
  const scene = sceneOf({ ...cluster, provider: 'context', parts: [] }, { overlays: ['components'] });
  expect(wordsOf(itemIn(scene, 'cloud-controller-manager'))).toBe('cloud-controller-manager state unknown');
  expect(itemIn(scene, 'power/worker-1')).toBeUndefined();
});

it("keeps the workloads' cards when an overlay brings more than fit", () => {
  const storage = spread(9, 2).map((pod) => diskOf(pod, true));
  expect(itemIn(sceneOf(cluster, { overlays: ['components', 'storage'], storage }), CARD)).toBeDefined();
});

it.each([0, 2])('draws the control plane once, as its machine, beside %i workers', (workers) => {
  const scene = sceneOf(clusterOf(workers, []), { overlays: ['components'] });
  const machine = itemIn(scene, 'frame/node/control-plane')!.box;
  for (const id of ['etcd', 'kube-apiserver', 'kube-scheduler', 'kubelet/control-plane'])
    expect(isInside(itemIn(scene, id)!.box, machine), id).toBe(true);
  expect(itemIn(scene, 'frame/control-plane')).toBeUndefined();
});

it.each([1, 2, 3, 4])('names each of twelve Pods on %i workers, with every overlay on', (workers) => {
  const pods = Array.from({ length: 12 }, (_, index) => replica('frontend', index, 1 + (index % workers)));
  const full = clusterOf(workers, pods);
  const scene = sceneOf(full, { overlays: LAYER_NAMES, traffic: trafficTo(full) });
  for (const { name } of pods)
    expect(wordsOf(itemIn(scene, `pod/default/${name}`))).toContain(`frontend ${name.slice(-5)}`);
});

it.each([2, 4, 6, 8, 12, 16, 18, 24])('resizes none of %i Pods for a rollout, and names the versions', (count) => {
  const seats = new Seats();
  const old = spread(count, 2);
  const surge = [50, 51].map((number) => replica('web', number, 1, { version: 'new', image: 'nginx:1.28' }));
  const before = sceneOf(clusterOf(2, old), { seats });
  const during = sceneOf(clusterOf(2, [...old, ...surge]), { seats, overlays: ['resources'] });
  expect(during.layout.grid).toEqual(before.layout.grid);
  expect(wordsOf(itemIn(during, `pod/default/${surge[0]!.name}`))).toContain('1.28');
});

it('shows more cards in a large window, and not only larger ones', () => {
  const many = clusterOf(
    2,
    Array.from({ length: 30 }, (_, index) => replica(`app${index}`, index, 1)),
  );
  const [onLaptop, onDesktop] = [LAPTOP_VIEW, { width: 1343, height: 614 }].map((view) => {
    const size = { width: view.width / scaleFor(view), height: view.height / scaleFor(view) };
    return sceneOf(many, { size }).items.filter(({ shape }) => shape === 'card').length;
  });
  expect(onDesktop).toBeGreaterThan(onLaptop! + 3);
});

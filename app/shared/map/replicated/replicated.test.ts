import { expect, it } from 'vitest';
import type { Frame } from '../../../contracts/explain/frame.ts';
import type { ClusterSnapshot, PartView } from '../../../contracts/ipc/map.ts';
import { podView } from '../../diagram/testing.ts';
import { actionsOn } from '../actions.ts';
import { buildBand } from '../band.ts';
import { LAPTOP_VIEW } from '../layout/layout.ts';
import { Seats } from '../layout/seats.ts';
import { legibilityProblems } from '../legibility.ts';
import type { MapScene } from '../scene.ts';
import { clusterOf, itemIn, replica, sceneOf, withControlPlanes, wordsOf } from '../testing.ts';
import { estimateText } from '../typesetter.ts';
import { takeoverSentence } from './takeover.ts';

const [FIRST, SECOND, THIRD] = ['control-plane', 'control-plane-2', 'control-plane-3'] as const;
const three = withControlPlanes(3, clusterOf(2, [replica('web', 1, 1)]));
const mirrors = [FIRST, SECOND, THIRD].flatMap((node) =>
  ['kube-apiserver', 'kube-scheduler'].map((kind) =>
    podView(`${kind}-${node}`, {
      node,
      namespace: 'kube-system',
      isStatic: true,
      containers: [{ name: kind, state: 'running', ready: true, restarts: 0 }],
    }),
  ),
);

function changed(changes: Record<string, Partial<PartView>>): ClusterSnapshot {
  return { ...three, parts: three.parts.map((part) => ({ ...part, ...changes[part.id] })) };
}

const statesOf = ({ items }: MapScene, kind: string) =>
  items.filter(({ id }) => id.startsWith(`${kind}/`)).map(({ label }) => label!.split(', ')[1]);
const linesOf = ({ links }: MapScene, wanted: string) =>
  links.filter(({ state }) => state === wanted).map(({ label }) => label);

function hop(more: Partial<Frame>): MapScene {
  const frame = { act: 'update', objects: [], nodes: [], ...more } as Frame;
  return sceneOf(three, { story: { frames: [frame], index: 0 } });
}

it('cuts a node off from its peers and the load balancer, and leaves the workers connected', () => {
  const scene = sceneOf({ ...changed({ [`etcd/${THIRD}`]: { role: 'alone' } }), cuts: [{ nodes: [THIRD] }] });
  expect(statesOf(scene, 'etcd')).toEqual(['leader', 'follower', 'no leader']);
  expect(wordsOf(itemIn(scene, 'etcd'))).toBe('etcd on 2 of 3');
  expect(itemIn(scene, 'kube-apiserver')!.label).toBe('load balancer, 2 of 3 API servers ready');
  expect(linesOf(scene, 'failed')).toEqual([
    `kube-apiserver on ${THIRD} is cut off from the load balancer`,
    `etcd on ${FIRST} is cut off from etcd on ${THIRD}`,
    `etcd on ${SECOND} is cut off from etcd on ${THIRD}`,
  ]);
});

it('names the kind on a card that is too narrow for it beside the name', () => {
  const scene = sceneOf({ ...three, cuts: [{ nodes: [THIRD] }] });
  expect(wordsOf(itemIn(scene, `Node//${THIRD}`))).toBe(`${THIRD} Node Ready`);
});

it('does not call etcd stopped while a member runs', () => {
  const down = { running: false };
  const scene = sceneOf(changed({ etcd: down, [`etcd/${FIRST}`]: down, [`etcd/${SECOND}`]: down }));
  expect(itemIn(scene, 'etcd')).toMatchObject({ label: 'etcd, no quorum', state: 'failed' });
  const electing = sceneOf(changed({ etcd: down, [`etcd/${FIRST}`]: down }));
  expect(itemIn(electing, 'etcd')!.label).toBe('etcd, no leader');
});

it('takes the roles on kind from the mirror Pods and Leases, unless their node is silent', () => {
  const nodes = three.nodes.map((node) => ({ ...node, ready: node.name !== THIRD }));
  const kind = { ...three, provider: 'kind', parts: [], nodes } as const;
  const scene = sceneOf({ ...kind, pods: mirrors, leaseHolders: { 'kube-scheduler': SECOND } });
  expect(statesOf(scene, 'kube-scheduler')).toEqual(['standby', 'leader', 'unknown']);
  expect(legibilityProblems(scene)).toEqual([]);
});

it('draws and tells a change of leader until the former one is back', () => {
  const withFormer = (former: Partial<PartView>): ClusterSnapshot => ({
    ...changed({ [`kube-scheduler/${FIRST}`]: former, [`kube-scheduler/${SECOND}`]: { role: 'leader' } }),
    leaseHolders: { 'kube-scheduler': SECOND },
    formerHolders: { 'kube-scheduler': FIRST },
  });
  const cluster = withFormer({ running: false });
  const state = { cluster, overlays: [], scope: { showSystem: false }, subject: ['kube-scheduler'] };
  expect(statesOf(sceneOf(cluster), 'kube-scheduler')).toEqual(['stopped', 'took over', 'standby']);
  expect(takeoverSentence(state)).toMatch(`on ${FIRST} stopped renewing its Lease. The one on ${SECOND} took it`);
  expect(takeoverSentence({ ...state, subject: ['etcd'] })).toBeUndefined();
  expect(statesOf(sceneOf(withFormer({ role: 'standby' })), 'kube-scheduler')).toEqual([
    'standby',
    'leader',
    'standby',
  ]);
});

it('tells of the wait for the Lease, and never says that a cut-off scheduler took over', () => {
  const leaseHolders = { 'kube-scheduler': FIRST };
  const cluster = { ...changed({ [`kube-scheduler/${FIRST}`]: { running: false } }), leaseHolders };
  const state = { cluster, overlays: [], scope: { showSystem: false }, subject: ['kube-scheduler'] };
  expect(takeoverSentence(state)).toMatch(`on ${FIRST} has stopped, but the Lease still names it`);
  const cutOff = { ...three, leaseHolders, formerHolders: { 'kube-scheduler': SECOND }, cuts: [{ nodes: [FIRST] }] };
  expect(statesOf(sceneOf(cutOff), 'kube-scheduler')).not.toContain('took over');
});

it('shows which server took a request and which members stored it', () => {
  const instances = { server: SECOND, members: [FIRST, SECOND] };
  const sent = hop({ act: 'request', from: 'you', to: 'kube-apiserver', instances });
  expect(linesOf(sent, 'told')).toEqual([`kubectl sends a message to kube-apiserver on ${SECOND}`]);
  const stored = hop({ component: 'etcd', from: 'kube-apiserver', to: 'etcd', instances });
  expect(statesOf(stored, 'etcd')).toEqual(['stored it', 'stored it', 'missed it']);
  expect(linesOf(stored, 'told')).toContain(`etcd on ${FIRST} replicates the change to etcd on ${SECOND}`);
});

it("draws a controller's hop at the manager that led then", () => {
  const component = 'kube-controller-manager/replicaset';
  const scene = hop({ component, from: component, to: 'kube-apiserver', instances: { server: THIRD, client: THIRD } });
  expect(linesOf(scene, 'told')).toEqual([
    `kube-controller-manager on ${THIRD} sends a message to kube-apiserver on ${THIRD}`,
  ]);
});

it('keeps the members and servers in the band', () => {
  const cluster = changed({ [`kube-apiserver/${SECOND}`]: { running: false } });
  const state = { cluster, overlays: [], scope: { showSystem: false } };
  const band = buildBand(
    { ...state, size: LAPTOP_VIEW, measure: estimateText, seats: new Seats() },
    { width: 800, height: 48 },
  );
  expect(statesOf(band, 'kube-apiserver')).toEqual(['ready', 'stopped', 'ready']);
});

it('offers to stop one instance and to read its log', () => {
  const actions = actionsOn(`kube-scheduler/${SECOND}`, { ...three, provider: 'kind', pods: mirrors });
  expect(actions.map(({ words }) => words.join(' '))).toEqual([
    `lab component stop kube-scheduler/${SECOND}`,
    `kubectl logs pod/kube-scheduler-${SECOND} -n kube-system`,
  ]);
});

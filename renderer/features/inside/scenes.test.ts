import { expect, test } from 'vitest';
import type { ControlPlaneInside, PodInside } from '../../../app/contracts/explain/inside.ts';
import type { ClusterSnapshot, ContainerView, PodView } from '../../../app/contracts/ipc/map.ts';
import { canLookInside } from './can-look-inside.ts';
import type { DrawingProps } from './drawing-props.ts';
import { etcdScene } from './etcd-scene.ts';
import { drawnContainers } from './pod-scene.ts';
import { decidingPlugin, schedulerScene } from './scheduler-scene.ts';

function propsOf(inside: Partial<ControlPlaneInside>, pods: readonly Partial<PodView>[] = []): DrawingProps {
  return {
    inside: { requests: [], reconciles: [], ...inside },
    cluster: { pods } as ClusterSnapshot,
    isStopped: false,
  };
}

test('Pods, nodes and components can be opened', () => {
  const ids = ['etcd/member-2', 'kube-scheduler', 'kubelet/worker-1', 'cloud-controller-manager', 'program'];
  expect(ids.map((id) => canLookInside({ type: 'component', id }))).toEqual([true, true, true, true, false]);
  expect(['Pod', 'Node', 'Service'].map((kind) => canLookInside({ type: 'object', ref: { kind, name: 'a' } }))).toEqual(
    [true, true, false],
  );
});

test('sidecars start before the app and stop after it, in reverse', () => {
  const app: ContainerView = { name: 'app', state: 'running', ready: true, restarts: 0 };
  const helpers = (['sidecar', 'init', 'sidecar'] as const).map((role, index) => ({ ...app, name: `c${index}`, role }));
  const containers = [...helpers, app].map(({ name }) => ({ name, image: '', hasPreStop: false, settings: [] }));
  const inside: PodInside = {
    at: 0,
    usesHostNetwork: false,
    listeningPorts: [],
    graceSeconds: 30,
    containers,
    volumes: [],
  };
  expect(drawnContainers({ containers: [app], helpers }, inside).map(({ order }) => order)).toEqual([
    'starts 1st, stops 3rd',
    'starts 2nd, then exits',
    'starts 3rd, stops 2nd',
    'starts 4th, stops 1st',
  ]);
});

test.each([
  ['Lff', true, 'so 1 may fail'],
  ['Lf-', true, 'If one more fails'],
  ['-ff', false, 'electing a leader'],
  ['ff--', false, 'needs 3 of the 4 members'],
])('etcd with the members %s (leader, follower, down)', (states, canWrite, words) => {
  const members = [...states].map((name) => ({ name, running: name !== '-', leader: name === 'L', revision: 1 }));
  const scene = etcdScene(propsOf({ members }));
  expect(scene.canWrite).toBe(canWrite);
  expect(scene.sentence).toContain(words);
});

test('the deciding plug-in is the one with the largest lead, not the largest score', () => {
  const verdicts = [
    { node: 'a', total: 310, scores: { Taints: 300, Spread: 10 } },
    { node: 'b', total: 390, scores: { Taints: 300, Spread: 90 } },
  ];
  expect(decidingPlugin({ pod: 'default/web', at: 0, chosen: 'b', verdicts })).toBe('Spread');
});

test('a real cluster is drawn from its Pods', () => {
  const props = propsOf({}, [
    { namespace: 'kube-system', name: 'etcd-main', node: 'main', isStatic: true, ready: true },
    { namespace: 'default', name: 'big', why: 'Insufficient cpu' },
  ]);
  expect(etcdScene(props)).toMatchObject({ members: [{ name: 'main' }], canWrite: true });
  expect(schedulerScene(props)).toMatchObject({
    queue: [{ pod: 'default/big' }],
    decisions: [{ message: 'Insufficient cpu', verdicts: [] }],
  });
});

test('no container runs on a node without power, whatever its status says', () => {
  const app: ContainerView = { name: 'app', state: 'running', ready: true, restarts: 0 };
  const inside = { isNodeOff: true, containers: [{ name: 'app' }] } as unknown as PodInside;
  expect(drawnContainers({ containers: [app] }, inside)).toMatchObject([
    { state: 'terminated', health: 'failed', status: 'node is powered off' },
  ]);
});

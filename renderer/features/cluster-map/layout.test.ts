import { describe, expect, test } from 'vitest';
import type { NodeView } from '../../../app/contracts/ipc/index.ts';
import type { Size } from '../views/geometry.ts';
import { nextInDirection } from '../views/navigation.ts';
import { isInside, measure, overlapping, podView } from '../views/testing.ts';
import { drawnPods } from '../views/workloads.ts';
import { BADGE_HEIGHT, markHops } from './hop-marks.ts';
import { layOut, preferredScale, type Layout } from './layout.ts';

const BESIDE_PANEL = { width: 575, height: 314 };
const SIZES = [
  { width: 400, height: 170 },
  { width: 730, height: 216 },
  BESIDE_PANEL,
  { width: 895, height: 314 },
  { width: 1340, height: 540 },
];

function cluster(size: Size, workers: number, running: number, pending = 0): Layout {
  const nodes = Array.from({ length: workers + 1 }, (_, index): NodeView => ({
    name: `node-${index}`,
    role: index ? 'worker' : 'control-plane',
    ready: true,
    status: 'Ready',
    cpuRequested: 0,
    memoryRequested: 0,
  }));
  const pods = Array.from({ length: running + pending }, (_, index) =>
    podView(`web-7d876db474-${10000 + index}`, index < running ? { node: `node-${1 + (index % workers)}` } : {}),
  );
  return layOut({ nodes, pods: drawnPods({ pods, parts: [] }), etcdMembers: [], size, nameAllPods: false, measure });
}

describe.each(SIZES)('at $width x $height', (size) => {
  test.each([
    [2, 1, 1],
    [2, 50, 0],
    [2, 6, 200],
    [4, 12, 3],
    [50, 1000, 10],
  ])('%i workers with %i running and %i pending Pods neither overlap nor spill', (workers, running, pending) => {
    const layout = cluster(size, workers, running, pending);
    const frames = [layout.controlPlane, ...layout.nodes, ...(layout.tray ? [layout.tray] : [])];
    const labels = layout.nodes.flatMap(({ header, chip }) => (chip ? [header, chip] : [header]));
    const frameOf = (name?: string) => layout.nodes.find(({ node }) => node.name === name) ?? layout.tray!;
    expect(layout.pods).toHaveLength(running + pending);
    expect(layout.pods.filter((box) => !isInside(box, frameOf(box.pod.node)))).toEqual([]);
    expect(overlapping([...layout.components.values(), ...labels, ...layout.pods])).toEqual([]);
    expect(overlapping(frames)).toEqual([]);
    expect(frames.every((frame) => isInside(frame, { ...layout, x: 0, y: 0 }))).toBe(true);
  });

  test('hop badges cover no text of a component', () => {
    const layout = cluster(size, 2, 1);
    const texts = [...layout.components.values()].map((box) => ({ ...box, y: box.y + 3, height: box.height - 6 }));
    const places = [...layout.components.keys(), 'node/node-1', layout.pods[0]!.pod.id];
    const covering = [...layout.edges, ...places.map((id) => ({ from: id, to: id }))].filter(({ from, to }) => {
      const { x, y } = markHops(layout, { source: 'test', hops: [{ number: 1, from, to }] }).groups[0]!;
      const badge = { x: x - 8, y: y - BADGE_HEIGHT / 2, width: 16, height: BADGE_HEIGHT };
      return overlapping([badge, ...texts]).length > 0;
    });
    expect(covering).toEqual([]);
  });

  test('components stay in place as Pods come and go', () => {
    expect(cluster(size, 2, 50, 5).components).toEqual(cluster(size, 2, 0).components);
  });
});

test('beside a panel on a small screen, ten Pods keep their names and fifty still fit', () => {
  expect(cluster(BESIDE_PANEL, 2, 9, 1).pods.map(({ form }) => form)).not.toContain('cell');
  expect(cluster(BESIDE_PANEL, 2, 50)).toMatchObject(BESIDE_PANEL);
});

test.each([
  ['alone', 596, 0.8],
  ['beside a journey', 340, 0.8],
  ['beside the inspector', 276, 0.65],
])('in a small window at 150 percent, the diagram fits %s', (_where, width, minScale) => {
  const height = 176;
  const scale = preferredScale({ width, height }, 3);
  for (const pods of [0, 4, 30]) {
    const layout = cluster({ width: width / scale, height: height / scale }, 2, pods);
    expect(Math.min(width / layout.width, height / layout.height)).toBeGreaterThan(minScale);
  }
});

test.each([596, 340, 276])('no small cluster needs panning in a short view that is %i wide', (width) => {
  const height = 176;
  for (let workers = 1; workers <= 7; workers++) {
    const scale = preferredScale({ width, height }, workers + 1);
    for (let pods = 0; pods <= 20; pods++) {
      const layout = cluster({ width: width / scale, height: height / scale }, workers, pods);
      const fittingScale = Math.min(width / layout.width, height / layout.height);
      expect(fittingScale, `${workers} workers, ${pods} Pods`).toBeGreaterThanOrEqual(0.6);
    }
  }
});

test('a pending Pod moves no running Pod', () => {
  expect(cluster(BESIDE_PANEL, 2, 4, 1).pods.slice(0, 4)).toEqual(cluster(BESIDE_PANEL, 2, 4).pods);
});

test('the arrow keys reach every component, node and Pod', () => {
  const layout = cluster(BESIDE_PANEL, 2, 50, 2);
  const boxes = [...layout.components.values(), ...layout.nodes.map(({ header }) => header), ...layout.pods];
  const reached = new Set([boxes[0]!]);
  for (const box of reached)
    for (const key of ['ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight'])
      reached.add(boxes[nextInDirection(box, boxes, key)] ?? box);
  expect(reached.size).toBe(boxes.length);
});

test.each([2, 50])('with %i workers, hops on one edge share a row that never hides the current one', (workers) => {
  const repeated = [1, 2, 3, 4, 5].map((number) => ({
    number,
    from: 'kube-controller-manager/job',
    to: 'kube-apiserver',
  }));
  const { groups } = markHops(cluster(BESIDE_PANEL, workers, 1), {
    source: 'test',
    current: 5,
    hops: [
      ...repeated,
      { number: 6, from: 'kube-apiserver', to: 'kubelet/node-1', state: 'ghost' },
      { number: 7, from: 'kube-proxy/node-2', to: 'pod/default/web-7d876db474-10000', state: 'dropped' },
    ],
  });
  expect(groups.map(({ badges }) => badges.map(({ hop, look }) => `${hop.number} ${look}`))).toEqual([
    ['1 done', '2 done', '5 current'],
    ['7 dropped'],
    ['6 ghost'],
  ]);
  expect(groups[0]!.more).toBe(2);
});

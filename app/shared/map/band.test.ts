import { expect, test } from 'vitest';
import { isInside } from '../diagram/testing.ts';
import { buildBand } from './band.ts';
import type { MapState } from './input.ts';
import { LAPTOP_VIEW } from './layout/layout.ts';
import { Seats } from './layout/seats.ts';
import type { MapScene } from './scene.ts';
import { clusterOf, itemIn, replica, sceneOf, trafficTo, wordsOf } from './testing.ts';
import { estimateText } from './typesetter.ts';

const SIZE = { width: 860, height: 52 };
const failing = replica('zoo', 0, 2, { status: 'CrashLoopBackOff', ready: false });

function bandOf(workers: number, count: number, more: Partial<MapState> = {}) {
  const pods = Array.from({ length: count }, (_, index) => replica('web', index + 1, 1 + (index % workers)));
  const cluster = clusterOf(workers, [...pods, failing]);
  const state = { cluster, overlays: [], scope: { showSystem: false }, ...more };
  return buildBand({ ...state, size: LAPTOP_VIEW, measure: estimateText, seats: new Seats() }, SIZE);
}

test('Pods stay on their nodes, under the names that they have on the map', () => {
  const band = bandOf(2, 11);
  const pod = itemIn(band, `pod/default/${failing.name}`)!;
  expect(band.items.filter(({ shape }) => shape === 'pod')).toHaveLength(12);
  expect(pod.label).toMatch(/^Pod zoo.*CrashLoopBackOff/);
  expect(isInside(pod.box, itemIn(band, 'frame/node/worker-2')!.box)).toBe(true);
});

test.each([
  [2, 0],
  [2, 80],
  [5, 30],
  [20, 400],
])('with %i workers and %i healthy Pods, it fits and shows the one that fails', (workers, count) => {
  const band = bandOf(workers, count);
  expect(band.items.filter(({ box }) => !isInside(box, { x: 0, y: 0, ...SIZE }))).toEqual([]);
  expect(itemIn(band, `pod/default/${failing.name}`)?.state).toBe('failed');
  expect(wordsOf(itemIn(band, 'symptom'))).toContain('is not ready');
});

const textOf = ({ items }: MapScene): string => items.map((item) => `${item.label} ${wordsOf(item)}`).join('\n');

test('a few Pods have their names', () => {
  expect(wordsOf(itemIn(bandOf(2, 2), `pod/default/${failing.name}`))).toContain('zoo');
});

test('the components that a step is about are shown with their state, unless it holds that back', () => {
  const plain = clusterOf(2, []);
  const down = ['kubelet/worker-1', 'kube-apiserver'];
  const cluster = { ...plain, parts: plain.parts.map((part) => ({ ...part, running: !down.includes(part.id) })) };
  const step = { cluster, overlays: ['components'], subject: [...down, 'etcd'] } as const;
  const band = bandOf(2, 0, step);
  expect(wordsOf(itemIn(band, 'kubelet/worker-1'))).toMatch(/worker-1.*kubelet.*stopped/);
  // Its container runs while it waits for etcd.
  expect(wordsOf(itemIn(band, 'kube-apiserver'))).toContain('unavailable');
  expect(wordsOf(itemIn(band, 'etcd'))).toContain('running');
  expect(itemIn(band, 'kubelet/worker-2')).toBeUndefined();
  expect(textOf(bandOf(2, 0, { ...step, heldBack: ['map'] }))).not.toContain('kubelet');
});

test('visitors are shown without their overlay', () => {
  const traffic = { ...trafficTo(clusterOf(2, [failing])), state: 'on' } as const;
  expect(textOf(bandOf(2, 1, { traffic }))).toContain('Visitors');
  expect(textOf(bandOf(2, 1))).not.toContain('Visitors');
});

test('visitors are counted while a request of the learner is drawn in their place', () => {
  const undrawnVisits = [{}, {}, { failure: { label: 'HTTP 503', summary: 'It answers with HTTP 503.' } }];
  const traffic = { ...trafficTo(clusterOf(2, [failing])), state: 'on', visits: [], undrawnVisits } as const;
  expect(textOf(bandOf(2, 1, { traffic }))).toContain('Visitors: 2 answered, 1 failed');
});

test('visitors who could send nothing are not said to have had no failure', () => {
  const traffic = { ...trafficTo(clusterOf(2, [failing])), state: 'on', visits: [] } as const;
  expect(textOf(bandOf(2, 1, { traffic }))).toContain('Visitors: 0 answered, none sent');
});

test('a step that holds the map back leaves names and statuses, or nothing', () => {
  const plain = clusterOf(2, [failing]);
  const cluster = { ...plain, nodes: plain.nodes.map((node) => ({ ...node, marks: ['taint wet:NoSchedule'] })) };
  expect(textOf(bandOf(2, 0, { cluster }))).toContain('taint wet');
  const glance = textOf(bandOf(2, 0, { cluster, heldBack: ['map'] }));
  expect(glance).toContain(`Pod ${failing.name}, CrashLoopBackOff`);
  expect(glance).not.toContain('wet');
  expect(bandOf(2, 0, { cluster, heldBack: ['map', 'band'] }).items).toEqual([]);
});

test('a step that holds the map back keeps the workload that lacks a Pod, however many healthy ones there are', () => {
  const healthy = ['api', 'blog', 'cart', 'docs', 'events', 'front', 'gifts', 'help'].map((app) => replica(app, 1, 1));
  const plain = clusterOf(2, [...healthy, failing]);
  const wanted = plain.wanted!.map((view) => (view.uid === 'zoo' ? { ...view, state: 'failed' as const } : view));
  const band = bandOf(2, 0, { cluster: { ...plain, wanted }, heldBack: ['map'] });
  const cards = band.items.filter(({ shape }) => shape === 'card').sort((a, b) => a.box.x - b.box.x);
  expect(cards.length).toBeLessThan(healthy.length);
  expect(wordsOf(cards[0])).toContain('zoo');
});

test("a node's marks are shown whole or not at all", () => {
  const plain = clusterOf(2, [failing]);
  const marks = ['taint dedicated=video:NoSchedule', 'pool=video', `a-long-label=${'x'.repeat(40)}`];
  const nodes = plain.nodes.map((node) => (node.name === 'worker-2' ? { ...node, marks } : node));
  const title = wordsOf(itemIn(bandOf(2, 0, { cluster: { ...plain, nodes } }), 'node/worker-2'));
  expect(title).toMatch(/taint dedicated=video:NoSchedule · pool=video$/);
});

test("the agents beside the step's Pod come first", () => {
  const band = bandOf(2, 0, { overlays: ['components'], subject: ['kubelet', `Pod/${failing.name}`] });
  const kubelets = band.items.filter(({ id }) => id.startsWith('kubelet/')).sort((a, b) => a.box.x - b.box.x);
  expect(kubelets[0]?.id).toBe('kubelet/worker-2');
});

test.each(['kube-scheduler', 'kubelet/worker-1'])('a crashing %s is not called stopped', (id) => {
  const plain = clusterOf(2, []);
  const parts = plain.parts.map((part) =>
    part.id === id ? { id, running: false, isCrashing: true, now: 'stopped' } : part,
  );
  const step = { cluster: { ...plain, parts }, overlays: ['components'], subject: [id] } as const;
  for (const scene of [bandOf(2, 0, step), sceneOf(step.cluster, step)]) {
    expect(textOf(scene)).toContain('crashing');
    expect(textOf(scene)).not.toContain('stopped');
  }
});

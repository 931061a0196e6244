import { expect, test } from 'vitest';
import { isInside } from '../diagram/testing.ts';
import { foldToBand } from './band.ts';
import { clusterOf, itemIn, replica, sceneOf, wordsOf } from './testing.ts';
import { estimateText } from './typesetter.ts';

const SIZE = { width: 860, height: 52 };
const failing = replica('zoo', 0, 2, { status: 'CrashLoopBackOff', ready: false });

function bandOf(workers: number, count: number, more = {}) {
  const pods = Array.from({ length: count }, (_, index) => replica('web', index + 1, 1 + (index % workers)));
  const cluster = clusterOf(workers, [...pods, failing]);
  const state = { cluster, overlays: [], scope: { showSystem: false }, ...more };
  return foldToBand(sceneOf(cluster, more), state, SIZE, estimateText);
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

test("an open question's answer is held back", () => {
  const band = bandOf(2, 1, { heldBack: { topics: [], words: ['worker-2'] } });
  expect(band.items.map((item) => `${item.label} ${wordsOf(item)}`).join()).not.toContain('worker-2');
});

import { expect, test } from 'vitest';
import { clusterOf, itemIn, replica, sceneOf, trafficTo } from '../../testing.ts';

/** The map in a window of 1366x768. */
const size = { width: 910, height: 408 };
const cluster = clusterOf(
  2,
  [0, 1, 2, 3].map((index) => replica('web', index, 1 + (index % 2))),
);
const byPod = Object.fromEntries(cluster.pods.map(({ name }) => [name, 49]));
const traffic = { ...trafficTo(cluster), status: { sent: 196, failed: 0, byPod } };
const scene = sceneOf(cluster, { size, enlarges: 'control-plane', overlays: ['components', 'traffic'], traffic });

test("a Pod's count of requests takes one line", () => {
  const texts = itemIn(scene, `pod/default/${cluster.pods[0]!.name}`)?.texts ?? [];
  expect(texts.at(-1)?.text).toBe('49 req.');
});

test("the visitors keep away from the window's edge", () => {
  const { box } = itemIn(scene, 'visitors/worker-1')!;
  expect(size.width - box.x - box.width).toBeGreaterThanOrEqual(6);
});

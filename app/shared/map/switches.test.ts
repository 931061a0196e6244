import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MAP_SIDES } from '../../contracts/lab/view.ts';
import { center, type Point } from '../diagram/geometry.ts';
import type { Item } from './item.ts';
import { switchOf } from './switches.ts';
import { clusterOf, itemIn, replica, sceneOf, withControlPlanes } from './testing.ts';

/** The stage of a 1366×768 screen at 125 %. */
const SMALL_LAPTOP = { width: 700, height: 258 };

function drawn({ workers = 2, planes = 1, running = false, ...view }) {
  const plain = withControlPlanes(planes, clusterOf(workers, [replica('hello', 1, 1), replica('hello', 2, 0)]));
  const cluster = { ...plain, parts: plain.parts.map((part) => ({ ...part, running })) };
  const scene = sceneOf(cluster, { overlays: ['components'], switches: true, ...view });
  return { scene, switches: scene.items.flatMap((item) => switchOf(item, scene.items, { cluster }) ?? []) };
}

/** The words under a disc of 18 pixels. */
const wordsUnder = (at: Point, items: readonly Item[]) =>
  items.flatMap(({ box, texts = [] }) =>
    texts
      .filter(({ x, y, width, height }) => {
        const [left, top] = [box.x + x - at.x, box.y + y - at.y];
        return Math.hypot(Math.max(left, 0, -left - width), Math.max(top, 0, -top - height)) < 8.9;
      })
      .map(({ text }) => text),
  );

it('puts the switch of a small kube-proxy on the side where its name is not', () => {
  const { scene, switches } = drawn({ size: SMALL_LAPTOP });
  const { box, figure, texts } = itemIn(scene, 'kube-proxy/worker-1')!;
  const { at } = switches.find(({ item }) => item === 'kube-proxy/worker-1')!;
  expect(texts![0]!.x).toBeGreaterThan(figure!.x);
  expect(at.x).toBeLessThan(box.x + figure!.x);
  expect(at.y).toBe(box.y + center(figure!).y);
});

it('covers no word with a switch, at any size', async () => {
  const views = fc.record({
    size: fc.record({ width: fc.integer({ min: 400, max: 1400 }), height: fc.integer({ min: 160, max: 600 }) }),
    workers: fc.integer({ min: 1, max: 4 }),
    planes: fc.constantFrom(1, 1, 3),
    running: fc.boolean(),
    enlarges: fc.constantFrom(...MAP_SIDES),
  });
  const property = fc.property(views, (view) => {
    const { scene, switches } = drawn(view);
    expect(switches.length).toBeGreaterThanOrEqual(3);
    expect(switches.flatMap(({ item, at }) => wordsUnder(at, scene.items).map((word) => [item, word]))).toEqual([]);
  });
  await fc.assert(property, { seed: 54, numRuns: 40 });
});

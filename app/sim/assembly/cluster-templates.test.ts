import { expect, it, vi } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { emptyImage, type Image } from '../durability/image.ts';
import { ClusterTemplates, type TemplateSpec } from './cluster-templates.ts';

const shapeWith = (zones: number) => ({ workers: 0, addons: [], zones });

/** Each has the number of its zones as its time. */
async function* emptyTemplates(specs: readonly TemplateSpec[]): AsyncGenerator<Image> {
  for (const { shape } of specs) yield emptyImage(shape.zones!);
}

it('builds a kept template once, however many there are', async () => {
  const templates = new ClusterTemplates(new RealClock(), 1);
  const first = await templates.get(shapeWith(1));
  await templates.keep([1, 2, 3, 4].map(shapeWith), emptyTemplates);
  expect(await templates.get(shapeWith(1))).toBe(first);

  // Once it is no longer kept, newer ones push it out.
  await templates.keep([], emptyTemplates);
  for (const zones of [2, 3, 4]) await templates.get(shapeWith(zones));
  expect(await templates.get(shapeWith(1))).not.toBe(first);
});

it('asks the builder once for each missing template, also while it is still building', async () => {
  const templates = new ClusterTemplates(new RealClock(), 1);
  const builder = vi.fn(emptyTemplates);
  await templates.get(shapeWith(1));
  const shapes = [1, 2, 3, 2].map(shapeWith);
  await Promise.all([templates.keep(shapes, builder), templates.keep(shapes, builder)]);

  expect(builder.mock.calls.map(([specs]) => specs.map(({ shape }) => shape.zones))).toEqual([[2, 3]]);
  expect(await templates.get(shapeWith(3))).toEqual(emptyImage(3));
});

it('does not wait for the builder when a template is needed', async () => {
  const templates = new ClusterTemplates(new RealClock(), 1);
  let needed: Image | undefined;
  await templates.keep([shapeWith(1)], async function* (specs) {
    needed = await templates.get(shapeWith(1));
    yield* emptyTemplates(specs);
  });

  expect(needed?.items.size).toBeGreaterThan(0);
  expect(await templates.get(shapeWith(1))).toBe(needed);
});

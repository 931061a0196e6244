import { expect, it } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { ClusterTemplates } from './cluster-templates.ts';

const shapeWith = (zones: number) => ({ workers: 0, addons: [], zones });

it('builds a kept template once, however many there are', async () => {
  const templates = new ClusterTemplates(new RealClock(), 1);
  const first = await templates.get(shapeWith(1));
  await templates.keep([1, 2, 3, 4].map(shapeWith));
  expect(await templates.get(shapeWith(1))).toBe(first);

  // Once it is no longer kept, newer ones push it out.
  await templates.keep([]);
  for (const zones of [2, 3, 4]) await templates.get(shapeWith(zones));
  expect(await templates.get(shapeWith(1))).not.toBe(first);
});

it('rests a build in the background while it must give way, unless somebody waits for that template', async () => {
  const templates = new ClusterTemplates(new RealClock(), 1);
  let pieces = 0;
  let isKept = false;
  const giveWay = () => (++pieces < 3 ? Promise.resolve() : new Promise<void>(() => {}));
  const keeping = templates.keep([shapeWith(1)], giveWay).then(() => (isKept = true));

  await templates.get(shapeWith(2));
  expect({ pieces, isKept }).toEqual({ pieces: 3, isKept: false });

  await templates.get(shapeWith(1));
  expect(await keeping).toBe(true);
});

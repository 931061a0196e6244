import { expect, test } from 'vitest';
import { SavedColors } from './saved-colors.ts';
import { podView } from '../../app/shared/diagram/testing.ts';
import { drawnPods } from '../../app/shared/diagram/workloads.ts';

const draw = (...names: string[]) => drawnPods({ pods: names.map((name) => podView(name)), parts: [] });
const WEB = 'default/Deployment/web';
const web = (...hashes: string[]) => {
  const pods = hashes.map((hash) => podView(`web-${hash}`, { workload: 'Deployment/web', version: `${WEB}#${hash}` }));
  return drawnPods({ pods, parts: [] });
};
const storage = (stored = 'damaged') => ({
  getItem: () => stored,
  setItem: (_: string, text: string) => void (stored = text),
});

test('workloads keep their colours after a restart', () => {
  const kept = storage();
  const created = ['web', 'shop', 'db', 'cache', 'api'];
  const session = new SavedColors(kept);
  const before = created.map((_, index) => session.of(draw(...created.slice(0, index + 1)))).at(-1)!;
  expect(new Set(before.values()).size).toBe(5);
  expect(new SavedColors(storage()).of(draw(...created))).not.toEqual(before);

  const restarted = new SavedColors(kept);
  restarted.of([]);
  expect(restarted.of(draw(...created))).toEqual(before);
});

test('a version keeps its colour through a rollout, after it, and in a rollback', () => {
  const colors = new SavedColors(storage());
  const first = colors.of(web('1')).get(`${WEB}#1`);
  const second = colors.of(web('1', '2')).get(`${WEB}#2`);
  expect(second).not.toBe(first);
  expect([...colors.of(web('2'))]).toEqual([
    [`${WEB}#2`, second],
    [WEB, second],
    [`${WEB}#1`, first],
  ]);
  expect([first, second]).not.toContain(colors.of(web('2', '3')).get(`${WEB}#3`));
  expect(colors.of(web('3', '1')).get(`${WEB}#1`)).toBe(first);
});

test('a colour that an earlier release saved for a workload goes to its first version', () => {
  const colors = new SavedColors(storage(JSON.stringify([[WEB, 5]])));
  expect(colors.of(web('1')).get(`${WEB}#1`)).toBe(5);
});

test('more workloads than colours share them evenly', () => {
  const pods = draw(...'abcdefghijkl');
  const colors = new SavedColors(storage()).of(pods);
  expect(pods.map(({ version }) => colors.get(version)).sort()).toEqual([0, 0, 1, 1, 2, 2, 3, 3, 4, 4, 5, 5]);
});

test('an app of the same name in another workspace is no rollout', () => {
  const kept = storage();
  const first = new SavedColors(kept).of(web('1')).get(`${WEB}#1`);
  expect(new SavedColors(kept).of(web('2')).get(`${WEB}#2`)).toBe(first);
});

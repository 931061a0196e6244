import path from 'node:path';
import { expect, test } from 'vitest';
import { gainOf, playedBefore } from './gains.ts';
import { loadChapter } from './loader/loader.ts';
import { emptyChapter, emptyStep, type StepProgress } from './progress/progress.ts';

const SHOP = ['039-run-the-shop', '040-change-the-shop', '041-keep-the-shop-up'].map((folder) =>
  loadChapter(path.join(import.meta.dirname, '../../labs', folder)),
);

test.each<[string, Partial<StepProgress>, boolean]>([
  ['run-the-shop', { state: 'done' }, true],
  ['run-the-shop on kind', { state: 'done' }, true],
  ['run-the-shop', { state: 'open' }, false],
  ['run-the-shop', { state: 'skipped' }, false],
  ['run-the-shop', { state: 'done', wasCaughtUp: true }, false],
  ['change-the-shop', { state: 'done' }, false],
])('the progress of %s with %j counts two chapters later: %s', (key, step, counts) => {
  const saved = { ...emptyChapter(), steps: { serve: { ...emptyStep(), ...step } } };
  const progress = { get: (asked: string) => (asked === key ? saved : emptyChapter()) };
  const played = playedBefore(SHOP[2]!.chapter, SHOP, progress, 'sim');
  expect(gainOf('run-the-shop/serve/runs', played)?.chapter).toBe(counts ? 'Ship an app: run it' : undefined);
});

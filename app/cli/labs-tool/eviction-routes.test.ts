// A slow reader of the earlier steps is overtaken by this eviction, so its routes cannot stand in the chapter.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { parseChapter } from '../../course/index.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';
import { proofsOf } from './proofs.ts';

const ROOT = path.resolve(import.meta.dirname, '../../..');
const FOLDER = path.join(ROOT, 'labs/009-heartbeats');
const STEP = 'five-minutes';
const ROUTES = {
  alternatives: [{ what: 'with a scratch Pod', solve: ['kubectl run scratch --image=nginx:1.27', { wait: '5m' }] }],
  wrong: [{ what: 'delete the Pods by force', solve: ['kubectl delete pods -l app=web --force'], fails: 'evicted' }],
};

let bench: Bench;
beforeEach(() => {
  bench = new Bench({ tools: path.join(ROOT, '.cache/tools'), labCommand: '', runtime: '' }, simulated);
  return bench.start();
});
afterEach(() => bench.dispose());

it('tells an eviction from Pods that the learner deleted', async () => {
  const loaded = parseChapter(readFileSync(path.join(FOLDER, 'chapter.md'), 'utf8'), FOLDER);
  const steps = loaded.chapter.steps.map((step) => (step.id === STEP ? { ...step, ...ROUTES } : step));
  expect(steps.map(({ id }) => id)).toContain(STEP);
  const withRoutes = { ...loaded, chapter: { ...loaded.chapter, steps } };
  const prove = proofsOf(withRoutes, { isVirtual: true, only: STEP })['faults, alternative and wrong solutions']!;
  const problems: string[] = [];
  for await (const problem of prove(withRoutes, bench, STEP)) problems.push(problem);
  expect(problems).toEqual([]);
}, 300_000);

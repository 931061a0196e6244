// Steps of the course, reached by another route than the author's, or with a slip.
// `npm run labs -- grade` plays the same files.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { loadChapter, type LoadedChapter } from '../../course/loader/loader.ts';
import { Bench } from './bench.ts';
import { gradeCase, readCases } from './grade.ts';
import { simulated } from './ground.ts';

const CASES = ['detours.json', 'slips.json']
  .flatMap((file) => readCases(path.join(import.meta.dirname, 'samples', file)))
  .filter((one) => 'chapter' in one);
const TOOLS = {
  tools: path.resolve('.cache/tools'),
  labCommand: path.resolve('out/hosts/lab.mjs'),
  runtime: process.execPath,
};

function chapterOf(id: string): LoadedChapter {
  const folder = readdirSync('labs').find((name) => name.replace(/^\d+-/, '') === id)!;
  return loadChapter(path.resolve('labs', folder));
}

let bench: Bench;
beforeEach(() => (bench = new Bench(TOOLS, simulated)).start());
afterEach(() => bench.dispose());

test.each(CASES)('$chapter/$step: $id should $should', async (attempt) => {
  const complaints: string[] = [];
  for await (const complaint of gradeCase(attempt, chapterOf(attempt.chapter), bench)) complaints.push(complaint);
  expect(complaints).toEqual([]);
});

test('Reset step forgets the requests that were sent for it', async () => {
  const run = await bench.open(chapterOf('scheduler'));
  await run.skip('silence');
  const step = run.step('idle-lease');
  const reset = bench.checkpoint(step);
  const hasLooked = async (): Promise<boolean | undefined> => {
    await bench.check();
    return run.grader.resultsOf(step).get('looked')?.passed;
  };
  await bench.play(step.solve);
  expect(await hasLooked()).toBe(true);
  await reset();
  expect(await hasLooked()).toBe(false);
});

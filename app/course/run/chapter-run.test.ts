import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { SeededRandom, VirtualClock } from '../../base/clock/index.ts';
import { TestLab } from '../../lab-server/testing.ts';
import { loadChapter, type LoadedChapter } from '../loader/loader.ts';
import { emptyChapter, emptyStep, memorySlot } from '../progress/progress.ts';
import { ChapterRun } from './chapter-run.ts';

/** Steps without a set-up, which nothing in the cluster can pass. */
function chapterWith(ids: string[]): LoadedChapter {
  const loaded = loadChapter(path.join(import.meta.dirname, '../../../labs/013-pods-and-debugging'));
  const step = loaded.chapter.steps.find(({ checks }) => checks[0]?.cel)!;
  const checks = [{ ...step.checks[0]!, hints_when: [], cel: 'false', requires: undefined }];
  const steps = ids.map((id) => ({ ...step, id, needs: [], setup: undefined, faults: [], constraints: [], checks }));
  return { ...loaded, chapter: { ...loaded.chapter, setup: [], steps } };
}

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.start(1, { addons: [], cloud: false, storage: false });
});
afterEach(() => lab.close());

test('Catch up marks the step that was done in another cluster, and not the one that is still to do', async () => {
  const clock = new VirtualClock({ start: Date.now(), paused: true });
  const progress = memorySlot({ ...emptyChapter(), steps: { elsewhere: { ...emptyStep(), state: 'done' } } });
  const run = new ChapterRun({
    loaded: chapterWith(['elsewhere', 'open']),
    cluster: lab.cluster,
    files: lab.folder,
    progress,
    clock,
    random: new SeededRandom(1),
    notify() {},
  });
  await run.start();
  await run.catchUp();
  run.dispose();
  clock.dispose();
  const { steps } = progress.get();
  expect(Object.keys(steps).filter((id) => steps[id]!.wasCaughtUp)).toEqual(['elsewhere']);
});

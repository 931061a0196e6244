import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { RealClock, SeededRandom } from '../../base/clock/index.ts';
import type { CheckView } from '../../contracts/lab/index.ts';
import { deployment, service, TestLab } from '../../lab-server/testing.ts';
import { loadChapter, type LoadedChapter } from '../loader/loader.ts';
import { emptyChapter, memorySlot } from '../progress/progress.ts';
import { ChapterRun } from './chapter-run.ts';

let lab: TestLab;
let run: ChapterRun;

/** One step, whose check rehearses a rollout of `web`. */
function chapter(): LoadedChapter {
  const loaded = loadChapter(path.join(import.meta.dirname, '../../../labs/040-change-the-shop'));
  const step = loaded.chapter.steps.find(({ checks }) => checks[0]?.id === 'rollout')!;
  const { rehearsal, ...check } = step.checks[0]!;
  const checks = [{ ...check, rehearsal: { ...rehearsal!, target: 'service/default/web' } }];
  const steps = [{ ...step, needs: [], constraints: [], checks }];
  return { ...loaded, chapter: { ...loaded.chapter, setup: [], steps } };
}

beforeEach(async () => {
  lab = await TestLab.start();
  run = new ChapterRun({
    loaded: chapter(),
    cluster: lab.cluster,
    files: lab.folder,
    progress: memorySlot(emptyChapter()),
    clock: new RealClock(),
    random: new SeededRandom(1),
    notify() {},
    autoCheck: false,
  });
  await run.start();
  await lab.run('clock pause');
});
afterEach(async () => {
  run.dispose();
  await lab.close();
});

test('a slow check says what it is doing until it has a verdict', async () => {
  const announced: CheckView[] = [];
  const listener = run.onDidChange(({ steps }) => void announced.push(steps[0]!.checks[0]!));
  await lab.apply(
    'default',
    service(),
    deployment({ readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 5 } }),
  );
  await lab.advance(1);
  await run.check();
  await lab.advance(30);
  await run.check();
  // Nothing has changed, so nothing is played.
  await run.check();
  listener.dispose();

  expect(announced.map(({ progress }) => progress)).toEqual([
    'Waiting for Pods to start or stop…',
    'Rehearsing on a copy: minute 1…',
    undefined,
  ]);
  expect(announced.at(-1)?.finding).toContain('preStop');
});

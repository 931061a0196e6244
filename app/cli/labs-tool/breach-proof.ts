// `brokenBy`: wrong routes that begin where the solution ends, so that most need no cluster of their own.
import type { DrawnTask } from '../../practice/tasks/draw.ts';
import { FIRST_WAIT_MS } from '../../practice/tasks/task-run.ts';
import type { Bench } from './bench.ts';

/**
 * Each listed check holds before its lines, and fails after them. Call it when the open task has just passed.
 * @param solve solves the open task and grades it
 */
export async function proveBreaches(drawn: DrawnTask, bench: Bench, solve: () => Promise<unknown>): Promise<void> {
  // On a real cluster they would damage more than the task's own objects.
  if (bench.cluster.provider !== 'sim') return;
  for (const [id, lines] of Object.entries(drawn.task.brokenBy)) {
    const holds = (): boolean => bench.task.results.get(id)?.passed === true;
    if (!holds()) {
      await bench.rewindTask();
      await solve();
    }
    if (!holds()) throw new Error(`${id} fails before the lines under brokenBy`);
    await bench.play(lines, () => Promise.resolve());
    await bench.pass(FIRST_WAIT_MS);
    await bench.task.gradeNow();
    const { passed, observed, isUnreachable, outage } = bench.task.results.get(id)!;
    if (passed) throw new Error(`${id} does not catch the lines under brokenBy`);
    if (isUnreachable || outage) throw new Error(`the API server is down after brokenBy.${id}`);
    if (!observed) throw new Error(`${id} does not say what it found after the lines under brokenBy`);
  }
}

import { existsSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import path from 'node:path';
import { RealClock } from '../../base/clock/index.ts';
import { OrreryError } from '../../base/errors/index.ts';
import type { TaskResult } from '../../contracts/practice/index.ts';
import type { AttemptTask } from './attempt.ts';
import { TaskRun, type DrawnTask } from '../index.ts';
import type { WorkspaceFolders } from '../../workspaces/store.ts';
import { WorkspaceSimulator } from '../../providers/simulator.ts';

/** Cluster time for work in progress to finish. It outlasts the longest CrashLoopBackOff, which is five minutes. */
const GRACE_MS = 6 * 60_000;

/** Runs at the real rate from a moment in the past. */
class ClockFrom extends RealClock {
  readonly #offsetMs: number;

  constructor(start: number) {
    super();
    this.#offsetMs = start - super.now();
  }

  override now(): number {
    return super.now() + this.#offsetMs;
  }
}

/**
 * Grades a copy of a closed task's cluster, beside whichever workspace is open. The copy goes on from the moment the
 * learner left, so an exam that is graded a week later finds no expired certificate.
 */
export async function gradeSavedCluster(
  folders: WorkspaceFolders,
  drawn: DrawnTask,
  { answer, visitedAt = 0 }: AttemptTask,
  place: { readonly examConditions: boolean; readonly tools: string },
): Promise<TaskResult> {
  const log = path.join(folders.cluster, 'log');
  if (!existsSync(log)) throw new OrreryError('no-cluster', 'The saved cluster of this task is missing.');
  const copy = path.join(folders.featureData, 'grading');
  const removeCopy = (): Promise<void> => rm(copy, { recursive: true, force: true, maxRetries: 3 });
  const quiet = { clock: new ClockFrom(visitedAt), notify() {} };
  await removeCopy();
  try {
    await cp(log, path.join(copy, 'log'), { recursive: true });
    const simulator = new WorkspaceSimulator({
      ...quiet,
      kubeconfigPath: path.join(copy, 'kubeconfig'),
      workers: drawn.shape.workers,
    });
    const cluster = simulator.create(copy, drawn.shape, false);
    let run: TaskRun | undefined;
    try {
      await cluster.start({ report() {} }, new AbortController().signal);
      run = new TaskRun({ ...quiet, ...place, drawn, cluster, files: folders.files });
      await run.start();
      return await run.grade(answer, { waitMs: GRACE_MS });
    } finally {
      await run?.leave();
      await cluster[Symbol.asyncDispose]();
    }
  } finally {
    await removeCopy();
  }
}

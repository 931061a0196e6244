// Which proofs the landing run plays: every solution, all routes of what has changed, and a sample of the other routes.
import { createHash } from 'node:crypto';
import path from 'node:path';
import { changedFiles, currentCommit } from './changed-files.ts';
import type { Job } from './jobs.ts';

const SAMPLED_SHARE = 0.1;
const GRADER_FOLDERS = ['app/grading', 'app/course/run', 'app/practice/tasks'];

interface Change {
  readonly files: readonly string[];
  /** Draws the sample. */
  readonly commit: string;
}

/** Undefined if Git cannot tell, as in a shallow clone. */
export function changeSince(folder: string, since: string): Change | undefined {
  try {
    return { files: changedFiles(folder, since), commit: currentCommit(folder) };
  } catch {
    return undefined;
  }
}

/** Only the wrong solutions show that a check has become lenient, so such a change needs all of them. */
export function hasGraderChanged(root: string, since: string): boolean {
  const files = GRADER_FOLDERS.flatMap((folder) => changeSince(path.join(root, folder), since)?.files ?? []);
  return files.some((file) => !file.endsWith('.test.ts'));
}

/** The jobs in an order that is the same for one commit, and another for the next. */
export function drawnBy(commit: string, jobs: readonly Job[]): Job[] {
  return jobs
    .map((job) => ({ job, lot: createHash('sha256').update(`${commit} ${job.title}`).digest('hex') }))
    .sort((a, b) => (a.lot < b.lot ? -1 : 1))
    .map(({ job }) => job);
}

export function landingJobs(jobs: readonly Job[], { files, commit }: Change): Job[] {
  const isChanged = (source: string): boolean =>
    files.some((file) => file === source || file.startsWith(source + path.sep));
  const unchanged = jobs.filter((job) => 'routesOf' in job && job.routesOf?.some(isChanged) === false);
  const leftOut = new Set(drawnBy(commit, unchanged).slice(Math.ceil(unchanged.length * SAMPLED_SHARE)));
  return jobs.flatMap((job): Job[] => {
    if (!leftOut.has(job)) return [job];
    return 'solutionOnly' in job && job.solutionOnly ? [{ ...job, ...job.solutionOnly }] : [];
  });
}

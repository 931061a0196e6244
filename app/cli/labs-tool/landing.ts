// Which proofs the landing run plays: every solution, all routes of what has changed, and a fixed sample of the quick ones.
import { createHash } from 'node:crypto';
import path from 'node:path';
import { changedFiles } from './changed-files.ts';
import type { Job } from './jobs.ts';

const SAMPLED_SHARE = 0.1;
const GRADER_FOLDERS = ['app/grading', 'app/course/run', 'app/practice/tasks'];

interface Change {
  readonly files: readonly string[];
}

/** Undefined if Git cannot tell, as in a shallow clone. */
export function changeSince(folder: string, since: string): Change | undefined {
  try {
    return { files: changedFiles(folder, since) };
  } catch {
    return undefined;
  }
}

/** Only the wrong solutions show that a check has become lenient, so such a change needs all of them. */
export function hasGraderChanged(root: string, since: string): boolean {
  const files = GRADER_FOLDERS.flatMap((folder) => changeSince(path.join(root, folder), since)?.files ?? []);
  return files.some((file) => !file.endsWith('.test.ts'));
}

/** From 0 to 1. It depends only on the title, so no other change puts a job into a sample or takes it out. */
const lotOf = ({ title }: Job): number => createHash('sha256').update(title).digest().readUInt32BE() / 2 ** 32;

export function fixedSample(jobs: readonly Job[], count: number): Job[] {
  return jobs.toSorted((a, b) => lotOf(a) - lotOf(b)).slice(0, count);
}

export function landingJobs(jobs: readonly Job[], { files }: Change, playsWrong = false): Job[] {
  const isChanged = (source: string): boolean =>
    files.some((file) => file === source || file.startsWith(source + path.sep));
  return jobs.flatMap((job): Job[] => {
    if (!('routesOf' in job) || !job.routesOf || job.routesOf.some(isChanged)) return [job];
    if (!job.isSlow && lotOf(job) < SAMPLED_SHARE) return [job];
    const part = (playsWrong && job.withWrong) || job.solutionOnly;
    return part ? [{ ...job, ...part }] : [];
  });
}

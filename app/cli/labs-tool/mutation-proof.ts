import { existsSync } from 'node:fs';
import path from 'node:path';
import type { SolutionLine } from '../../contracts/lab/index.ts';
import type { DrawnTask, TaskLibrary } from '../../practice/index.ts';
import type { Bench } from './bench.ts';
import { changedFiles } from './changed-files.ts';
import { simulated } from './ground.ts';
import { LONGEST_WAIT_MS } from './held/command-pace.ts';
import type { Job } from './jobs.ts';
import { mutantsOf, type Mutant } from './mutants.ts';
import { attemptTask, variantCount } from './task-proofs.ts';

/** The tasks whose files differ from a commit, including new ones. */
export function changedTasks(folder: string, commit: string): string[] {
  return changedFiles(path.join(folder, 'practice'), commit)
    .filter((file) => file.endsWith('.md') && existsSync(file))
    .map((file) => path.basename(file, '.md'));
}

/** A mutant can leave `rollout status` or `drain` waiting for ever. @throws when the line fails or keeps waiting */
export function playImpatiently(line: SolutionLine, bench: Bench): Promise<void> {
  const time = bench.cluster.capability('time')!;
  const end = time.state.now + LONGEST_WAIT_MS;
  return bench.play([line], () => (time.state.now > end ? Promise.reject(new Error('it hangs')) : Promise.resolve()));
}

async function getsFullPoints(solve: readonly SolutionLine[], drawn: DrawnTask, bench: Bench): Promise<boolean> {
  await bench.openTask(drawn);
  try {
    for (const line of solve) await playImpatiently(line, bench);
  } catch {
    // A learner would see the error of a failed command, so that mutant is noticed.
    return false;
  }
  return (await attemptTask(bench, {})).score === 1;
}

async function* unexplainedSurvivors(
  mutants: readonly Mutant[],
  drawn: DrawnTask,
  bench: Bench,
): AsyncIterable<string> {
  if (mutants.length > 0 && !(await getsFullPoints(drawn.task.solve ?? [], drawn, bench)))
    throw new Error('the solution itself does not get full points, so its mutants prove nothing');
  for (const mutant of mutants) {
    const isExplained = Object.keys(drawn.task.equivalent).some((part) => mutant.what.includes(part));
    if (!isExplained && (await getsFullPoints(mutant.solve, drawn, bench))) yield `full points: ${mutant.what}`;
  }
}

/** One job for each variant. It lists the mutants that get full points and that the task does not explain. */
export function mutationJobs(library: TaskLibrary, id: string, seed: number): Job[] {
  return Array.from({ length: variantCount(library.find(id)) }, (_, offset): Job => {
    const drawn = library.draw(id, seed + offset);
    const mutants = mutantsOf(drawn.task.solve ?? [], drawn.markdown);
    return {
      title: `${id}${drawn.variant ? `/${drawn.variant}` : ''}: ${mutants.length} mutants`,
      ground: simulated,
      run: (bench) => unexplainedSurvivors(mutants, drawn, bench),
    };
  });
}

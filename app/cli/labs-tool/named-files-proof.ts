// Proves that the advice on unapplied files names none falsely.
import type { Step } from '../../contracts/lab/index.ts';
import { fileUsesOf, isWithin } from '../../grading/unapplied/file-uses.ts';
import type { Bench } from './bench.ts';

function adviceIn(step: Step, bench: Bench): { file: string; unapplied: string }[] {
  const grades = [...bench.run.grader.resultsOf(step).values()];
  return grades.flatMap(({ unappliedPath: file, unapplied = '' }) => (file === undefined ? [] : { file, unapplied }));
}

/** Before and during the solution, only a file that the step has the learner apply may be named. */
export function namedBeside(step: Step, bench: Bench): string[] {
  const { sendings, patchings, releasings } = fileUsesOf(step);
  const paths = [...sendings, ...patchings].map(({ path }) => path);
  paths.push(...releasings.flatMap(({ chart, values }) => [chart, ...values]));
  return adviceIn(step, bench)
    .filter(({ file }) => !paths.some((path) => path === '.' || isWithin(file, path)))
    .map(({ unapplied }) => `step ${step.id} names a file that it does not apply: ${unapplied}`);
}

/** While the cluster acts on the solution, checks still fail, and no file is to blame. */
export function namedAfterSolution(step: Step, bench: Bench): string[] {
  return adviceIn(step, bench).map(({ unapplied }) => `step ${step.id} names a file after its solution: ${unapplied}`);
}

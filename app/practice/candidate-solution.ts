// A task's solution as a candidate types it, with the ssh and exit commands between its lines.
import { posix } from 'node:path';
import type { SolutionLine } from '../contracts/lab/index.ts';
import { BASE_HOST, TASK_HOST, type TaskSolution } from '../contracts/practice/index.ts';
import { solutionOf } from '../course/run/solution.ts';
import type { DrawnTask } from './tasks/draw.ts';

/** From the learner's own shell, this is how a result gets into a file on the host. */
const PIPED_TO_HOST = new RegExp(`\\| ssh ${TASK_HOST} '([^']*)'$`);

/** Each command with the machine at whose prompt it is typed. A plain string is for the learner's own shell. */
function placedLines(solve: readonly SolutionLine[], examConditions: boolean): SolutionLine[] {
  const home = examConditions ? TASK_HOST : undefined;
  const lines: SolutionLine[] = home ? [{ node: BASE_HOST, run: `ssh ${home}` }] : [];
  let current = home;
  const type = (run: string): number => lines.push(current === undefined ? run : { node: current, run });
  const goTo = (node: string | undefined): void => {
    if (node === current) return;
    if (current !== home) type('exit');
    current = home;
    if (node !== home) type(`ssh ${node}`);
    current = node;
  };
  for (const line of solve) {
    if (typeof line === 'string') {
      goTo(home);
      type(home ? line.replace(PIPED_TO_HOST, '| $1') : line);
    } else if ('node' in line) {
      goTo(line.node);
      type(line.run);
    } else {
      if (!('wait' in line)) goTo(home);
      // Unlike Orrery's editor, vim creates no directories.
      if (home && 'write' in line && line.write.includes('/')) type(`mkdir -p ${posix.dirname(line.write)}`);
      lines.push(line);
    }
  }
  return lines;
}

/** For one terminal, which follows the ssh and exit commands. */
export function candidateLines(solve: readonly SolutionLine[], examConditions: boolean): SolutionLine[] {
  return placedLines(solve, examConditions).map((line) =>
    typeof line !== 'string' && 'node' in line ? line.run : line,
  );
}

export function candidateSolution({ task, solution }: DrawnTask, examConditions: boolean): TaskSolution {
  const solve = placedLines(task.solve ?? [], examConditions);
  return { ...solution, parts: solutionOf({ solve, checks: task.checks }) };
}

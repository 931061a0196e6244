import { check } from '../../contracts/lab/chapter.ts';
import type { Task } from '../../contracts/lab/task.ts';
import { wordsOf } from '../../grading/changes/forbidden-changes.ts';

/** Ends the statement of every task that enforces it. */
export const NOTHING_ELSE_RULE =
  'Change nothing else. Files and unprivileged Pods that you create for testing may stay, but Deployments may not.';

/** Keys and values alike. */
function textsOf(value: unknown): string[] {
  if (typeof value === 'object' && value) return Object.entries(value).flat().flatMap(textsOf);
  return typeof value === 'string' ? [value] : [];
}

function mentionedWords({ checks, files, solve, alternatives = [] }: Task): string[] {
  const judged = checks.map((one) => ({ ...one, name: '', failure_message: '', hints_when: [] }));
  return [...new Set(textsOf([judged, files, solve, alternatives.map((route) => route.solve)]).flatMap(wordsOf))];
}

/** Turns `mayChange` into a constraint. A task without it, such as one that an earlier version saved, stays as it is. */
export function withNothingElse(task: Task): Task {
  if (!task.mayChange) return task;
  const constraint = check.parse({
    id: 'nothing-else',
    name: 'Change nothing else',
    unchanged: { except: task.mayChange, files: task.files, mentioned: mentionedWords(task) },
    failure_message:
      'The task does not call for this change. Undo it, or delete the object if you created it for a test.',
  });
  return {
    ...task,
    setup: [...task.setup, { settle: true }, { 'state.record': true }],
    constraints: [...task.constraints, constraint],
  };
}

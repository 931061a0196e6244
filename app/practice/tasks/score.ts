import type { Check } from '../../contracts/lab/index.ts';
import type { Task } from '../../contracts/lab/task.ts';
import type { Attempt, TaskCheckView, TaskResult } from '../../contracts/practice/index.ts';
import { checkView } from '../../course/run/check-view.ts';
import type { Results } from '../../grading/grader.ts';

/** A check earns its points when it passes. A broken constraint costs its deduction, or else all points. */
export function scoreTask(
  { checks, constraints }: Pick<Task, 'checks' | 'constraints'>,
  results: Results,
  { isOver = false } = {},
): TaskResult {
  // A constraint's expression throws when the object that it protects is gone. Only an unreachable cluster leaves it open.
  function isBroken({ id }: Check): boolean {
    const grade = results.get(id);
    return !grade?.passed && !grade?.isUnreachable;
  }
  const sum = (some: Task['checks']): number => some.reduce((total, { points }) => total + points, 0);
  const maxPoints = sum(checks);
  const lost = constraints.filter(isBroken).reduce((total, { deduction = maxPoints }) => total + deduction, 0);
  const points = Math.max(0, sum(checks.filter(({ id }) => results.get(id)?.passed)) - lost);
  const views: TaskCheckView[] = [
    ...checks.map((check) => ({
      ...checkView(check, check.answer ? 'answer' : 'goal', results.get(check.id), isOver),
      ...(results.get(check.id)?.unclear && { isUnclear: true }),
      points: check.points,
    })),
    ...constraints.map((check) => ({
      ...checkView(check, 'constraint', results.get(check.id), isOver),
      ...(isBroken(check) && { state: 'failing' as const }),
      ...(check.deduction && { deduction: check.deduction }),
      points: 0,
    })),
  ];
  return { score: points / maxPoints, points, maxPoints, checks: views };
}

/** What the history keeps of a result. */
export function outcomeOf({ score, checks }: TaskResult): Pick<Attempt, 'score' | 'isUnclear'> {
  const failed = checks.filter(({ state }) => state === 'failing');
  const isUnclear = failed.length > 0 && failed.every((check) => check.isUnclear);
  return { score, ...(isUnclear && { isUnclear }) };
}

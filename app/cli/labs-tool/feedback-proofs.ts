// What can be proved of a chapter's findings and tips without a cluster.
import type { Check } from '../../contracts/lab/index.ts';
import type { LoadedChapter } from '../../course/index.ts';
import { parseExpression } from '../../grading/checks/expression.ts';

function checksOf({ chapter }: LoadedChapter): [place: string, check: Check][] {
  const goals = [...chapter.steps, ...chapter.drills.flatMap(({ pool }) => pool)];
  return goals.flatMap(({ id, checks, constraints }) =>
    [...checks, ...constraints].map((check): [string, Check] => [`${id}/${check.id}`, check]),
  );
}

/** A condition that throws counts as false, so no play would show that it can never hold. */
export function* conditionsCanHold(loaded: LoadedChapter): Iterable<string> {
  for (const [place, { hints_when }] of checksOf(loaded)) {
    for (const { cel = 'true' } of hints_when) {
      const { error } = parseExpression(cel.replaceAll(/\$\{\w+\}/g, '1')).check();
      if (error) yield `a condition of ${place} can never hold: ${error.message.split('\n')[0]}`;
    }
  }
}

/** These words are shown for every failure, also for one that waiting does not cure. */
export function* nothingPromisesTime(loaded: LoadedChapter): Iterable<string> {
  for (const [place, { seen, failure_message }] of checksOf(loaded)) {
    if (/\byet\b/.test(`${seen} ${failure_message}`))
      yield `check ${place} says "yet" whatever has happened: reword it, or give it a condition under hints_when`;
  }
}

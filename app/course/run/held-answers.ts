import type { HeldBack, Step } from '../../contracts/lab/index.ts';
import { rightAnswers } from '../../grading/checks/answer.ts';
import type { CheckContext } from '../../grading/checks/index.ts';
import type { StepProgress } from '../progress/progress.ts';

/** What the open questions of a run keep off the map. An answer that comes from the cluster changes with it. */
export class HeldAnswers {
  /** By step id. */
  readonly #latest = new Map<string, readonly string[]>();

  async read(step: Step, context: CheckContext): Promise<void> {
    const spec = step.checks.find(({ answer }) => answer)?.answer;
    if (!spec?.correctCel || !step.holdsBack?.includes('answer')) return;
    // Without an API server the map shows what was last reported, so the last answers stay.
    const answers = await rightAnswers(spec, context).catch(() => undefined);
    if (answers) this.#latest.set(step.id, answers);
  }

  of(step: Step, { state, isRight, solutionShown }: StepProgress): HeldBack | undefined {
    const isOpen = state === 'open' && !isRight && !solutionShown;
    return isOpen ? heldBackBy(step, this.#latest.get(step.id)) : undefined;
  }
}

/** @param answers the right ones, where the cluster has more than the step lists */
export function heldBackBy(
  { holdsBack = [], checks, inside }: Step,
  answers?: readonly string[],
): HeldBack | undefined {
  if (holdsBack.length === 0) return undefined;
  const topics = holdsBack.filter((topic) => topic !== 'answer');
  const closesInside = !inside && checks.some(({ answer }) => answer);
  return {
    words: holdsBack.includes('answer') ? (answers ?? checks.flatMap(({ answer }) => answer?.correct ?? [])) : [],
    topics: closesInside ? [...topics, 'inside'] : topics,
  };
}

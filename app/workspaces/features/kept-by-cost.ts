// The window polls for answers that are computed on the simulator's thread, and whose cost grows with the cluster.
import type { Clock } from '../../base/clock/index.ts';

const RESTS_PER_COST = 8;
/** A cheaper answer is not worth the risk of being out of date. */
const COSTLY_MS = 100;

/** Repeats a costly answer for eight times as long as it took to compute. */
export function keptByCost<Input, Answer>(
  clock: Pick<Clock, 'now'>,
  compute: (input: Input) => Answer,
): (input: Input) => Answer {
  let kept: { readonly answer: Answer; readonly until: number } | undefined;
  return (input) => {
    const startedAt = clock.now();
    if (kept && startedAt < kept.until) return kept.answer;
    const answer = compute(input);
    const costMs = clock.now() - startedAt;
    kept = costMs < COSTLY_MS ? undefined : { answer, until: clock.now() + costMs * RESTS_PER_COST };
    return answer;
  };
}

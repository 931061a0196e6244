import type { CheckType } from './check.ts';
import { judgeCondition } from './condition.ts';
import { milliseconds } from './duration.ts';

/** A property that must hold without a break during a span of the cluster's time. */
export const over: CheckType<'over'> = {
  kind: 'over',
  async run({ duration, cel }, context) {
    const now = context.cluster.capability('time')?.state.now ?? context.now;
    const condition = await judgeCondition(cel, context);
    // An expression that could not be evaluated does not show a break.
    if (condition.error && !context.wantsFindings) return condition;
    const holds = condition.passed;
    const since = holds ? ((context.memory.get('since') as number | undefined) ?? now) : undefined;
    context.memory.set('since', since);
    if (!holds && context.wantsFindings) return condition;
    const held = since === undefined ? 0 : now - since;
    return {
      passed: since !== undefined && held >= milliseconds(duration),
      expected: `true for ${duration} without a break`,
      observed: holds ? `true for ${Math.floor(held / 1_000)} s` : 'not true now',
      seen: condition.seen ?? { fallback: 'It is true now, and has to stay that way for longer.' },
      isUnderway: holds,
      ...(since !== undefined && { lasting: { since, dueAt: since + milliseconds(duration) } }),
    };
  },
};

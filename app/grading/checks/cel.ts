import type { CheckType } from './check.ts';
import { judgeCondition } from './condition.ts';

/** An expression over listed objects must be true. */
export const cel: CheckType<'cel'> = {
  kind: 'cel',
  run: (expression, context) => judgeCondition(expression, context),
};

import type { Check } from '../../contracts/lab/index.ts';

/** Whether a check reads `writes` in CEL, which only a simulated cluster records. */
export const readsWrites = ({ cel, requires }: Pick<Check, 'cel' | 'requires'>): boolean =>
  [cel, requires].some((expression = '') => /(?<![\w."'])writes(?![\w"'])/.test(expression));

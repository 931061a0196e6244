import type { Block, ChapterView } from '../contracts/lab/view.ts';

type Prediction = Extract<Block, { type: 'predict' }>;

/** Under this key, a chapter's saved predictions name the components that were switched on ahead of one of them. */
export const earlyKeyOf = ({ id }: Pick<Prediction, 'id'>): string => `${id}/early`;

export interface Verdict {
  readonly tone: 'right' | 'wrong' | 'open';
  readonly text: string;
}

/** Undefined: there is no guess, it is in the learner's own words, or its option has been reworded since. */
export function verdictOn(block: Prediction, predictions: ChapterView['predictions']): Verdict | undefined {
  const guess = predictions[block.id];
  const right = block.point ?? block.choice?.right;
  if (guess === undefined || right === undefined) return undefined;
  if (block.choice && !block.choice.options.includes(guess)) return undefined;
  if (guess === right) return { tone: 'right', text: 'Correct.' };
  const early = predictions[earlyKeyOf(block)];
  if (!early) return { tone: 'wrong', text: 'Not quite.' };
  const names = new Intl.ListFormat('en-GB').format(early.split(' '));
  const text = `That may have come true, because you switched on ${names} early. The result below is for the chapter’s order.`;
  return { tone: 'open', text };
}

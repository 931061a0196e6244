import { patternOf } from '../../shared/map/held-back/mask.ts';
import type { Picture } from './picture.ts';

/** Every picture counts something, so such a number tells only where it stands on the step's subject. */
const SMALL_NUMBER = /^\d{1,2}$/;

/** The picture's texts, drawn or spoken, that hold one of the answers. */
export function givenAway({ items, sentence = '' }: Picture, answers: readonly string[]): string[] {
  const found = answers.flatMap((answer) => {
    const telling = SMALL_NUMBER.test(answer) ? items.filter(({ emphasis }) => emphasis === 'subject') : items;
    const said = telling.flatMap(({ label = '', texts = [] }) => [label, texts.map(({ text }) => text).join(' ')]);
    const pattern = patternOf([answer]);
    return [...said, sentence].filter((text) => pattern && text.search(pattern) >= 0);
  });
  return [...new Set(found)];
}

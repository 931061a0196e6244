import { gistOf, type Finding } from '../why/finding.ts';
import { toldAsOne } from '../why/words.ts';

/** A finding's symptom and its root cause, with a failed program's last words. */
export const bothEnds = (finding: Finding | undefined): string | undefined => finding && toldAsOne(gistOf(finding));

/** `a, b and c`; a long list ends in `and 3 more`. */
export function listOf(items: readonly string[], conjunction = 'and'): string {
  const shown = items.length > 6 ? [...items.slice(0, 5), `${items.length - 5} more`] : items;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} ${conjunction} ${shown.at(-1)}`;
}

export const withArticle = (noun: string): string => `${/^[aeiou]/i.test(noun) ? 'an' : 'a'} ${noun}`;

export const pluralOf = (kind: string): string =>
  kind === 'Endpoints' ? kind : kind.replace(/(?<![aeiou])y$/, 'ie').replace(/s$/, 'se') + 's';

export const existingNames = (names: readonly string[]): string =>
  `${names.length === 1 ? 'The only one is' : 'The existing ones are'} ${listOf(names)}.`;

export const didYouMean = (similar: string | undefined): string => (similar ? ` Did you mean ${similar}?` : '');

/** `My_App` as an object's name: `my-app`. */
export const validName = (name: string): string =>
  name
    .toLowerCase()
    .replaceAll(/[^a-z\d]+/g, '-')
    .replaceAll(/^-|-$/g, '');

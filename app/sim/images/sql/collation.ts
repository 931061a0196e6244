// How each server's default collation compares texts. Equality is known for all texts, and order for Latin ones.
import { notSimulated } from './error.ts';
import type { Dialect } from './schema.ts';

/** `bytes` is what PostgreSQL does on Alpine, whose C library has no collations. `general` is MySQL's older one. */
export type Collation = 'en_US' | 'bytes' | 'unicode' | 'general';

const ASCII = /^[\t\n\r -~]*$/;
const DIGITS_AND_LETTERS = '0123456789abcdefghijklmnopqrstuvwxyz';
const UNICODE_ORDER = `\t\n\r _-,;:!?.'"()[]{}@*/\\&#%\`^+<=>|~$${DIGITS_AND_LETTERS}`;
const EN_US_SIGNS = '\t\n\r !"#%&\'()*+,-./:;<=>?@[\\]^_`{|}~';
const EXPANSIONS: Readonly<Record<string, string>> = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd' };

const withoutAccents = (text: string): string =>
  ASCII.test(text) ? text : text.normalize('NFD').replace(/(?<=[a-z])\p{M}+/giu, '');

export const folded = (text: string): string => withoutAccents(text).toLowerCase();

/** Texts are equal if their keys are. MySQL ignores case and accents, and MariaDB also spaces at the end. */
export function textKey(text: string, dialect: Dialect): string {
  if (dialect === 'postgres') return text;
  if (dialect === 'mariadb') return folded(withoutPadding(text));
  return folded(text).replace(/[ßæœøłđ]/g, (letter) => EXPANSIONS[letter]!);
}

export function withoutPadding(text: string): string {
  let end = text.length;
  while (text[end - 1] === ' ') end--;
  return text.slice(0, end);
}

export const byCode = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

const unknownOrder = (): never => notSimulated('the order of texts with these characters');

/** The first characters that differ decide. */
function byAlphabet(a: string, b: string, alphabet: string): number {
  if (a === b) return 0;
  let at = 0;
  while (a[at] === b[at]) at++;
  const rank = (character: string | undefined): number => {
    if (character === undefined) return -1;
    return alphabet.includes(character) ? alphabet.indexOf(character) : unknownOrder();
  };
  return rank(a[at]) - rank(b[at]);
}

/** glibc compares letters and digits first, then their accents, then their case, and only then the signs between them. */
function inEnglish(a: string, b: string): number {
  const [left = '', right = ''] = [a, b].map((text) => text.replace(/[\t\n\r !-#%-/:-@[-`{-~]/g, ''));
  const byLetters = byAlphabet(folded(left), folded(right), `$${DIGITS_AND_LETTERS}`);
  if (byLetters !== 0) return byLetters;
  if (left.toLowerCase() !== right.toLowerCase()) {
    if (ASCII.test(left) === ASCII.test(right)) unknownOrder();
    return ASCII.test(left) ? -1 : 1;
  }
  // Lower case comes first.
  if (left !== right) return byCode(right, left);
  return byAlphabet(folded(a), folded(b), `${EN_US_SIGNS}$${DIGITS_AND_LETTERS}`);
}

export function compareTexts(a: string, b: string, dialect: Dialect, collation: Collation): number {
  if (a === b) return 0;
  if (collation === 'bytes') return Buffer.compare(Buffer.from(a), Buffer.from(b));
  if (collation === 'en_US') return inEnglish(a, b);
  const keys = [textKey(a, dialect), textKey(b, dialect)];
  const padsSpaces = dialect === 'mariadb' || collation === 'general';
  const length = padsSpaces ? Math.max(...keys.map((key) => key.length)) : 0;
  const [left = '', right = ''] = keys.map((key) => key.padEnd(length));
  if (collation === 'unicode') return byAlphabet(left, right, UNICODE_ORDER);
  if (left !== right && !ASCII.test(left + right)) unknownOrder();
  return byCode(left.toUpperCase(), right.toUpperCase());
}

import type { HeldBack } from '../../../contracts/lab/view.ts';

const BLANK = '?';
/** A name, an address or a version goes on across a dash or a dot. */
const WORD_START = String.raw`(?<![\w-]|\w\.)`;
const WORD_END = String.raw`(?![\w-]|\.\w)`;

/** Finds each of the phrases where it stands as a whole, in any case. */
export function patternOf(phrases: readonly string[]): RegExp | undefined {
  const longestFirst = phrases.filter((phrase) => phrase.trim() !== '').sort((a, b) => b.length - a.length);
  const literals = longestFirst.map((phrase) => phrase.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`));
  return literals.length > 0 ? new RegExp(`${WORD_START}(?:${literals.join('|')})${WORD_END}`, 'gi') : undefined;
}

/** Puts a question mark in place of the answer: "StorageClass ? does not exist". */
export function maskOf(heldBack: HeldBack | undefined): (text: string) => string {
  const words = heldBack?.words ?? [];
  // Of "door" and "door not found", only the name is the secret. The rest is the symptom.
  const holdsAnother = (word: string): boolean =>
    patternOf(words.filter((other) => other.length < word.length))?.test(word) ?? false;
  const pattern = patternOf(words.filter((word) => !holdsAnother(word)));
  return (text) => (pattern ? text.replaceAll(pattern, BLANK) : text);
}

/** "has 3" becomes "has ?". A count in words, as in "matches no Pod", goes as a whole. */
export const withoutCount = (text: string): string => (/\d/.test(text) ? text.replaceAll(/\d+/g, BLANK) : BLANK);

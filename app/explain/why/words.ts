import { diffChars } from 'diff';
import { shortenMessage } from '../../base/text/shorten.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';

/** `Pod web` */
export const named = ({ kind, metadata }: KubeObject): string => `${kind} ${metadata.name}`;

export { counted } from '../../shared/counted.ts';

export function listed(items: readonly (string | number)[], limit = 5): string {
  const unique = [...new Set(items)];
  const more = unique.length > limit ? ` and ${unique.length - limit} more` : '';
  return `${unique.slice(0, limit).join(', ') || 'none'}${more}`;
}

/** Whether one name could be a typing mistake for the other. */
export function isSimilar(one: string, other: string): boolean {
  const maxEditLength = Math.min(3, Math.ceil(Math.max(one.length, other.length) / 3));
  return diffChars(one, other, { maxEditLength, ignoreCase: true }) !== undefined;
}

/** A sentence that ends in a quoted log line gets a full stop before the next. */
export const joined = (sentences: readonly string[]): string =>
  [...new Set(sentences)].reduce(
    (text, next) => `${/[.!?]$/.test(text) ? text : text.replace(/[,;:]?$/, '.')} ${next}`,
  );

const MAX_TEXT_LENGTH = 500;

/** The summaries of these findings as one text. */
export const toldAsOne = (findings: readonly { summary: string }[]): string =>
  joined(findings.map(({ summary }) => plainText(summary)));

/** Logs and events can hold escape sequences, and this text is printed in a terminal. */
export function plainText(text: string): string {
  return shortenMessage(text, MAX_TEXT_LENGTH)
    .replace(/\p{Cc}(\[[\d;]*m)?/gu, ' ')
    .trim();
}

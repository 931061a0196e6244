// Kubernetes reads YAML with go-yaml, which accepts some spellings that the standard and our library do not.
import { tokensOf, type Token } from './tokens.ts';

/** Each repair copies the text, so this bounds the work. A manifest has a handful of wrapped values. */
const MAX_WRAPPED_VALUES = 200;
const CLOSED_QUOTES = /^(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')$/s;

/** The same YAML as the standard spells it, line for line. */
export function inStandardSpelling(text: string): string {
  const indented = withWrappedLinesIndented(text);
  return Array.from(tokensOf(indented), (token) => respelled(token, indented)).join('');
}

function respelled({ type, source, offset, depth }: Token, text: string): string {
  // `[a]# comment`
  if (type === 'comment' && /\S/.test(text[offset - 1] ?? '')) return ` ${source}`;
  // `"it\'s"`
  if (type === 'double-quoted-scalar') return source.replaceAll(/\\./gs, (escape) => (escape === "\\'" ? "'" : escape));
  // `[cat, -]`
  if (type === 'seq-item-ind' && depth > 0 && /[,\]}]/.test(text[offset + 1] ?? '')) return '"-"';
  return source;
}

/** Inside brackets or quotes, go-yaml lets a line start in any column. */
function withWrappedLinesIndented(text: string): string {
  let done = '';
  let rest = text;
  for (let repairs = 0; repairs < MAX_WRAPPED_VALUES; repairs++) {
    const start = startOfInterruptedValue(rest);
    // At the top level, the library asks for no indentation either.
    const value = start === undefined ? undefined : firstValue(rest.slice(start));
    if (start === undefined || value === undefined) break;
    const lineStart = rest.lastIndexOf('\n', start) + 1;
    const indented = value.replaceAll('\n', `\n${' '.repeat(start - lineStart + 1)}`);
    done += rest.slice(0, lineStart);
    rest = rest.slice(lineStart, start) + indented + rest.slice(start + value.length);
  }
  return done + rest;
}

const isUnclosed = ({ type, source }: Token): boolean =>
  !!type?.endsWith('quoted-scalar') && !CLOSED_QUOTES.test(source);

/** Where the first value in brackets or quotes starts that the library gives up before its end. */
function startOfInterruptedValue(text: string): number | undefined {
  let start = 0;
  let isInBrackets = false;
  for (const token of tokensOf(text)) {
    if (!isInBrackets) start = token.offset;
    if (token.type === 'flow-error-end' || isUnclosed(token)) return start;
    isInBrackets = token.depth > 0;
  }
  return undefined;
}

/** The value in brackets or quotes with which a text starts, if it is closed. */
function firstValue(text: string): string | undefined {
  for (const token of tokensOf(text)) {
    if (token.type === 'flow-error-end' || isUnclosed(token)) return undefined;
    if (token.depth === 0) return text.slice(0, token.offset + token.source.length);
  }
  return undefined;
}

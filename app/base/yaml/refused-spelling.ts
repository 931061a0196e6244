// Kubernetes reads YAML with go-yaml, which refuses some spellings that the standard and our library accept.
import { tokensOf, type Token } from './tokens.ts';

export interface RefusedSpelling {
  readonly offset: number;
  readonly reason: string;
}

const CONTROL_CHARACTER = /(?![\t\n\r\x85])\p{Cc}/u;
const TAB = 'YAML does not allow a tab here, even if nothing or only a comment follows it';

/** The first of them in a text. */
export function refusedSpelling(text: string): RefusedSpelling | undefined {
  const control = text.search(CONTROL_CHARACTER);
  if (control >= 0) return { offset: control, reason: 'control characters are not allowed' };
  let previous: Token | undefined;
  for (const token of tokensOf(text)) {
    const reason = isRefusedTab(token, previous, text) ? TAB : reasonAgainst(token);
    if (reason) return { offset: token.offset, reason };
    const isBlank = token.type === 'space' || token.type === 'newline' || token.source === '';
    if (!isBlank) previous = token;
  }
  return undefined;
}

function reasonAgainst({ type, source, depth }: Token): string | undefined {
  if (type === 'directive-line') return 'kubectl does not read a line that starts with %';
  if (type === 'anchor' && !/^&[\w-]+$/.test(source)) return "an anchor's name can have only letters, digits, - and _";
  if (type === 'text' && depth > 0 && /^:|\?/.test(source))
    return 'inside brackets, a value needs quotes if it has a question mark or starts with a colon';
  if (type !== 'double-quoted-scalar') return undefined;
  // JSON has both: an escaped slash, and half of a surrogate pair.
  const escape = source.match(/\\(?:u[dD][89a-fA-F]\w\w|.)/gs)?.find((one) => one === '\\/' || one.length > 2);
  return escape && `kubectl does not know the escape ${escape} in YAML`;
}

const lineUpTo = (text: string, offset: number): string =>
  text.slice(0, offset).slice(text.lastIndexOf('\n', offset) + 1);

/** Outside brackets, a tab can stand neither after a list's dash nor before the text of a line. */
function isRefusedTab({ type, source, offset, depth }: Token, previous: Token | undefined, text: string): boolean {
  if (type !== 'space' || depth > 0 || !source.includes('\t')) return false;
  const before = lineUpTo(text, offset);
  if (before.trim() !== '') return previous?.type === 'seq-item-ind';
  if (previous?.type !== 'text') return true;
  // An unquoted value may continue on a line that is indented more than its key.
  const keyColumn = Math.max(0, lineUpTo(text, previous.offset).search(/\S/));
  return before.length + source.indexOf('\t') <= keyColumn;
}

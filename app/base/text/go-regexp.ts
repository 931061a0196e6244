import { RE2JS, RE2JSSyntaxException } from 're2js';

const MOST_KEPT = 1_000;
const known = new Map<string, RE2JS | string>();

/** A pattern in the syntax of Go's regexp, which reads a text once whatever the pattern is; or Go's words about what is wrong with it. */
export function goRegexp(pattern: string): RE2JS | string {
  const before = known.get(pattern);
  if (before !== undefined) return before;
  if (known.size >= MOST_KEPT) known.clear();
  const made = compile(pattern);
  known.set(pattern, made);
  return made;
}

/** Whether the pattern matches the whole text. An invalid pattern matches nothing. */
export function matchesWhole(pattern: string, text: string): boolean {
  const compiled = goRegexp(pattern);
  return typeof compiled !== 'string' && compiled.matches(text);
}

function compile(pattern: string): RE2JS | string {
  try {
    return RE2JS.compile(pattern);
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error;
    return error.message;
  }
}

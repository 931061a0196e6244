import { BoundedRegExp } from '../../userland/patterns/bounded-regexp.ts';

const literal = (character: string): string => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`;

/** An escaped character, a class, which the end of the pattern also closes, or any other character. */
const PART = /\\(.)|\[(\^?)((?:\\.|[^\]]-.|[^\]])*)\]?|./gs;

function members(text: string): string {
  return text.replace(/\\(.)|(.)-(.)|./gs, (whole, escaped?: string, from?: string, to?: string) =>
    from === undefined ? literal(escaped ?? whole) : [from, to!].sort().map(literal).join('-'),
  );
}

/** `h?llo*` and `[ab]` as an expression. models util.c: stringmatchlen */
export function pattern(glob: string): RegExp {
  const source = glob.replace(PART, (whole, escaped?: string, not?: string, inside?: string) => {
    if (inside !== undefined) return `[${not}${members(inside)}]`;
    return whole === '*' ? '[\\s\\S]*' : whole === '?' ? '[\\s\\S]' : literal(escaped ?? whole);
  });
  // Only a single star matches the empty key.
  return new BoundedRegExp(glob.length > 1 ? `^(?=[\\s\\S])${source}$` : `^${source}$`);
}

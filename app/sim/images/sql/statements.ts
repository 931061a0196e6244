import type { Dialect } from './schema.ts';

interface Patterns {
  readonly quoted: RegExp;
  readonly pieces: RegExp;
}

/** A quote that is still open runs to the end of the text. */
const patternsOf = (quoted: RegExp, comment: RegExp, unclosed: RegExp): Patterns => ({
  quoted,
  pieces: new RegExp(`${quoted.source}|${comment.source}|${unclosed.source}|;`, 'g'),
});

const POSTGRES = patternsOf(
  /\b[eE]'(?:\\[^]|[^'\\])*'|'[^']*'|"[^"]*"|\$(\w*)\$[^]*?\$\1\$/g,
  /--[^\n]*|\/\*[^]*?\*\//,
  /(?:'|\$[A-Za-z_]*\$)[^]*/,
);
const MYSQL = patternsOf(
  /'(?:\\[^]|[^'\\])*'|"(?:\\[^]|[^"\\])*"|`[^`]*`/g,
  /(?:--(?!\S)|#)[^\n]*|\/\*[^]*?\*\//,
  /['"][^]*/,
);

const patternsFor = (dialect: Dialect): Patterns => (dialect === 'postgres' ? POSTGRES : MYSQL);

/** Comments become spaces, so positions stay. */
export function withoutComments(sql: string, dialect: Dialect): string {
  return sql.replace(patternsFor(dialect).pieces, (piece) =>
    /^(--|\/\*|#)/.test(piece) ? piece.replace(/[^\n]/g, ' ') : piece,
  );
}

export function withoutQuoted(sql: string, dialect: Dialect): string {
  return sql.replace(patternsFor(dialect).quoted, ' ? ');
}

/** Splits at the semicolons outside of quotes and comments; the last one without may go on. */
export function statementsOf(text: string, dialect: Dialect): { whole: string[]; rest: string } {
  const whole: string[] = [];
  let start = 0;
  for (const { 0: piece, index } of text.matchAll(patternsFor(dialect).pieces)) {
    if (piece !== ';') continue;
    whole.push(text.slice(start, index).trim());
    start = index + 1;
  }
  return { whole: whole.filter((part) => part !== ''), rest: text.slice(start) };
}

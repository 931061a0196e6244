import { SqlError } from './error.ts';
import type { Dialect } from './schema.ts';

/** `word` keeps its case; names in quotes are `name`, whatever stands in them. */
export interface Token {
  readonly type: 'word' | 'name' | 'text' | 'number' | 'sign' | 'end';
  readonly text: string;
  readonly at: number;
}

const TOKEN =
  /\s+|--[^\n]*|\/\*[\s\S]*?\*\/|'((?:''|\\'|[^'])*)'|`([^`]*)`|"((?:""|[^"])*)"|((?:\d+(?:\.\d+)?|\.\d+)(?:[eE][-+]?\d{1,3}\b)?)|(@{0,2}[A-Za-z_]\w*)|(<=|>=|<>|!=|\|\||::|[-+*/%(),.;=<>~])/gy;

/** @param quotesText "…" is text, as MySQL reads it, not a name */
export function tokensOf(sql: string, quotesText: boolean): Token[] {
  const tokens: Token[] = [];
  TOKEN.lastIndex = 0;
  while (TOKEN.lastIndex < sql.length) {
    const at = TOKEN.lastIndex;
    const match = TOKEN.exec(sql);
    if (!match) throw new SqlError('syntax', sql.slice(at));
    const [, text, ticked, quoted, number, word, sign] = match;
    if (text !== undefined) tokens.push({ type: 'text', text: text.replace(/''|\\'/g, "'"), at });
    else if (ticked !== undefined) tokens.push({ type: 'name', text: ticked, at });
    else if (quoted !== undefined)
      tokens.push({ type: quotesText ? 'text' : 'name', text: quoted.replace(/""/g, '"'), at });
    else if (number !== undefined) tokens.push({ type: 'number', text: number, at });
    else if (word !== undefined) tokens.push({ type: 'word', text: word, at });
    else if (sign !== undefined) tokens.push({ type: 'sign', text: sign, at });
  }
  return [...tokens, { type: 'end', text: '', at: sql.length }];
}

/** A statement's tokens, with a place in them. */
export class Reader {
  readonly dialect: Dialect;
  readonly #sql: string;
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(sql: string, dialect: Dialect) {
    this.dialect = dialect;
    this.#sql = sql;
    this.#tokens = tokensOf(sql, dialect !== 'postgres');
  }

  get next(): Token {
    return this.#tokens[this.#at]!;
  }

  /** The text from a token on, as it was written. */
  textSince({ at }: Token): string {
    return this.#sql.slice(at, this.next.at).trim();
  }

  take(): Token {
    if (this.next.type === 'end') this.fail();
    return this.#tokens[this.#at++]!;
  }

  isNext(...expected: readonly string[]): boolean {
    return expected.every((text, index) => {
      const token = this.#tokens[this.#at + index];
      return (
        token !== undefined && (token.type === 'word' || token.type === 'sign') && token.text.toLowerCase() === text
      );
    });
  }

  /** Takes these words or signs if they come next, all of them. */
  has(...expected: readonly string[]): boolean {
    const fits = this.isNext(...expected);
    if (fits) this.#at += expected.length;
    return fits;
  }

  expect(...expected: readonly string[]): void {
    if (!this.has(...expected)) this.fail();
  }

  expectEnd(): void {
    if (this.next.type !== 'end') this.fail();
  }

  name(): string {
    const token = this.take();
    if (token.type !== 'name' && token.type !== 'word') this.fail(token);
    return token.type === 'name' ? token.text : token.text.toLowerCase();
  }

  /** Up to the closing parenthesis. */
  names(): string[] {
    const names = [this.name()];
    while (this.has(',')) names.push(this.name());
    this.expect(')');
    return names;
  }

  /** Takes a pair of parentheses. @returns what is written between them */
  enclosedText(): string {
    this.expect('(');
    const start = this.next;
    for (let depth = 0; depth > 0 || !this.isNext(')'); this.take())
      depth += Number(this.isNext('(')) - Number(this.isNext(')'));
    const text = this.textSince(start);
    this.take();
    return text;
  }

  /** Takes all that is left. */
  rest(): string {
    const start = this.next;
    this.#at = this.#tokens.length - 1;
    return this.textSince(start);
  }

  fail(token = this.next): never {
    throw new SqlError('syntax', this.#sql.slice(token.at));
  }
}

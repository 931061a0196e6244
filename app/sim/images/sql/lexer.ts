import { SqlError } from './error.ts';
import { isReserved } from './reserved-words.ts';
import type { Dialect } from './schema.ts';

/** `word` keeps its case; names in quotes are `name`, whatever stands in them. */
export interface Token {
  readonly type: 'word' | 'name' | 'text' | 'number' | 'sign' | 'end';
  readonly text: string;
  readonly at: number;
}

/** A number that runs into a word, such as 0x1F, is no token. */
const PLAIN =
  /(?<number>(?:\d+(?:\.\d+)?|\.\d+)(?:[eE][-+]?\d{1,3})?(?![\w.]))|(?<word>@{0,2}[A-Za-z_]\w*)|(?<sign><=|>=|<>|!=|\|\||::|[-+*/%(),.;=<>~])/;
/** Only in MySQL does a backslash escape, and "…" hold a text. */
const POSTGRES_TOKEN = new RegExp(
  `${/\s+|--[^\n]*|\/\*[^]*?\*\/|(?<text>'(?:''|[^'])*')|(?<name>"(?:""|[^"])+")/.source}|${PLAIN.source}`,
  'y',
);
const MYSQL_TOKEN = new RegExp(
  `${/\s+|(?:--(?!\S)|#)[^\n]*|\/\*[^]*?\*\/|(?<text>'(?:''|\\[^]|[^'\\])*'|"(?:""|\\[^]|[^"\\])*")|(?<name>`(?:``|[^`])+`)/.source}|${PLAIN.source}`,
  'y',
);
const TYPES = ['text', 'name', 'number', 'word', 'sign'] as const;
/** `\%` and `\_` keep their backslash, for LIKE. */
const ESCAPES: Readonly<Record<string, string>> = {
  0: '\0',
  b: '\b',
  n: '\n',
  r: '\r',
  t: '\t',
  Z: '\x1a',
  '%': '\\%',
  _: '\\_',
};

function unquoted(written: string, hasEscapes: boolean): string {
  const quote = written[0]!;
  return written.slice(1, -1).replace(hasEscapes ? /\\[^]|''|""/g : /''|""|``/g, (pair) => {
    if (pair.startsWith('\\')) return ESCAPES[pair[1]!] ?? pair[1]!;
    return pair.startsWith(quote) ? quote : pair;
  });
}

function tokensOf(sql: string, isPostgres: boolean): { tokens: Token[]; hasConditionalComment: boolean } {
  const pattern = isPostgres ? POSTGRES_TOKEN : MYSQL_TOKEN;
  const tokens: Token[] = [];
  let hasConditionalComment = false;
  pattern.lastIndex = 0;
  while (pattern.lastIndex < sql.length) {
    const at = pattern.lastIndex;
    const match = pattern.exec(sql);
    if (!match) throw new SqlError('syntax', sql.slice(at));
    const type = TYPES.find((name) => match.groups![name] !== undefined);
    const isQuoted = type === 'text' || type === 'name';
    if (type) tokens.push({ type, at, text: isQuoted ? unquoted(match[0], !isPostgres && type === 'text') : match[0] });
    else hasConditionalComment ||= !isPostgres && match[0].startsWith('/*!');
  }
  return { tokens: [...tokens, { type: 'end', text: '', at: sql.length }], hasConditionalComment };
}

/** A statement's tokens, with a place in them. */
export class Reader {
  readonly dialect: Dialect;
  /** MySQL runs what stands in a comment that begins with `!`. */
  readonly hasConditionalComment: boolean;
  readonly #isStored: boolean;
  readonly #sql: string;
  readonly #tokens: readonly Token[];
  #at = 0;

  /** @param options `isStored`: an earlier release may have let the text use reserved words as names */
  constructor(sql: string, dialect: Dialect, { isStored = false } = {}) {
    this.dialect = dialect;
    this.#sql = sql;
    this.#isStored = isStored;
    ({ tokens: this.#tokens, hasConditionalComment: this.hasConditionalComment } = tokensOf(
      sql,
      dialect === 'postgres',
    ));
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

  get isNameNext(): boolean {
    const { type, text } = this.next;
    if (type !== 'word') return type === 'name';
    return !text.startsWith('@') && (this.#isStored || !isReserved(text, this.dialect));
  }

  name(): string {
    return this.isNameNext ? this.anyName() : this.fail();
  }

  /** Where a reserved word is a name too. */
  anyName(): string {
    const token = this.take();
    if (token.type !== 'name' && token.type !== 'word') this.fail(token);
    return token.type === 'name' || this.dialect !== 'postgres' ? token.text : token.text.toLowerCase();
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

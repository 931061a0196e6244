// Random values and expressions. Most have fitting types, and a few do not. For tests.
import type { Random } from '../../../../base/clock/index.ts';

export type Kind = 'integer' | 'decimal' | 'float' | 'text' | 'boolean' | 'time' | 'uuid' | 'json';

export interface Field {
  readonly name: string;
  readonly kind: Kind;
}

const split = (text: string): string[] => text.split(' | ');

const COMMON: Readonly<Record<Kind, readonly string[]>> = {
  integer: split('0 | 1 | 2 | 3 | 4 | 5 | 7 | 10 | -1 | -7 | 25 | 100'),
  decimal: split('0.1 | 1.5 | 2.50 | -0.5 | 9.99 | 10.005 | 0.0 | 3 | 12.345 | -2.5'),
  float: split('0.1 | 0.5 | 1.5 | 2.5 | -3.25 | 100 | 3.14159265 | 7'),
  text: split(
    "'a' | 'A' | 'b' | 'Bob' | 'bob' | 'alice' | 'Zoe' | '' | 'a ' | ' a' | 'a b' | 'ab' | '10' | '9' | 'x_y'",
  ),
  boolean: split('true | false | TRUE'),
  time: split("'2024-01-01' | '2024-02-29' | '2023-12-31 23:59:59' | '2024-01-01 00:00:00' | '2024-1-5 9:30'"),
  uuid: split("'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11' | 'B0EEBC999C0B4EF8BB6D6BB9BD380A11'"),
  json: split(`'{"b": 1, "aa":[1.50, null]}' | '[]' | '1e2' | '"\\u00e9"' | '{"a":1,"a":2}'`),
};

const RARE: Readonly<Record<Kind, readonly string[]>> = {
  integer: split(
    "127 | 255 | 32767 | -32768 | 2147483647 | -2147483648 | 2147483648 | 9007199254740993 | 9223372036854775807 | -9223372036854775808 | 18446744073709551615 | 007 | '3' | ' 4 ' | '1.5' | '12abc' | '99999999999'",
  ),
  decimal: split(
    "99999999999999999999.5 | 0.000001 | .5 | 1e3 | 1.5e-3 | '2.50' | 999.995 | 9007199254740993.0 | 'NaN'",
  ),
  float: split("1e20 | 1e-7 | 123456789 | 1234567.5 | 1e15 | 1e300 | '0.1' | 16777217 | 0.00001"),
  text: split(
    "'é' | 'e' | 'Émile' | 'straße' | 'it''s' | 'a\\\\b' | 'a\\tb' | '50%' | 'a-c' | '_b' | '007' | '1.0' | 'NULL' | 'f' | '日本' | 'a;b' | 'a longer text' | \"b\"",
  ),
  boolean: split("'t' | 'yes' | 'of' | 'maybe' | 1 | 0"),
  time: split(
    "'2024-02-30' | '2024-06-01T12:00:00.5' | '2024-06-01 12:00:00.123456' | '2024-06-01 01:00:00+02:00' | '2024-06-01T01:00:00Z' | '1960-01-01' | '2040-01-01' | '10:30' | 'soon' | '2024/03/04' | '2024-13-01' | 20240101",
  ),
  uuid: split("'7' | ''"),
  json: split("'{' | 'a'"),
};

const KINDS: readonly Kind[] = ['integer', 'integer', 'integer', 'decimal', 'float', 'text', 'text', 'boolean', 'time'];
const PATTERNS = split("'a%' | '%b' | '_' | '%' | 'A%' | '%\\_%' | 'b_b' | '' | '%\\%' | '1%' | 'a' | '%e%'");
const POSTGRES_CASTS: Readonly<Record<Kind, readonly string[]>> = {
  integer: split('int | bigint | smallint'),
  decimal: split('numeric | numeric(5,2) | decimal(4)'),
  float: split('real | float8 | double precision'),
  text: split('text | varchar(2) | char(3)'),
  boolean: ['boolean'],
  time: split('date | timestamp | timestamptz | time'),
  uuid: ['uuid'],
  json: ['json', 'jsonb'],
};

export class Dice {
  readonly isPostgres: boolean;
  readonly #random: Random;

  constructor(random: Random, isPostgres: boolean) {
    this.#random = random;
    this.isPostgres = isPostgres;
  }

  chance(share: number): boolean {
    return this.#random.next() < share;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[Math.floor(this.#random.next() * choices.length)]!;
  }

  /** Picks one of `a | b | c`. */
  word(choices: string): string {
    return this.pick(split(choices));
  }

  maybe(share: number, text: () => string): string {
    return this.chance(share) ? text() : '';
  }

  several<T>(most: number, make: (index: number) => T): T[] {
    return Array.from({ length: 1 + Math.floor(this.#random.next() * most) }, (_, index) => make(index));
  }

  kind(): Kind {
    return this.pick(KINDS);
  }

  /** @param oddity how often it is an edge case or of another kind */
  literal(kind: Kind, oddity = 0.15): string {
    if (this.chance(0.1)) return this.word('null | NULL');
    if (this.chance(oddity / 6)) return this.pick(COMMON[this.kind()]);
    return this.pick((this.chance(oddity) ? RARE : COMMON)[kind]);
  }

  expression(wanted: Kind, fields: readonly Field[], depth: number): string {
    const kind = this.chance(0.03) ? this.kind() : wanted;
    if (depth <= 0 || this.chance(0.25)) return this.#leaf(kind, fields);
    const inner = (of: Kind): string => this.expression(of, fields, depth - 1);
    const operand = (of: Kind): string => {
      const text = inner(of);
      return text.includes(' ') && this.chance(0.85) ? `(${text})` : text;
    };
    if (this.chance(0.08))
      return `${this.isPostgres ? 'coalesce' : this.word('coalesce | ifnull')}(${inner(kind)}, ${inner(kind)})`;
    if (this.isPostgres && this.chance(0.08))
      return `${operand(this.chance(0.5) ? kind : this.kind())}::${this.pick(POSTGRES_CASTS[kind])}`;
    if (kind === 'boolean') return this.#condition(operand);
    if (kind === 'text') return this.#text(inner, operand);
    const isNumber = kind === 'integer' || kind === 'decimal' || kind === 'float';
    return isNumber ? this.#number(kind, inner, operand) : this.#leaf(kind, fields);
  }

  #leaf(kind: Kind, fields: readonly Field[]): string {
    if (this.chance(0.004)) return this.word('nope | nope.id | a.nope');
    const fitting = fields.filter((field) => field.kind === kind);
    if (fitting.length === 0 || this.chance(0.3)) return this.literal(kind);
    const { name } = this.pick(fitting);
    return this.chance(0.05) ? name.replace(/\w+$/, (column) => column.toUpperCase()) : name;
  }

  #number(kind: Kind, inner: (kind: Kind) => string, operand: (kind: Kind) => string): string {
    const other = this.pick<Kind>([kind, 'integer']);
    const arithmetic = (): string => `${operand(kind)} ${this.word('+ | - | * | / | %')} ${operand(other)}`;
    return this.pick([
      arithmetic,
      arithmetic,
      arithmetic,
      () => `${operand(other)} ${this.word('+ | - | * | /')} ${operand(kind)}`,
      () => `- ${operand(kind)}`,
      () => `abs(${inner(kind)})`,
      () => `round(${inner(kind)}${this.word(' | , 0 | , 1 | , 2 | , 4 | , -1')})`,
      () => `${this.word('length | char_length | LENGTH')}(${inner('text')})`,
    ])();
  }

  #text(inner: (kind: Kind) => string, operand: (kind: Kind) => string): string {
    if (this.chance(0.5)) return `${this.word('upper | lower | trim | UPPER')}(${inner('text')})`;
    if (this.chance(this.isPostgres ? 0.5 : 0.03)) return `${operand('text')} || ${operand(this.kind())}`;
    return `concat(${this.several(3, () => inner(this.kind())).join(', ')})`;
  }

  #condition(operand: (kind: Kind) => string): string {
    const kind = this.chance(0.03) ? this.pick<Kind>(['uuid', 'json']) : this.kind();
    const not = this.maybe(0.3, () => 'not ');
    const comparison = (): string =>
      `${operand(kind)} ${this.word('= | = | <> | != | < | <= | > | >=')} ${operand(kind)}`;
    return this.pick([
      comparison,
      comparison,
      comparison,
      () => `${operand('integer')} ${this.word('= | <')} ${operand(this.pick<Kind>(['decimal', 'float']))}`,
      () => `${not}${operand('boolean')} ${this.word('and | or | AND')} ${operand('boolean')}`,
      () => `${operand(kind)} is ${not}null`,
      () => `${operand(kind)} ${not}in (${this.several(3, () => this.literal(kind)).join(', ')})`,
      () => `${operand(kind)} ${not}between ${operand(kind)} and ${operand(kind)}`,
      () => `${operand('text')} ${not}${this.isPostgres ? this.word('like | ilike') : 'like'} ${this.pick(PATTERNS)}`,
    ])();
  }
}

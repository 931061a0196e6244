import { BoundedRegExp } from '../../userland/patterns/bounded-regexp.ts';
import { rounded } from './decimal.ts';
import { SqlError } from './error.ts';
import type { Reader } from './lexer.ts';
import type { Dialect, Value } from './schema.ts';
import { readTypeText, typeOf, type SqlType } from './types.ts';
import { asNumber, calculate, compare, isTrue, NO_CELL, truth, type Sign } from './values.ts';

/** What an expression is worked out against. */
export interface Scope {
  /** A column of the row at hand; undefined: there is none of that name. */
  column(name: string, table: string | undefined): { value: Value; type?: SqlType | undefined } | undefined;
  /** What the server knows: `version()`, `now()`, `@@hostname`; undefined: no such function. */
  known(name: string): Value | undefined;
  /** The rows of the group, where something is counted over several. */
  readonly group?: readonly Scope[];
}

export type Expression = ((scope: Scope) => Value) & {
  readonly isAggregate?: boolean;
  /** Known for a column, a cast and what is computed from them. */
  readonly type?: (scope: Scope) => SqlType | undefined;
  readonly literal?: string;
  readonly column?: string;
  /** It is true only for rows with this value, which an index can find. */
  readonly requires?: { readonly column: string; readonly value: string } | undefined;
};

type Operator = (left: Expression, right: Expression, dialect: Dialect) => Expression;

const marked = (run: (scope: Scope) => Value, ...parts: readonly Expression[]): Expression =>
  Object.assign((scope: Scope) => run(scope), { isAggregate: parts.some(({ isAggregate }) => isAggregate) });

/** A literal is read as the type of the other side, so `'yes'` equals true. Undefined: one side is null. */
function order(left: Expression, right: Expression, scope: Scope, dialect: Dialect): number | undefined {
  const type = left.type?.(scope) ?? right.type?.(scope);
  const hasSpellings = type?.family === 'boolean' || type?.family === 'uuid' || type?.family === 'time';
  const [a = null, b = null] = [left, right].map((side) =>
    hasSpellings && side.literal !== undefined ? type.accept(side.literal, NO_CELL) : side(scope),
  );
  return a === null || b === null ? undefined : compare(a, b, dialect, type?.family);
}

const compared =
  (test: (order: number) => boolean): Operator =>
  (left, right, dialect) =>
    marked(
      (scope) => {
        const found = order(left, right, scope, dialect);
        return truth(found === undefined ? undefined : test(found), dialect);
      },
      left,
      right,
    );

const equals: Operator = (left, right, dialect) => {
  const [column, value] = [left.column, right.literal];
  const requires = column === undefined || value === undefined ? undefined : { column, value };
  return Object.assign(compared((found) => found === 0)(left, right, dialect), { requires });
};

/** One side with the `decisive` value settles it. Otherwise null stays unknown. */
function logical(decisive: boolean, parts: readonly Expression[], dialect: Dialect): Expression {
  const result = (scope: Scope): Value => {
    const values = parts.map((part) => part(scope));
    if (values.some((value) => value !== null && isTrue(value) === decisive)) return truth(decisive, dialect);
    return truth(values.includes(null) ? undefined : !decisive, dialect);
  };
  return Object.assign(result, { isAggregate: parts.some(({ isAggregate }) => isAggregate) });
}

const negated = (inner: Expression, dialect: Dialect): Expression =>
  marked((scope) => {
    const value = inner(scope);
    return truth(value === null ? undefined : !isTrue(value), dialect);
  }, inner);

const strict = (left: Expression, right: Expression, run: (a: string, b: string, scope: Scope) => Value): Expression =>
  marked(
    (scope) => {
      const [a, b] = [left(scope), right(scope)];
      return a === null || b === null ? null : run(a, b, scope);
    },
    left,
    right,
  );

const counted =
  (sign: Sign): Operator =>
  (left, right, dialect) => {
    const type = (scope: Scope): SqlType | undefined => {
      const types = [left.type?.(scope), right.type?.(scope)];
      return types.find((one) => one?.family === 'float') ?? types.find((one) => one?.family === 'decimal');
    };
    const result = strict(left, right, (a, b, scope) => {
      const isTime = left.type?.(scope)?.family === 'time';
      if (isTime) throw new SqlError('syntax', sign);
      return calculate(sign, a, b, dialect, type(scope)?.family);
    });
    return Object.assign(result, { type });
  };

const atMost = compared((found) => found <= 0);

/** Loosest first. */
const OPERATORS: readonly Readonly<Record<string, Operator>>[] = [
  { or: (left, right, dialect) => logical(true, [left, right], dialect) },
  {
    and: (left, right, dialect) =>
      Object.assign(logical(false, [left, right], dialect), { requires: left.requires ?? right.requires }),
  },
  {
    '=': equals,
    '<>': compared((found) => found !== 0),
    '!=': compared((found) => found !== 0),
    '<=': atMost,
    '>=': compared((found) => found >= 0),
    '<': compared((found) => found < 0),
    '>': compared((found) => found > 0),
  },
  { '||': (left, right) => strict(left, right, (a, b) => a + b), '+': counted('+'), '-': counted('-') },
  { '*': counted('*'), '/': counted('/'), '%': counted('%') },
];
const COMPARISONS = 2;

/** models the part of the grammar that people type by hand */
export function readExpression(reader: Reader, level = 0): Expression {
  if (level === OPERATORS.length) return cast(reader, readOperand(reader));
  if (level === COMPARISONS && reader.has('not')) return negated(readExpression(reader, level), reader.dialect);
  let left = readExpression(reader, level + 1);
  for (;;) {
    if (level === COMPARISONS) {
      const more = readPredicate(reader, left);
      if (more) {
        left = more;
        continue;
      }
    }
    const sign = Object.keys(OPERATORS[level]!).find((text) => reader.has(text));
    if (sign === undefined) return left;
    left = OPERATORS[level]![sign]!(left, readExpression(reader, level + 1), reader.dialect);
  }
}

/** `IS NULL`, `IN (…)`, `LIKE`, `BETWEEN`. */
function readPredicate(reader: Reader, left: Expression): Expression | undefined {
  const { dialect } = reader;
  if (reader.has('is')) {
    const isNegated = reader.has('not');
    reader.expect('null');
    return marked((scope) => truth((left(scope) === null) !== isNegated, dialect), left);
  }
  if (reader.has('not')) return negated(readPredicate(reader, left) ?? reader.fail(), dialect);
  if (reader.has('in')) {
    reader.expect('(');
    const choices = readList(reader).map((choice) => equals(left, choice, dialect));
    return logical(true, choices, dialect);
  }
  const ignoresCase = reader.has('ilike');
  if (ignoresCase || reader.has('like')) {
    const flags = ignoresCase || dialect !== 'postgres' ? 'i' : '';
    return strict(left, readExpression(reader, COMPARISONS + 1), (value, pattern) => {
      const source = pattern
        .replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
        .replace(/%/g, '[^]*')
        .replace(/_/g, '[^]');
      return truth(new BoundedRegExp(`^${source}$`, flags).test(value), dialect);
    });
  }
  if (reader.has('between')) {
    const least = readExpression(reader, COMPARISONS + 1);
    reader.expect('and');
    const most = readExpression(reader, COMPARISONS + 1);
    return logical(false, [atMost(least, left, dialect), atMost(left, most, dialect)], dialect);
  }
  return undefined;
}

/** Expressions up to the closing parenthesis. */
function readList(reader: Reader): Expression[] {
  const all: Expression[] = [];
  while (!reader.has(')')) {
    if (all.length > 0) reader.expect(',');
    all.push(readExpression(reader));
  }
  return all;
}

const literalOf = (literal: string): Expression => Object.assign(() => literal, { literal });

function readOperand(reader: Reader): Expression {
  if (reader.has('(')) {
    const inner = readExpression(reader);
    reader.expect(')');
    return inner;
  }
  if (reader.has('-')) return counted('-')(literalOf('0'), readOperand(reader), reader.dialect);
  const token = reader.take();
  if (token.type === 'text' || token.type === 'number') return literalOf(token.text);
  if (token.type !== 'word' && token.type !== 'name') return reader.fail(token);
  const word = token.text.toLowerCase();
  if (token.type === 'word' && ['null', 'true', 'false'].includes(word))
    return () => truth(word === 'null' ? undefined : word === 'true', reader.dialect);
  if (token.type === 'word' && reader.has('(')) return call(reader, word);
  const [table, name] = reader.has('.')
    ? [word, reader.name()]
    : [undefined, token.type === 'name' ? token.text : word];
  const value = (scope: Scope): Value => {
    const column = scope.column(name, table);
    if (column) return column.value;
    const known = table === undefined && token.type === 'word' ? scope.known(name) : undefined;
    if (known === undefined) throw new SqlError('no-column', table === undefined ? name : `${table}.${name}`);
    return known;
  };
  return Object.assign(value, { column: name, type: (scope: Scope) => scope.column(name, table)?.type });
}

/** `::int`. A type that is not simulated leaves the value as it is. */
function cast(reader: Reader, inner: Expression): Expression {
  if (!reader.has('::')) return inner;
  const type = typeOf(readTypeText(reader), reader.dialect);
  const converted = marked((scope) => {
    const value = inner(scope);
    return value === null || !type ? value : type.accept(value, NO_CELL);
  }, inner);
  return cast(reader, Object.assign(converted, { type: () => type }));
}

/** Gets one value at least. */
type Aggregate = (values: readonly string[], dialect: Dialect, type: SqlType | undefined) => Value;

const sum: Aggregate = (values, dialect, type) =>
  values.reduce((total, value) => calculate('+', total, value, dialect, type?.family)!, '0');

const extreme =
  (sign: number): Aggregate =>
  (values, dialect, type) =>
    values.reduce((best, value) => (sign * compare(value, best, dialect, type?.family) > 0 ? value : best));

const AGGREGATES: Readonly<Record<string, Aggregate>> = {
  count: (values) => String(values.length),
  sum,
  avg: (values, dialect, type) =>
    calculate(
      '/',
      sum(values, dialect, type)!,
      String(values.length),
      dialect,
      type?.family === 'float' ? 'float' : 'decimal',
    ),
  min: extreme(-1),
  max: extreme(1),
};

const length = ([value = null]: readonly Value[]): Value => (value === null ? null : String([...value].length));

const FUNCTIONS: Readonly<Record<string, (values: readonly Value[], dialect: Dialect) => Value>> = {
  concat: (values) => (values.includes(null) ? null : values.join('')),
  upper: ([value = null]) => value?.toUpperCase() ?? null,
  lower: ([value = null]) => value?.toLowerCase() ?? null,
  trim: ([value = null]) => value?.trim() ?? null,
  length,
  char_length: length,
  coalesce: (values) => values.find((value) => value !== null) ?? null,
  ifnull: (values) => values.find((value) => value !== null) ?? null,
  abs: ([value = null], dialect) => (value === null ? null : asNumber(value, dialect).replace(/^-/, '')),
  round: ([value = null, digits = '0'], dialect) =>
    value === null ? null : rounded(asNumber(value, dialect), clampedScale(digits)),
};

/** PostgreSQL's own bound on a scale. */
const clampedScale = (digits: Value): number => Math.max(-2000, Math.min(2000, parseInt(digits ?? '') || 0));

function call(reader: Reader, name: string): Expression {
  const { dialect } = reader;
  const aggregate = AGGREGATES[name];
  if (aggregate) {
    const isDistinct = reader.has('distinct');
    const inner = reader.has('*') ? literalOf('1') : readExpression(reader);
    reader.expect(')');
    const type = (scope: Scope): SqlType | undefined => (name === 'count' ? undefined : inner.type?.(scope));
    const result = (scope: Scope): Value => {
      const values = (scope.group ?? []).map((row) => inner(row)).filter((value) => value !== null);
      if (values.length === 0) return name === 'count' ? '0' : null;
      return aggregate(isDistinct ? [...new Set(values)] : values, dialect, type(scope));
    };
    return Object.assign(result, { isAggregate: true, type });
  }
  const given = readList(reader);
  const own = FUNCTIONS[name];
  if (own)
    return marked(
      (scope) =>
        own(
          given.map((value) => value(scope)),
          dialect,
        ),
      ...given,
    );
  return (scope) => {
    const value = scope.known(`${name}()`);
    if (value === undefined) throw new SqlError('syntax', `${name}()`);
    return value;
  };
}

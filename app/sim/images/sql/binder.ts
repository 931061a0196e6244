// Looks up the names in an expression and works out its types, before any row is read.
import { aggregate, AGGREGATES } from './aggregates.ts';
import { arithmetic, negated } from './arithmetic.ts';
import { asCondition, booleanType, comparison, isAmong, isNull, kindOf, like, logical, not } from './conditions.ts';
import { asText, cast, isUntyped, unsupported } from './conversions.ts';
import { rounded, scaleOf } from './decimal.ts';
import { notSimulated } from './error.ts';
import { constant, strict, type Context, type Expression } from './expression.ts';
import { FUNCTIONS } from './functions.ts';
import type { Sign, Syntax } from './read-expression.ts';
import { ambiguousColumn, noColumn, noSource, Refusal, type Clause } from './refusals.ts';
import { columnIndex } from './schema.ts';
import type { Table } from './table.ts';
import { mysqlDecimal, otherType, TEXT, typeNamed, typeOf, UNKNOWN, type SqlType } from './types.ts';
import { isText, NO_CELL, truth } from './values.ts';

/** A table under the name that a statement gives it. */
export interface Source {
  readonly table: Table;
  readonly alias: string;
}

export interface Scope {
  readonly sources: readonly Source[];
  readonly clause: Clause;
  readonly allowsAggregates?: boolean;
  /** Comes before the columns of tables: MySQL knows the select list's aliases in some clauses. */
  readonly aliased?: (name: string) => Expression | undefined;
}

type Of<Kind extends Syntax['kind']> = Syntax & { readonly kind: Kind };

const SYSTEM_COLUMNS = /^(ctid|xmin|xmax|cmin|cmax|tableoid|_rowid)$/i;

/** Of what the server knows. The rest is text. */
const KNOWN_TYPES: readonly (readonly [name: RegExp, postgres: string, mysql: string])[] = [
  [/^(now|current_timestamp)\b/, 'timestamptz', 'datetime'],
  [/^(curdate|current_date)\b/, 'date', 'date'],
  [/^(pg_is_in_recovery|@@server_id)\b/, 'boolean', 'bigint'],
  [/^gen_random_uuid\b/, 'uuid', 'text'],
];

export const columnType = ({ types, columns }: Table, at: number): SqlType => types[at] ?? otherType(columns[at]!.type);

export function columnOf(sources: readonly Source[], source: number, at: number): Expression {
  return {
    type: columnType(sources[source]!.table, at),
    label: `column ${source} ${at}`,
    parts: [],
    run: ({ rows }) => rows[source]?.[at] ?? null,
    lastSource: source,
    column: { source, at },
  };
}

export function bind(syntax: Syntax, scope: Scope, context: Context): Expression {
  const isPostgres = context.dialect === 'postgres';
  switch (syntax.kind) {
    case 'null':
      return constant(UNKNOWN, null);
    case 'text':
      return constant(isPostgres ? UNKNOWN : TEXT, syntax.text);
    case 'boolean':
      return constant(booleanType(context), truth(syntax.text === 'true', context.dialect));
    case 'number':
      return bindNumber(syntax.text, context);
    case 'known':
      return bindKnown(syntax.name, context);
    case 'column':
      return bindColumn(syntax, scope, context);
    case 'call':
      return bindCall(syntax, scope, context);
    case 'operator':
      context.steps.spend(200);
      return marked(syntax, () => bindOperator(syntax, scope, context));
    case 'cast': {
      const type = /serial/.test(syntax.type) ? undefined : typeOf(syntax.type, context.dialect);
      return cast(bind(syntax.operand, scope, context), type ?? notSimulated(`a cast to ${syntax.type}`), context);
    }
  }
}

/** An error that has no place in the statement yet gets that of the operator. */
function marked({ at }: Syntax, work: () => Expression): Expression {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof Refusal) || (error.words.at ?? error.words.near) !== undefined) throw error;
    throw new Refusal({ ...error.words, at });
  }
}

export const bindCondition = (syntax: Syntax, word: string, scope: Scope, context: Context): Expression =>
  asCondition(bind(syntax, scope, context), word, context);

function bindNumber(text: string, { dialect }: Context): Expression {
  const isPostgres = dialect === 'postgres';
  if (!isPostgres && /e/i.test(text)) {
    if (!Number.isFinite(Number(text)) || Object.is(Number(text), -0)) notSimulated(`the number ${text}`);
    return constant(typeNamed('double', dialect), String(Number(text)));
  }
  const value = rounded(text);
  const fits = (least: bigint, bits: bigint): boolean =>
    !/[.e]/i.test(text) && BigInt(value) >= least && BigInt(value) < least + (1n << bits);
  if (fits(-(1n << 31n), 32n)) return constant(typeNamed('integer', dialect), value);
  if (fits(-(1n << 63n), 64n)) return constant(typeNamed('bigint', dialect), value);
  if (isPostgres) return constant(typeNamed('numeric', dialect), value);
  if (value.length > 65) notSimulated('a number with this many digits');
  return constant(fits(0n, 64n) ? typeNamed('bigint unsigned', dialect) : mysqlDecimal(scaleOf(value)), value);
}

function bindKnown(name: string, context: Context): Expression {
  const { dialect } = context;
  const value = context.known(name);
  if (value === undefined) notSimulated(`${name.endsWith(')') ? 'the SQL function' : 'the SQL value'} ${name}`);
  const names = KNOWN_TYPES.find(([pattern]) => pattern.test(name));
  const type = names ? typeNamed(names[dialect === 'postgres' ? 1 : 2], dialect) : TEXT;
  if (type.family !== 'uuid') return constant(type, value && type.accept(value, NO_CELL));
  return { type, label: name, parts: [], run: () => context.known(name)!, lastSource: Infinity };
}

/** Earlier releases stored MySQL's table names in lower case, however they were written. */
const isCalled = ({ alias, table }: Source, name: string, { dialect }: Context): boolean =>
  alias === name || (dialect !== 'postgres' && !table.keepsCase && alias.toLowerCase() === name.toLowerCase());

export function columnsNamed(
  name: string,
  owner: string | undefined,
  sources: readonly Source[],
  context: Context,
): Expression[] {
  return sources.flatMap((source, index) => {
    const at = columnIndex(source.table.columns, name, context.dialect === 'postgres' && !context.isStored);
    return at >= 0 && (owner === undefined || isCalled(source, owner, context)) ? [columnOf(sources, index, at)] : [];
  });
}

function bindColumn({ name, table, at }: Of<'column'>, scope: Scope, context: Context): Expression {
  const { sources, clause } = scope;
  const aliased = table === undefined ? scope.aliased?.(name) : undefined;
  if (aliased) return aliased;
  const [found, ...others] = columnsNamed(name, table, sources, context);
  if (others.length > 0) throw ambiguousColumn(name, clause, at);
  if (found) return found;
  const isWholeRow = context.dialect === 'postgres' && sources.some(({ alias }) => alias === name);
  if (isWholeRow || SYSTEM_COLUMNS.test(name)) notSimulated(`${name} as a column`);
  if (table === undefined) throw noColumn(name, clause, `column "${name}"`, at);
  if (sources.length === 0) notSimulated('a column without FROM');
  const error = noColumn(`${table}.${name}`, clause, `column ${table}.${name}`, at);
  if (sources.some((source) => isCalled(source, table, context))) throw error;
  throw noSource(
    error,
    table,
    sources.some((source) => source.table.place.table === table),
  );
}

function bindCall({ name, operands, isDistinct }: Of<'call'>, scope: Scope, context: Context): Expression {
  if (AGGREGATES.has(name)) {
    if (!scope.allowsAggregates || operands.length !== 1) notSimulated(`${name}() in this place or form`);
    const part = bind(operands[0]!, { sources: scope.sources, clause: scope.clause }, context);
    return aggregate(name, part, isDistinct, context);
  }
  const build = isDistinct ? undefined : FUNCTIONS.get(name);
  // The arguments of an unknown function may be words of its own, and no columns.
  if (!build) return operands.length > 0 ? notSimulated(`the SQL function ${name}()`) : bindKnown(`${name}()`, context);
  const parts = operands.map((operand) => bind(operand, scope, context));
  return build(parts, context, name) ?? unsupported(`${name}() of`, ...parts);
}

function bindOperator({ sign, operands, isRange }: Of<'operator'>, scope: Scope, context: Context): Expression {
  if (sign === 'and' || sign === 'or' || sign === 'not') {
    const parts = operands.map((operand) => bindCondition(operand, sign.toUpperCase(), scope, context));
    // MySQL compares with both ends of a range as one type.
    const kinds = new Set(parts.map((part) => isRange && kindOf(part.parts[0]!.type)));
    if (kinds.size > 1 && context.dialect !== 'postgres') notSimulated('BETWEEN with values of these types');
    return sign === 'not' ? not(parts[0]!, context) : logical(sign, parts, context);
  }
  return operation(
    sign,
    operands.map((operand) => bind(operand, scope, context)),
    context,
  );
}

function operation(
  sign: Exclude<Sign, 'and' | 'or' | 'not'>,
  parts: readonly Expression[],
  context: Context,
): Expression {
  const [left, right] = parts as [Expression, Expression];
  switch (sign) {
    case 'negate':
      return negated(left, context);
    case 'is null':
      return isNull(left, context);
    case 'in':
    case 'not in':
      return isAmong(sign, left, parts.slice(1), context);
    case 'like':
    case 'ilike':
      return like(sign, left, right, context);
    case '||':
      return joinedTexts(parts, context);
    case '+':
    case '-':
    case '*':
    case '/':
    case '%':
      return arithmetic(sign, left, right, context);
    default:
      return comparison(sign, left, right, context);
  }
}

function joinedTexts(parts: readonly Expression[], context: Context): Expression {
  if (context.dialect !== 'postgres') notSimulated("MySQL's ||", 'It means OR there. Use concat() to join texts.');
  const hasText = parts.some((part) => isUntyped(part) || isText(part.type));
  if (!hasText || parts.some(({ type }) => type.family === 'json')) unsupported('the operator || on', ...parts);
  return strict(
    context,
    '||',
    TEXT,
    parts.map((part) => asText(part, context)),
    (a, b) => a + b,
  );
}

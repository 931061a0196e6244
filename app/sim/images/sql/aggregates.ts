// The functions that work on a group of rows.
import { calculate, QUOTIENT_DECIMALS } from './arithmetic.ts';
import { expectComparable } from './conditions.ts';
import { asDouble, isUntyped, unlimited, unsupported, withoutHiddenDigits } from './conversions.ts';
import type { Context, Expression, Frame } from './expression.ts';
import type { Value } from './schema.ts';
import { mysqlDecimal, TEXT, typeNamed, type SqlType } from './types.ts';
import { compare, isNumeric, keyOf } from './values.ts';

export const AGGREGATES: ReadonlySet<string> = new Set(['count', 'sum', 'avg', 'min', 'max']);

/** Keeps the first of those with the same key. */
export function distinctBy<T>(all: readonly T[], key: (one: T) => string): T[] {
  const seen = new Set<string>();
  return all.filter((one) => seen.size < seen.add(key(one)).size);
}

function totalType(name: string, { family, name: typeName, scale = 0 }: SqlType, { dialect }: Context): SqlType {
  if (family === 'float') return typeNamed(typeName, dialect);
  if (dialect !== 'postgres') return mysqlDecimal(scale + (name === 'avg' ? QUOTIENT_DECIMALS : 0));
  return typeNamed(name === 'sum' && family === 'integer' && typeName !== 'bigint' ? 'bigint' : 'numeric', dialect);
}

export function aggregate(name: string, given: Expression, isDistinct: boolean, context: Context): Expression {
  const isPostgres = context.dialect === 'postgres';
  if (isDistinct) expectComparable('DISTINCT on', given);
  const over = (part: Expression, type: SqlType, compute: (values: string[]) => Value): Expression => {
    const run = ({ group = [] }: Frame): Value => {
      context.steps.spend(group.length * 60);
      const all = group.map(part.run).filter((value) => value !== null);
      const values = name === 'count' && !isDistinct ? all : all.map((value) => withoutHiddenDigits(value, part.type));
      if (values.length === 0) return name === 'count' ? '0' : null;
      const isJoin = group[0]!.rows.length > 1;
      // The last digits of such a sum depend on the order in which a server adds.
      const addsFloats = (name === 'sum' || name === 'avg') && part.type.family === 'float';
      if (addsFloats && (isJoin || isDistinct) && values.some((value) => !/^-?\d{1,5}(\.[27]?5)?$/.test(value)))
        unsupported(`${name}() in an unknown order of`, part);
      if (!isDistinct) return compute(values);
      return compute(distinctBy(values, (value) => keyOf(value, part.type, context.dialect)));
    };
    return { label: `${name} ${isDistinct}`, type, parts: [part], run, lastSource: Infinity, isAggregate: true };
  };
  if (name === 'count') return over(given, typeNamed('bigint', context.dialect), ({ length }) => String(length));
  if (name === 'min' || name === 'max') {
    expectComparable(`${name}() of`, given);
    if (isUntyped(given) || /boolean|uuid/.test(given.type.family)) unsupported(`${name}() of`, given);
    const beats = (value: string, best: string): boolean => {
      context.steps.spend(100 + value.length * 5);
      const order = compare(value, best, given.type, context) * (name === 'min' ? -1 : 1);
      // Of equal values, PostgreSQL keeps the last and MySQL the first.
      return order > 0 || (order === 0 && isPostgres && given.type.family !== 'padded');
    };
    const type = isPostgres ? unlimited(given.type.family === 'text' ? TEXT : given.type, context) : given.type;
    return over(given, type, (values) => values.reduce((best, value) => (beats(value, best) ? value : best)));
  }
  if (!isNumeric(given.type)) unsupported(`${name}() of`, given);
  const staysSingle = isPostgres && name === 'sum';
  const part = given.type.family === 'float' && !staysSingle ? asDouble(given, context) : given;
  const type = totalType(name, part.type, context);
  return over(part, type, (values) => {
    const total = values.reduce((sum, value) => calculate('+', sum, value, type, context)!);
    return name === 'sum' ? total : calculate('/', total, String(values.length), type, context);
  });
}

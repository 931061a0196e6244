// Which values a server converts to which types. A pair of types that is not listed here is not simulated.
import { withoutPadding } from './collation.ts';
import { isNumber, rounded, scaleOf } from './decimal.ts';
import { notSimulated } from './error.ts';
import { constant, isConstant, NO_ROWS, strict, type Context, type Expression } from './expression.ts';
import { invalidValue, Refusal, wrongColumnType } from './refusals.ts';
import { numberOf, TEXT, typeNamed, UNKNOWN, type SqlType } from './types.ts';
import { isNumeric, isText, NO_CELL, shown } from './values.ts';

/** `varchar(5)` without its length, as PostgreSQL's messages name it. */
export const plainName = ({ name }: SqlType): string => name.replace(/\(.*\)/s, '');

/** NULL, and in PostgreSQL a quoted literal: its surroundings decide its type. */
export const isUntyped = ({ type }: Expression): boolean => type === UNKNOWN;

export const unsupported = (what: string, ...operands: readonly Expression[]): never =>
  notSimulated(`${what} ${operands.map(({ type }) => plainName(type)).join(' and ') || 'no value'}`);

/** Without a limit on its length or scale. */
export function unlimited(type: SqlType, { dialect }: Context): SqlType {
  if (type.family === 'padded') return { ...TEXT, family: 'padded', name: 'character' };
  if (type.family === 'text') return { ...TEXT, name: plainName(type) };
  return type.family === 'decimal' || type.family === 'time' ? typeNamed(plainName(type), dialect) : type;
}

/** Reads a text as PostgreSQL does. Unlike a number, it is not rounded to fit an integer. */
function parsed(text: string, type: SqlType): string {
  if (type.family !== 'integer') return type.accept(text, NO_CELL);
  if (isNumber(text.trim()) && /[.e]/i.test(text)) throw invalidValue(NO_CELL, text, type.name, 'integer');
  try {
    return type.accept(text, NO_CELL);
  } catch (error) {
    if (!(error instanceof Refusal) || !isNumber(text.trim())) throw error;
    const postgres = `value "${text}" is out of range for type ${type.name}`;
    throw new Refusal({ ...error.words, postgres, near: `'${text}'` });
  }
}

/** Gives an untyped literal this type. Any other expression stays as it is. */
export function typed(expression: Expression, type: SqlType, context: Context): Expression {
  if (!isUntyped(expression) || type === UNKNOWN) return expression;
  const text = expression.run(NO_ROWS);
  if (text === null) return constant(type, null);
  const plain = unlimited(type, context);
  return constant(plain, parsed(text, plain));
}

export function asText(expression: Expression, context: Context): Expression {
  const { type } = expression;
  if (type.family === 'text') return expression;
  if (isUntyped(expression)) return typed(expression, TEXT, context);
  if (type.family === 'other') unsupported('making a text of', expression);
  return strict(context, 'text', TEXT, [expression], (value) => {
    if (type.family === 'boolean') return String(value === 't');
    return type.family === 'padded' ? withoutPadding(value) : shown(value, type);
  });
}

export function asDouble(expression: Expression, context: Context): Expression {
  const double = typeNamed('double precision', context.dialect);
  if (expression.type.name === double.name) return expression;
  return strict(context, 'double', double, [expression], (value) =>
    String(numberOf(withoutHiddenDigits(value, expression.type), expression.type)),
  );
}

/** MySQL reads a text as a floating-point number. What it does with other texts depends on the statement. */
export function asNumber(expression: Expression, context: Context): Expression {
  if (isNumeric(expression.type)) return expression;
  if (isUntyped(expression)) return typed(expression, typeNamed('bigint', context.dialect), context);
  if (!isText(expression.type) || expression.type.labels) return unsupported('making a number of', expression);
  const number = strict(context, 'double', typeNamed('double', context.dialect), [expression], (value) =>
    isNumber(value) && Number.isFinite(Number(value))
      ? String(Number(value))
      : notSimulated('using this text as a number'),
  );
  if (isConstant(number)) number.run(NO_ROWS);
  return number;
}

/** MySQL computes a quotient with more digits than it shows, and keeps or drops them depending on its version and plan. */
export function withoutHiddenDigits(value: string, type: SqlType): string {
  if (type.scale === undefined || !isNumber(value) || scaleOf(value) <= type.scale) return value;
  const visible = rounded(value, type.scale);
  if (rounded(visible, scaleOf(value)) === value) return visible;
  return notSimulated('going on with a quotient that MySQL shows rounded', 'Use round() on it first.');
}

/** Rounds a number, unless its hidden digits would decide. */
export function roundedTo(scale: number, value: string, type: SqlType): string {
  const result = rounded(value, scale);
  if (result !== rounded(shown(value, type)!, scale)) withoutHiddenDigits(value, type);
  return result;
}

/** Servers differ in how they round a floating-point number. */
function floatAsExact(expression: Expression, type: SqlType, context: Context): Expression {
  return strict(context, 'exact', type, [expression], (value) => {
    const isPlain = /^-?[\d.]{1,7}$/.test(value) && numberOf(value, expression.type) === Number(value);
    const isTie = scaleOf(value) > (type.family === 'integer' ? 0 : (type.scale ?? Infinity)) && value.endsWith('5');
    return isPlain && !isTie ? value : unsupported('rounding', expression);
  });
}

/** The value in a form that the column's type reads rightly. Undefined: the types are of different kinds. */
function convertible(expression: Expression, type: SqlType, context: Context): Expression | undefined {
  const from = expression.type;
  if (isUntyped(expression)) return type.family === 'other' ? expression : typed(expression, type, context);
  if (isNumeric(from) && isNumeric(type)) {
    if (type.family === 'float') return asDouble(expression, context);
    if (from.family === 'float') return floatAsExact(expression, type, context);
    if (!from.shown) return expression;
    return strict(context, 'exact', type, [expression], (value) => roundedTo(type.scale ?? 0, value, from));
  }
  if (from.family !== type.family) return undefined;
  const isTimeOfDay = ({ name }: SqlType): boolean => /^time\b/.test(name);
  if (from.family === 'time' && isTimeOfDay(from) !== isTimeOfDay(type)) unsupported('converting', expression);
  return expression;
}

/** A value on its way into a column. */
export function assigned(expression: Expression, column: string, type: SqlType, context: Context): Expression {
  const from = expression.type;
  if (type.family === 'other') return expression;
  const converted = convertible(expression, type, context);
  if (converted) return converted;
  const refuse = (): never => unsupported(`filling a column of type ${plainName(type)} with`, expression);
  if (from.family === 'other') refuse();
  if (context.dialect === 'postgres') {
    if (isText(type)) return asText(expression, context);
    throw wrongColumnType(column, plainName(type), plainName(from));
  }
  if (isText(from)) return from.labels && !isText(type) ? refuse() : expression;
  if (!isText(type) || from.family === 'float' || (type.labels && from.family !== 'integer')) refuse();
  const exact = strict(context, 'exact', from, [expression], (value) => withoutHiddenDigits(value, from));
  return asText(exact, context);
}

/** PostgreSQL's `::`. */
export function cast(expression: Expression, type: SqlType, context: Context): Expression {
  const label = `::${type.name}`;
  if (isText(type)) {
    const length = Number(/\d+/.exec(type.name)?.[0] ?? Infinity);
    const cut = (value: string): string => (value.length > length ? [...value].slice(0, length).join('') : value);
    return strict(context, label, type, [asText(expression, context)], (value) => type.accept(cut(value), NO_CELL));
  }
  if (isText(expression.type)) return strict(context, label, type, [expression], (value) => parsed(value, type));
  const converted = convertible(expression, type, context) ?? unsupported(`a cast to ${type.name} from`, expression);
  return strict(context, label, type, [converted], (value) => type.accept(value, NO_CELL));
}

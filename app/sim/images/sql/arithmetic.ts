// + - * / % and the types of their results.
import { asDouble, asNumber, isUntyped, plainName, typed, unsupported, withoutHiddenDigits } from './conversions.ts';
import { add, divide, isZero, multiply, remainder, subtract } from './decimal.ts';
import { notSimulated } from './error.ts';
import { constant, strict, type Context, type Expression } from './expression.ts';
import type { Arithmetic } from './read-expression.ts';
import { divisionByZero, noOperator, outOfRange, Refusal } from './refusals.ts';
import type { Value } from './schema.ts';
import { mysqlDecimal, numberOf, typeNamed, type SqlType } from './types.ts';
import { isNumeric, isText, NO_CELL } from './values.ts';

/** PostgreSQL's limits before and after the decimal point, and MySQL's in all. */
const MOST_DIGITS = 131_072;
const MOST_DECIMALS = 1_000;
const MOST_MYSQL_DIGITS = 60;
/** MySQL's `div_precision_increment`. */
export const QUOTIENT_DECIMALS = 4;

const EXACT = { '+': add, '-': subtract, '*': multiply, '/': divide, '%': remainder };
const FLOATING: Readonly<Record<Arithmetic, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
};

/** The type that holds the values of all these numeric types. */
export function widest(types: readonly SqlType[], { dialect }: Context): SqlType {
  const has = (family: string): boolean => types.some((type) => type.family === family);
  if (has('float'))
    return typeNamed(
      types.every(({ name }) => name === 'real') && dialect === 'postgres' ? 'real' : 'double precision',
      dialect,
    );
  if (dialect !== 'postgres') {
    if (has('decimal')) return mysqlDecimal(Math.max(...types.map(({ scale = 0 }) => scale)));
    return typeNamed(types.some(({ isUnsigned }) => isUnsigned) ? 'bigint unsigned' : 'bigint', dialect);
  }
  if (has('decimal')) return typeNamed('numeric', dialect);
  return typeNamed(
    ['bigint', 'integer'].find((name) => types.some((type) => type.name === name)) ?? 'smallint',
    dialect,
  );
}

function resultType(sign: Arithmetic, left: SqlType, right: SqlType, context: Context): SqlType {
  const type = widest([left, right], context);
  if (context.dialect === 'postgres' || type.family === 'float') return type;
  if (sign === '/') return mysqlDecimal((left.scale ?? 0) + QUOTIENT_DECIMALS);
  if (type.family === 'integer') return sign === '%' ? widest([left], context) : type;
  return sign === '*' ? mysqlDecimal((left.scale ?? 0) + (right.scale ?? 0)) : type;
}

/** MySQL's message for an overflow quotes the expression in its own spelling. */
export function inRange(value: string, type: SqlType, { dialect }: Context): string {
  try {
    return type.accept(value, NO_CELL);
  } catch (error) {
    if (dialect === 'postgres' || !(error instanceof Refusal)) throw error;
    return notSimulated('a result beyond the range of its type');
  }
}

export function calculate(sign: Arithmetic, a: string, b: string, type: SqlType, context: Context): Value {
  const isPostgres = context.dialect === 'postgres';
  if ((sign === '/' || sign === '%') && isZero(b)) {
    if (isPostgres || context.isWriting) throw divisionByZero();
    return null;
  }
  if (type.family === 'float') {
    const exact = FLOATING[sign](numberOf(a, type), numberOf(b, type));
    const result = type.name === 'real' ? Math.fround(exact) : exact;
    const isUnderflow = result === 0 && (sign === '*' || sign === '/') && !isZero(a) && !isZero(b);
    if (!Number.isFinite(result) || isUnderflow || Object.is(result, -0))
      notSimulated('a floating-point overflow, underflow or negative zero');
    return type.accept(String(result), NO_CELL);
  }
  const digits = a.length + b.length;
  if (digits > MOST_DIGITS) throw outOfRange(NO_CELL, 'value overflows numeric format');
  context.steps.spend(100 + digits * 20);
  const isWholeQuotient = sign === '/' && type.family === 'integer';
  const result = EXACT[sign](isWholeQuotient ? subtract(a, remainder(a, b)) : a, b, context.dialect);
  if (type.family === 'integer') return inRange(result, type, context);
  const isTooLong = isPostgres
    ? result.includes('.') && result.length > MOST_DECIMALS
    : result.length > MOST_MYSQL_DIGITS;
  return isTooLong ? notSimulated('a number with this many digits') : result;
}

function numericOperands(sign: Arithmetic, left: Expression, right: Expression, context: Context): Expression[] {
  if (context.dialect !== 'postgres') return [asNumber(left, context), asNumber(right, context)];
  const types = [left.type, right.type];
  if (types.some(isNumeric) && types.some((type) => isText(type) || type.family === 'boolean'))
    throw noOperator(plainName(left.type), sign, plainName(right.type));
  const isKnown = types.some(isNumeric) && [left, right].every((one) => isUntyped(one) || isNumeric(one.type));
  if (!isKnown || (sign === '%' && types.some(({ family }) => family === 'float')))
    unsupported(`the operator ${sign} on`, left, right);
  return [typed(left, right.type, context), typed(right, left.type, context)];
}

export function arithmetic(sign: Arithmetic, left: Expression, right: Expression, context: Context): Expression {
  const operands = numericOperands(sign, left, right, context);
  const type = resultType(sign, operands[0]!.type, operands[1]!.type, context);
  const parts = type.name === 'double precision' ? operands.map((one) => asDouble(one, context)) : operands;
  const visible = (value: string, at: number): string =>
    context.dialect === 'mysql' ? withoutHiddenDigits(value, parts[at]!.type) : value;
  return strict(context, sign, type, parts, (a, b) => calculate(sign, visible(a, 0), visible(b, 1), type, context));
}

export function negated(operand: Expression, context: Context): Expression {
  const { type } = operand;
  if (!isNumeric(type) || type.isUnsigned) unsupported('the negative of', operand);
  return arithmetic(
    '*',
    constant(type.name === 'real' ? type : typeNamed('smallint', context.dialect), '-1'),
    operand,
    context,
  );
}

// Comparisons, LIKE and logic, in which NULL is unknown.
import { folded } from './collation.ts';
import { asDouble, asNumber, asText, isUntyped, plainName, typed, unsupported } from './conversions.ts';
import { notSimulated } from './error.ts';
import { constant, derived, isConstant, lazy, NO_ROWS, strict, type Context, type Expression } from './expression.ts';
import type { Comparison } from './read-expression.ts';
import { noOperator, notBoolean, Refusal } from './refusals.ts';
import { TEXT, typeNamed, type SqlType } from './types.ts';
import { compare, isNumeric, isText, isTrue, keyOf, NO_CELL, shown, truth } from './values.ts';

const TESTS: Readonly<Record<Comparison, (order: number) => boolean>> = {
  '=': (order) => order === 0,
  '<>': (order) => order !== 0,
  '<=': (order) => order <= 0,
  '>=': (order) => order >= 0,
  '<': (order) => order < 0,
  '>': (order) => order > 0,
};

export const booleanType = ({ dialect }: Context): SqlType => typeNamed('boolean', dialect);

/** Throws for a type whose values the model cannot tell apart as the server does. */
export function expectComparable(what: string, expression: Expression): void {
  if (expression.type.family === 'json' || expression.type.family === 'other') unsupported(what, expression);
}

/** Values of one kind can be compared with each other. */
export function kindOf(type: SqlType): string {
  if (isNumeric(type)) return 'number';
  if (isText(type)) return 'text';
  return /^time\b/.test(type.name) ? 'time of day' : type.family;
}

/** MySQL reads a constant text as a value of the other side's type. */
function mysqlOperand(operand: Expression, other: SqlType, context: Context): Expression {
  if (!isText(operand.type) || isText(other)) return operand;
  const text = isConstant(operand) ? operand.run(NO_ROWS) : undefined;
  if (text === null) return constant(other, null);
  if (isNumeric(other)) {
    if (other.family === 'integer' && /^-?\d{1,15}$/.test(text ?? '')) return constant(other, text!);
    // Whether a long one is compared exactly depends on the other side.
    return (text?.length ?? 0) > 15 ? notSimulated('using this text as a number') : asNumber(operand, context);
  }
  if (text === undefined) return operand;
  const type = other.family === 'time' ? typeNamed('datetime(6)', context.dialect) : other;
  try {
    return constant(type, type.accept(text, NO_CELL));
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return notSimulated(`a comparison with an invalid ${plainName(other)}`);
  }
}

function comparable(sign: Comparison, given: readonly [Expression, Expression], context: Context): Expression[] {
  for (const operand of given) expectComparable('comparing', operand);
  const isPostgres = context.dialect === 'postgres';
  const literals = given.map((one, at) => typed(one, given.every(isUntyped) ? TEXT : given[1 - at]!.type, context));
  const operands = isPostgres
    ? literals
    : literals.map((one, at) => mysqlOperand(one, literals[1 - at]!.type, context));
  const [left, right] = operands.map(({ type }) => type) as [SqlType, SqlType];
  if (kindOf(left) !== kindOf(right)) {
    if (isPostgres && left.family !== right.family) throw noOperator(plainName(left), sign, plainName(right));
    unsupported('comparing', ...given);
  }
  if (isPostgres && isText(left) && left.family !== right.family) unsupported('comparing', ...given);
  const isFloat = left.family === 'float' || right.family === 'float';
  return isFloat ? operands.map((one) => asDouble(one, context)) : operands;
}

export function comparison(sign: Comparison, left: Expression, right: Expression, context: Context): Expression {
  const parts = comparable(sign, [left, right], context);
  const [type, other] = parts.map((part) => part.type) as [SqlType, SqlType];
  const { dialect } = context;
  const holds = (a: string, b: string): boolean => {
    const isEquality = sign === '=' || sign === '<>';
    context.steps.spend(isEquality ? 0 : 100 + 5 * (a.length + b.length));
    return TESTS[sign](
      isEquality ? Number(keyOf(a, type, dialect) !== keyOf(b, type, dialect)) : compare(a, b, type, context),
    );
  };
  const mayHideDigits = type.family !== 'float' && (type.shown ?? other.shown);
  return strict(context, sign, booleanType(context), parts, (a, b) => {
    const result = holds(a, b);
    if (mayHideDigits && result !== holds(shown(a, type)!, shown(b, other)!))
      notSimulated('comparing a quotient that MySQL shows rounded', 'Use round() on it first.');
    return truth(result, dialect);
  });
}

/** @param clause the word that PostgreSQL's message names, such as WHERE */
export function asCondition(expression: Expression, clause: string, context: Context): Expression {
  if (context.dialect !== 'postgres') return asNumber(expression, context);
  const condition = typed(expression, booleanType(context), context);
  if (condition.type.family === 'other') unsupported('a condition of type', condition);
  if (condition.type.family !== 'boolean') throw notBoolean(clause, plainName(condition.type));
  return condition;
}

export function logical(sign: 'and' | 'or', parts: readonly Expression[], context: Context): Expression {
  const decisive = sign === 'or';
  return lazy(context, sign, booleanType(context), parts, (frame) => {
    let isUnknown = false;
    for (const part of parts) {
      const value = part.run(frame);
      if (value === null) isUnknown = true;
      else if (isTrue(value) === decisive) return truth(decisive, context.dialect);
    }
    return truth(isUnknown ? undefined : !decisive, context.dialect);
  });
}

export const not = (operand: Expression, context: Context): Expression =>
  strict(context, 'not', booleanType(context), [operand], (value) => truth(!isTrue(value), context.dialect));

export const isNull = (operand: Expression, context: Context): Expression =>
  derived('is null', booleanType(context), [operand], (frame) => truth(operand.run(frame) === null, context.dialect));

export function isAmong(
  sign: 'in' | 'not in',
  left: Expression,
  choices: readonly Expression[],
  context: Context,
): Expression {
  // A server looks for one type for the whole list, which may differ from that of each pair.
  const given = choices.filter((choice) => !isUntyped(choice) || choice.run(NO_ROWS) !== null);
  const kinds = new Set(given.map(({ type }) => kindOf(type)));
  if (kinds.size > 1 || (left.type.name === 'real' && choices.length > 1))
    notSimulated('IN with values of these types');
  return logical(
    sign === 'in' ? 'or' : 'and',
    choices.map((choice) => comparison(sign === 'in' ? '=' : '<>', left, choice, context)),
    context,
  );
}

const ANY = 0;
const ONE = 1;

/** Goes back only to the last `%`, so no pattern takes long. */
function fits(text: readonly string[], pattern: readonly (string | number)[], { steps }: Context): boolean {
  let [at, next, lastAny, resumeAt] = [0, 0, -1, 0];
  while (at < text.length) {
    steps.spend(3);
    if (pattern[next] === ANY) [lastAny, resumeAt] = [next++, at];
    else if (pattern[next] === ONE || pattern[next] === text[at]) [at, next] = [at + 1, next + 1];
    else if (lastAny < 0) return false;
    else [at, next] = [++resumeAt, lastAny + 1];
  }
  return pattern.slice(next).every((piece) => piece === ANY);
}

export function like(sign: 'like' | 'ilike', left: Expression, right: Expression, context: Context): Expression {
  const isPostgres = context.dialect === 'postgres';
  for (const operand of [left, right])
    if (!isUntyped(operand) && !isText(operand.type) && (isPostgres || operand.type.family === 'json'))
      unsupported('LIKE on', left, right);
  const fold = (text: string): string => (isPostgres ? (sign === 'ilike' ? text.toLowerCase() : text) : folded(text));
  // The spaces that pad a char(n) count here.
  const parts = [left.type.family === 'padded' ? left : asText(left, context), asText(right, context)];
  return strict(context, sign, booleanType(context), parts, (text, pattern) => {
    context.steps.spend(100 + 10 * (text.length + pattern.length));
    const pieces = (fold(pattern).match(/\\?./gsu) ?? []).map((piece) => {
      if (piece === '\\') notSimulated('a pattern that ends with a backslash');
      return piece === '%' ? ANY : piece === '_' ? ONE : piece.replace(/^\\/, '');
    });
    return truth(fits([...fold(text)], pieces, context), context.dialect);
  });
}

// How values are compared and computed with.
import { add, compareNumbers, divide, isNumber, multiply, remainder, subtract } from './decimal.ts';
import { divisionByZero, invalidValue, outOfRange, type Cell } from './refusals.ts';
import type { Dialect, Value } from './schema.ts';
import type { Family } from './types.ts';

/** For a value that is on its way into no table. */
export const NO_CELL: Cell = { database: '', table: '', column: '', row: 1 };

export const isTrue = (value: Value): boolean => value !== null && value !== '' && value !== 'f' && Number(value) !== 0;

export function truth(value: boolean | undefined, dialect: Dialect): Value {
  if (value === undefined) return null;
  return dialect === 'postgres' ? (value ? 't' : 'f') : String(Number(value));
}

/** MySQL's default collations ignore case. */
export function compare(left: string, right: string, dialect: Dialect, family?: Family): number {
  const isText = family === 'text' || family === 'padded';
  if (!isText && isNumber(left) && isNumber(right)) return compareNumbers(left, right);
  const folded = (text: string): string => {
    const kept = family === 'padded' || dialect === 'mariadb' ? text.trimEnd() : text;
    return dialect === 'postgres' ? kept : kept.toLowerCase();
  };
  const [a, b] = [folded(left), folded(right)];
  return a < b ? -1 : a > b ? 1 : 0;
}

/** MySQL takes the number with which a text starts. */
export function asNumber(value: string, dialect: Dialect): string {
  if (isNumber(value)) return value;
  if (dialect === 'postgres') throw invalidValue(NO_CELL, value, 'numeric', 'double');
  return String(parseFloat(value) || 0);
}

export type Sign = '+' | '-' | '*' | '/' | '%';

/** PostgreSQL's limit before the decimal point. */
const MOST_DIGITS = 131_072;

const EXACT = { '+': add, '-': subtract, '*': multiply, '/': divide, '%': remainder };
const FLOATING: Readonly<Record<Sign, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
};

/** @param family of the result; undefined: judged by how the numbers are written */
export function calculate(sign: Sign, left: string, right: string, dialect: Dialect, family?: Family): Value {
  const [a, b] = [asNumber(left, dialect), asNumber(right, dialect)];
  if ((sign === '/' || sign === '%') && Number(b) === 0) {
    if (dialect === 'postgres') throw divisionByZero();
    return null;
  }
  if (a.length + b.length > MOST_DIGITS) throw outOfRange(NO_CELL, 'value overflows numeric format');
  if (family === 'float') return String(FLOATING[sign](Number(a), Number(b)));
  const isWhole = family !== 'decimal' && !/[.e]/i.test(a + b);
  return sign === '/' && isWhole && dialect === 'postgres' ? String(BigInt(a) / BigInt(b)) : EXACT[sign](a, b, dialect);
}

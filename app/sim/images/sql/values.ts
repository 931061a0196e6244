// How the values of one type are compared and shown.
import { byCode, compareTexts, textKey, withoutPadding } from './collation.ts';
import { compareNumbers, isNumber, rounded } from './decimal.ts';
import type { Cell } from './refusals.ts';
import type { Dialect, Value } from './schema.ts';
import type { Server } from './session.ts';
import type { SqlType } from './types.ts';

/** For a value that is on its way into no table. */
export const NO_CELL: Cell = { database: '', table: '', column: '', row: 1 };

export const isTrue = (value: Value): boolean => value !== null && value !== 'f' && Number(value) !== 0;

export function truth(value: boolean | undefined, dialect: Dialect): Value {
  if (value === undefined) return null;
  return dialect === 'postgres' ? (value ? 't' : 'f') : String(Number(value));
}

export const isNumeric = ({ family }: SqlType): boolean =>
  family === 'integer' || family === 'decimal' || family === 'float';

export const isText = ({ family }: SqlType): boolean => family === 'text' || family === 'padded';

export const shown = (value: Value, type: SqlType): Value => (value === null ? null : (type.shown?.(value) ?? value));

const withoutZeros = (text: string): string => (text.includes('.') ? text.replace(/\.0*$|(?<!0)0+$/, '') : text);

/** Values are equal if their keys are. Earlier releases stored any text in any column. */
export function keyOf(value: string, type: SqlType | undefined, dialect: Dialect): string {
  if (!type) return value;
  if (isText(type))
    return textKey(type.family === 'padded' && dialect === 'postgres' ? withoutPadding(value) : value, dialect);
  if (type.family === 'time') return withoutZeros(value.replace(/\+00$/, '')).replace(/ 00:00:00$/, '');
  if (!isNumeric(type) || /^[1-9]\d*$/.test(value) || !isNumber(value)) return value;
  return withoutZeros(rounded(value));
}

export function compare(left: string, right: string, type: SqlType, { dialect, collation }: Server): number {
  if (isNumeric(type) && isNumber(left) && isNumber(right)) return compareNumbers(left, right);
  if (!isText(type)) return byCode(keyOf(left, type, dialect), keyOf(right, type, dialect));
  if (type.family === 'padded' && dialect === 'postgres')
    return compareTexts(withoutPadding(left), withoutPadding(right), dialect, collation);
  return compareTexts(left, right, dialect, collation);
}

// SQL's exact numbers, as text that keeps its scale: 1.10 + 2.20 is 3.30.
import { notSimulated } from './error.ts';
import type { Dialect } from './schema.ts';

/** `digits` × 10^-`scale` */
interface Decimal {
  readonly digits: bigint;
  readonly scale: number;
}

const NUMBER = /^([-+]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([-+]?\d{1,3}))?$/i;

export const isNumber = (text: string): boolean => NUMBER.test(text);

function parse(text: string): Decimal {
  const [, sign, whole, fraction = '', exponent = '0'] =
    NUMBER.exec(text) ?? notSimulated('computing with a stored value that is no number');
  const digits = BigInt(`${sign}${whole}${fraction}`);
  const scale = fraction.length - Number(exponent);
  return scale < 0 ? { digits: digits * 10n ** BigInt(-scale), scale: 0 } : { digits, scale };
}

export const scaleOf = (text: string): number => parse(text).scale;

export const isZero = (text: string): boolean => /^[-+]?[0.]+(e|$)/i.test(text);

const abs = (value: bigint): bigint => (value < 0n ? -value : value);

function format({ digits, scale }: Decimal): string {
  const text = String(abs(digits)).padStart(scale + 1, '0');
  return `${digits < 0n ? '-' : ''}${scale === 0 ? text : `${text.slice(0, -scale)}.${text.slice(-scale)}`}`;
}

/** Halves go away from zero. */
function roundedQuotient(a: bigint, b: bigint): bigint {
  const size = (2n * abs(a) + abs(b)) / (2n * abs(b));
  return a < 0n === b < 0n ? size : -size;
}

function digitsAt({ digits, scale }: Decimal, wanted: number): bigint {
  if (wanted >= scale) return digits * 10n ** BigInt(wanted - scale);
  return roundedQuotient(digits, 10n ** BigInt(scale - wanted));
}

/** Without a scale, only the spelling changes: `+01.50` is `1.50`. A negative one rounds to tens or hundreds. */
export function rounded(text: string, scale?: number): string {
  const value = parse(text);
  if (scale === undefined) return format(value);
  const digits = digitsAt(value, scale);
  return scale < 0 ? String(digits * 10n ** BigInt(-scale)) : format({ digits, scale });
}

const atCommonScale =
  (calculate: (a: bigint, b: bigint) => bigint) =>
  (left: string, right: string): string => {
    const [a, b] = [parse(left), parse(right)];
    const scale = Math.max(a.scale, b.scale);
    return format({ digits: calculate(digitsAt(a, scale), digitsAt(b, scale)), scale });
  };

export const add = atCommonScale((a, b) => a + b);
export const subtract = atCommonScale((a, b) => a - b);
export const remainder = atCommonScale((a, b) => a % b);

export function multiply(left: string, right: string): string {
  const [a, b] = [parse(left), parse(right)];
  return format({ digits: a.digits * b.digits, scale: a.scale + b.scale });
}

/** PostgreSQL gives sixteen digits at least. MySQL cuts off after a multiple of nine, and shows fewer. */
export function divide(left: string, right: string, dialect: Dialect): string {
  const [a, b] = [parse(left), parse(right)];
  const scale = dialect === 'postgres' ? postgresScale(a, b) : mysqlScale(a, b);
  const [dividend, divisor] = [a.digits * 10n ** BigInt(scale + b.scale), b.digits * 10n ** BigInt(a.scale)];
  return format({ digits: dialect === 'postgres' ? roundedQuotient(dividend, divisor) : dividend / divisor, scale });
}

/** models strings/decimal.cc: do_div_mod */
function mysqlScale(a: Decimal, b: Decimal): number {
  const inWords = (scale: number): number => 9 * Math.ceil(scale / 9);
  return Math.max(inWords(a.scale) + inWords(b.scale), inWords(a.scale + b.scale + 4));
}

/** It counts in groups of four digits. models src/backend/utils/adt/numeric.c: select_div_scale */
function postgresScale(a: Decimal, b: Decimal): number {
  const firstGroup = ({ digits, scale }: Decimal): { weight: number; value: number } => {
    const text = String(abs(digits));
    const power = digits === 0n ? 0 : text.length - 1 - scale;
    const weight = Math.floor(power / 4);
    return { weight, value: Number(text.padEnd(4, '0').slice(0, power - 4 * weight + 1)) };
  };
  const [dividend, divisor] = [firstGroup(a), firstGroup(b)];
  const weight = dividend.weight - divisor.weight - Number(dividend.value <= divisor.value);
  return Math.max(16 - 4 * weight, a.scale, b.scale);
}

export function compareNumbers(left: string, right: string): number {
  // Floating point is quick, and only wrong where it sees no difference.
  return Number(left) - Number(right) || (left === right ? 0 : Math.sign(Number(parse(subtract(left, right)).digits)));
}

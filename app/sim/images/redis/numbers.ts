// Numbers as Redis reads and prints them. models src/util.c
import { notSimulated, RedisError } from './errors.ts';

export const MAX_INTEGER = 2n ** 63n - 1n;

export const fits = (value: bigint): boolean => BigInt.asIntN(64, value) === value;

export function integer(text: string, error = 'value is not an integer or out of range'): bigint {
  if (!/^(0|-?[1-9]\d{0,18})$/.test(text) || !fits(BigInt(text))) throw new RedisError(`ERR ${error}`);
  return BigInt(text);
}

/** A position or a count. One that a double cannot hold is beyond every collection anyway. */
export const position = (text: string): number => Number(integer(text));

export function count(text: string): number {
  const error = 'value is out of range, must be positive';
  if (integer(text, error) < 0n) throw new RedisError(`ERR ${error}`);
  return Number(text);
}

export function sum(a: bigint, b: bigint): bigint {
  if (!fits(a + b)) throw new RedisError('ERR increment or decrement would overflow');
  return a + b;
}

const DECIMAL = /^([-+]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([-+]?\d+))?$/i;
const INFINITE = /^[-+]?inf(inity)?$/i;
const NOT_A_FLOAT = 'ERR value is not a valid float';

/** models strtod. @returns NaN for what is no number */
export function parseDouble(text: string): number {
  if (INFINITE.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  if (/^[-+]?0x[\da-f.]/i.test(text)) throw notSimulated('a hexadecimal number in Redis', 'Write it in decimal.');
  return DECIMAL.test(text) ? Number(text) : NaN;
}

export function double(text: string): number {
  const value = parseDouble(text);
  const isOutOfRange = value === 0 ? /^[^e]*[1-9]/i.test(text) : !Number.isFinite(value) && !INFINITE.test(text);
  if (isOutOfRange || Number.isNaN(value)) throw new RedisError(NOT_A_FLOAT);
  return value;
}

/** models d2string and fpconv_dtoa */
export function showDouble(value: number): string {
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf';
  if (Object.is(value, -0)) return '-0';
  if (Number.isInteger(value) && Math.abs(value) <= 2 ** 62) return String(BigInt(value));
  const [mantissa = '', power = ''] = Math.abs(value).toExponential().split('e');
  const digits = mantissa.replace('.', '');
  const zeros = Number(power) - digits.length + 1;
  if (zeros >= 0 && zeros < 8) return `${value < 0 ? '-' : ''}${digits}${'0'.repeat(zeros)}`;
  return zeros < 0 && (zeros > -7 || Math.abs(Number(power)) < 4) ? String(value) : value.toExponential();
}

type Fraction = readonly [numerator: bigint, denominator: bigint];

const MAX_DIGITS = 1_000;
const abs = (value: bigint): bigint => (value < 0n ? -value : value);

/** To the nearest whole number, and of two to the even one. */
function rounded([numerator, denominator]: Fraction): bigint {
  const whole = abs(numerator) / denominator;
  const twiceTheRest = 2n * (abs(numerator) % denominator);
  const isUp = twiceTheRest > denominator || (twiceTheRest === denominator && whole % 2n === 1n);
  return (whole + BigInt(isUp)) * (numerator < 0n ? -1n : 1n);
}

/** The nearest `long double` of x86, which has 64 significant bits. */
function longDouble([numerator, denominator]: Fraction): Fraction {
  const scaled = (bits: bigint): Fraction =>
    bits < 0n ? [numerator, denominator << -bits] : [numerator << bits, denominator];
  let shift = BigInt(64 - abs(numerator).toString(2).length + denominator.toString(2).length);
  const [above, below] = scaled(shift);
  if (abs(above) / below >= 2n ** 64n) shift--;
  const significand = rounded(scaled(shift));
  return shift < 0n ? [significand << -shift, 1n] : [significand, 1n << shift];
}

/** Undefined for infinity. */
function parseLongDouble(text: string): Fraction | undefined {
  if (Number.isNaN(parseDouble(text))) throw new RedisError(NOT_A_FLOAT);
  if (INFINITE.test(text)) return undefined;
  const [, sign, whole, fraction = '', exponent = '0'] = DECIMAL.exec(text)!;
  const power = Number(exponent) - fraction.length;
  if (text.length + Math.abs(power) > MAX_DIGITS) throw notSimulated(`a Redis number of over ${MAX_DIGITS} digits`);
  const digits = BigInt(`${sign}${whole}${fraction}`);
  return longDouble(power < 0 ? [digits, 10n ** BigInt(-power)] : [digits * 10n ** BigInt(power), 1n]);
}

/** INCRBYFLOAT adds long doubles and prints 17 decimals, so 0.1 and 0.2 make 0.3. */
export function addFloats(first: string, second: string): string {
  const [a, b] = [parseLongDouble(first), parseLongDouble(second)];
  if (!a || !b) throw new RedisError('ERR increment would produce NaN or Infinity');
  const [numerator, denominator] = longDouble([a[0] * b[1] + b[0] * a[1], a[1] * b[1]]);
  const scaled = rounded([numerator * 10n ** 17n, denominator]);
  const digits = String(abs(scaled)).padStart(18, '0');
  const decimals = `.${digits.slice(-17)}`.replace(/\.?0*$/, '');
  return `${scaled < 0n ? '-' : ''}${digits.slice(0, -17)}${decimals}`;
}

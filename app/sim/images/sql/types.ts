// Column types: which values each one takes, and how it writes them.
import { isNumber, rounded } from './decimal.ts';
import { folded, withoutPadding } from './collation.ts';
import { notSimulated } from './error.ts';
import type { Reader } from './lexer.ts';
import { invalidJson, invalidValue, notInEnum, outOfRange, tooLong, type Cell } from './refusals.ts';
import type { Dialect } from './schema.ts';
import { timeType } from './time-types.ts';

/** What decides how two values are compared and computed with. */
export type Family =
  'integer' | 'decimal' | 'float' | 'boolean' | 'text' | 'padded' | 'time' | 'uuid' | 'json' | 'unknown' | 'other';

export interface SqlType {
  readonly family: Family;
  /** As PostgreSQL spells it. */
  readonly name: string;
  /** @returns the value as the column keeps it @throws Refusal */
  accept(value: string, cell: Cell): string;
  /** Where a client sees a value otherwise than it is kept. */
  readonly shown?: (value: string) => string;
  /** The decimals of an exact number, if they are fixed. */
  readonly scale?: number;
  readonly isUnsigned?: boolean;
  /** Of an integer, roughly. */
  readonly largest?: number;
  /** Of an enum. */
  readonly labels?: readonly string[];
}

/** A type that is not simulated. Its values can be stored and shown. */
export const otherType = (name: string): SqlType => ({ family: 'other', name, accept: (value) => value });

export const UNKNOWN: SqlType = { ...otherType('unknown'), family: 'unknown' };
export const TEXT = textType();

const named = new Map<string, SqlType>();

/** For the names that our own code uses. */
export function typeNamed(name: string, dialect: Dialect): SqlType {
  const key = `${dialect} ${name}`;
  if (!named.has(key)) named.set(key, typeOf(name, dialect)!);
  return named.get(key)!;
}

/** The type of a result in MySQL, which shows all its values with the same number of decimals. */
export function mysqlDecimal(scale: number): SqlType {
  if (scale > 30) notSimulated('a number with this many digits');
  return { ...decimalType(65, scale, false, false), shown: (value) => rounded(value, scale) };
}

export function numberOf(value: string, { name }: SqlType): number {
  if (!isNumber(value) || !Number.isFinite(Number(value))) notSimulated('computing with this value');
  return name === 'real' ? Math.fround(Number(value)) : Number(value);
}

/** @returns the number that a text is */
function numberIn(value: string, cell: Cell, name: string, mysqlName: string, isPostgres: boolean): string {
  const text = value.trim();
  if (isNumber(text)) return text;
  const mayBeValid = isPostgres ? /^[-+]?(nan$|inf|0[xob]|[\d.]+(_|e[-+]?\d))/i : /^[-+.\d]/;
  if (mayBeValid.test(text) || (!isPostgres && mysqlName === 'double')) notSimulated('using this text as a number');
  throw invalidValue(cell, value, name, mysqlName);
}

/** Reads a type of several words, such as `timestamp(3) with time zone`. */
export function readTypeText(reader: Reader): string {
  const start = reader.next;
  if (reader.dialect === 'postgres') reader.name();
  else reader.anyName();
  for (const word of ['varying', 'precision']) reader.has(word);
  if (reader.has('(')) while (!reader.has(')')) reader.take();
  if (reader.has('with') || reader.has('without')) reader.expect('time', 'zone');
  if (reader.dialect !== 'postgres') reader.has('unsigned');
  // The labels of an enum keep their case.
  return reader
    .textSince(start)
    .replace(/'(?:''|[^'])*'|[^']+/g, (part) => (part[0] === "'" ? part : part.toLowerCase()));
}

const INTEGERS: readonly (readonly [names: RegExp, bits: bigint, name: string])[] = [
  [/^(tinyint|bool|boolean)$/, 8n, 'tinyint'],
  [/^(smallint|int2|smallserial)$/, 16n, 'smallint'],
  [/^mediumint$/, 24n, 'mediumint'],
  [/^(int|integer|int4|serial)$/, 32n, 'integer'],
  [/^(bigint|int8|bigserial)$/, 64n, 'bigint'],
];

/** MySQL's texts are limited in bytes. The larger ones hold more than a simulated database does. */
const TEXT_BYTES: Readonly<Record<string, number>> = { tinytext: 255, text: 65_535 };

/** Beyond these, one padded value would take too much memory. */
const MOST_PADDING = 65_535;
const MOST_SCALE = 1_000;

/** Undefined: the type is not simulated, and its column takes any text. */
export function typeOf(text: string, dialect: Dialect): SqlType | undefined {
  const isPostgres = dialect === 'postgres';
  const isUnsigned = /unsigned$/.test(text);
  const name = text
    .replace(/\(.*\)|unsigned$/gs, '')
    .replace(/\s+/g, ' ')
    .trim();
  const [size, scale] = /\((\s*\d[\d\s,]*)\)/.exec(text)?.[1]!.split(',').map(Number) ?? [];
  if (isPostgres && /^((tiny|medium|long)(int|text)|datetime|double)$/.test(name)) return undefined;
  if (name !== 'enum' && /\(.*[^\d\s,].*\)/s.test(text)) return undefined;
  if ((scale ?? 0) > MOST_SCALE || (!name.includes('var') && (size ?? 0) > MOST_PADDING)) return undefined;
  if (isPostgres && /^bool(ean)?$/.test(name)) return BOOLEAN;
  if (!isPostgres && name === 'serial') return integerType('bigint', 64n, true, false);
  const integer = INTEGERS.find(([names]) => names.test(name));
  if (integer) return integerType(integer[2], integer[1], isUnsigned, isPostgres);
  if (/^(numeric|decimal|dec)$/.test(name))
    return decimalType(size ?? (isPostgres ? undefined : 10), scale ?? 0, isUnsigned, isPostgres);
  if (/^(real|float[48]?|double( precision)?)$/.test(name) && size === undefined && !isUnsigned)
    return floatType(name === 'float4' || name === (isPostgres ? 'real' : 'float'), isPostgres);
  if (/^(varchar|char(acter)? varying)$/.test(name)) return varcharType(size);
  if (/^char(acter)?$/.test(name)) return charType(size ?? 1, isPostgres);
  if (/^(tiny|medium|long)?text$/.test(name)) return textType(isPostgres ? undefined : TEXT_BYTES[name]);
  if (name === 'uuid' && dialect !== 'mysql') return UUID;
  if (name === 'json' || (name === 'jsonb' && isPostgres))
    return jsonType(name, name === 'jsonb' || dialect === 'mysql', isPostgres);
  if (name === 'enum' && !isPostgres) return enumType(text);
  return timeType(name, size, dialect);
}

function integerType(name: string, bits: bigint, isUnsigned: boolean, isPostgres: boolean): SqlType {
  const least = isUnsigned ? 0n : -(1n << (bits - 1n));
  return {
    family: 'integer',
    name,
    isUnsigned,
    largest: Number(least + (1n << bits) - 1n),
    accept(value, cell) {
      const number = numberIn(value, cell, name, 'integer', isPostgres);
      if (isUnsigned && /^-[0.]*[1-9]/.test(number)) throw outOfRange(cell, '');
      const whole = rounded(number, 0);
      if (BigInt(whole) < least || BigInt(whole) >= least + (1n << bits))
        throw outOfRange(cell, `${name} out of range`);
      return whole;
    },
  };
}

function decimalType(precision: number | undefined, scale: number, isUnsigned: boolean, isPostgres: boolean): SqlType {
  return {
    family: 'decimal',
    name: precision === undefined ? 'numeric' : `numeric(${precision},${scale})`,
    isUnsigned,
    ...(precision === undefined ? {} : { scale }),
    accept(value, cell) {
      const number = numberIn(value, cell, 'numeric', 'decimal', isPostgres);
      if (precision === undefined) return rounded(number);
      const kept = rounded(number, scale);
      const wholeDigits = /^-?0*(\d*)/.exec(kept)![1]!.length;
      if (wholeDigits <= precision - scale && !(isUnsigned && kept.startsWith('-'))) return kept;
      const bound = precision === scale ? '1' : `10^${precision - scale}`;
      throw outOfRange(
        cell,
        `numeric field overflow\nDETAIL:  A field with precision ${precision}, scale ${scale} must round to an absolute value less than ${bound}.`,
      );
    },
  };
}

function floatType(isSingle: boolean, isPostgres: boolean): SqlType {
  const name = isSingle ? 'real' : 'double precision';
  /** The fewest digits that give the same number again. */
  const single = (number: number): number =>
    [6, 7, 8, 9].map((digits) => Number(number.toPrecision(digits))).find((short) => Math.fround(short) === number)!;
  return {
    family: 'float',
    name,
    accept(value, cell) {
      const exact = Number(numberIn(value, cell, name, 'double', isPostgres));
      const number = isSingle ? Math.fround(exact) : exact;
      const isUnderflow = number === 0 && /^[^e]*[-1-9]/i.test(value);
      if (!Number.isFinite(number) || isUnderflow)
        notSimulated('a floating-point overflow, underflow or negative zero');
      return String(isSingle ? single(number) : number);
    },
    shown(value) {
      if (!isNumber(value)) return value;
      const number = Number(value);
      return isPostgres
        ? postgresFloatText(number, isSingle)
        : mysqlFloatText(isSingle ? sixDigits(Math.fround(number)) : number);
    },
  };
}

/** Halves go to the even neighbour. */
function sixDigits(number: number): number {
  const [, even, power] = /^(-?\d\.\d{4}[02468])50*(e.*)$/.exec(number.toExponential(40)) ?? [];
  return Number(even === undefined ? number.toPrecision(6) : even + power!);
}

function postgresFloatText(number: number, isSingle: boolean): string {
  const power = Number(number.toExponential().split('e')[1]);
  if (power >= -4 && power < (isSingle ? 6 : 15)) return String(number);
  return number.toExponential().replace(/(?<=e[-+])\d$/, '0$&');
}

function mysqlFloatText(number: number): string {
  const power = Number(number.toExponential().split('e')[1]);
  const isPlain = power >= -15 && (power < 15 || !Number.isInteger(number));
  return isPlain ? rounded(String(number)) : number.toExponential().replace('e+', 'e');
}

const BOOLEAN: SqlType = {
  family: 'boolean',
  name: 'boolean',
  accept(value, cell) {
    if (/^(t|tru?|true|ye?|yes|on|1)$/i.test(value.trim())) return 't';
    if (/^(f|fal?|false?|n|no|off?|0)$/i.test(value.trim())) return 'f';
    throw invalidValue(cell, value, 'boolean', 'integer');
  },
};

function varcharType(length: number | undefined, base = 'character varying'): SqlType {
  const name = length === undefined ? base : `${base}(${length})`;
  return {
    family: 'text',
    name,
    accept(value, cell) {
      if (length === undefined || value.length <= length) return value;
      const characters = [...value];
      // Spaces beyond the end are cut off without an error.
      if (characters.slice(length).some((character) => character !== ' ')) throw tooLong(cell, name);
      return characters.slice(0, length).join('');
    },
  };
}

function charType(length: number, isPostgres: boolean): SqlType {
  const varying = varcharType(length, 'character');
  return {
    family: 'padded',
    name: varying.name,
    accept(value, cell) {
      const kept = withoutPadding(varying.accept(value, cell));
      return isPostgres ? kept + ' '.repeat(length - [...kept].length) : kept;
    },
  };
}

function textType(bytes = Infinity): SqlType {
  return {
    family: 'text',
    name: 'text',
    accept(value, cell) {
      if (Buffer.byteLength(value) > bytes) throw tooLong(cell, 'text');
      return value;
    },
  };
}

const UUID: SqlType = {
  family: 'uuid',
  name: 'uuid',
  accept(value, cell) {
    const digits = value
      .replace(/^\{(.*)\}$/, '$1')
      .replaceAll('-', '')
      .toLowerCase();
    if (!/^[\da-f]{32}$/.test(digits)) throw invalidValue(cell, value, 'uuid', 'uuid');
    return digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  },
};

function enumType(text: string): SqlType {
  const labels = [...text.matchAll(/'((?:''|[^'])*)'/g)].map(([, label]) => label!.replaceAll("''", "'"));
  return {
    family: 'text',
    name: text,
    labels,
    accept(value, cell) {
      const label =
        labels.find((one) => folded(one) === folded(withoutPadding(value))) ??
        (/^\s*\d+\s*$/.test(value) ? labels[Number(value) - 1] : undefined);
      if (value.trim() === '0') notSimulated('the number 0 in an enum');
      if (label === undefined) throw notInEnum(cell, value);
      return label;
    },
  };
}

/** @param isBinary the server parses the document, and prints it in its own way */
function jsonType(name: string, isBinary: boolean, isPostgres: boolean): SqlType {
  return {
    family: 'json',
    name,
    accept(value, cell) {
      try {
        JSON.parse(value);
      } catch {
        throw invalidJson(cell, value);
      }
      if (!isBinary) return value;
      // Each scalar is wrapped in a string, so that a number keeps all its digits.
      return binaryJsonText(
        JSON.parse(
          value.replace(/"(?:\\.|[^"\\])*"|[-\w.+]+/g, (scalar) => JSON.stringify(jsonScalarText(scalar, isPostgres))),
        ),
      );
    },
  };
}

function jsonScalarText(scalar: string, isPostgres: boolean): string {
  if (scalar.startsWith('"')) return JSON.stringify(JSON.parse(scalar));
  if (!isNumber(scalar)) return scalar;
  if (isPostgres) return rounded(scalar);
  if (/^-?\d{1,18}$/.test(scalar)) return rounded(scalar);
  const text = mysqlFloatText(Number(scalar));
  return /[.e]/.test(text) ? text : `${text}.0`;
}

/** Shorter keys come first. */
function binaryJsonText(value: unknown): string {
  if (typeof value === 'string') return value;
  if (Array.isArray(value)) return `[${value.map(binaryJsonText).join(', ')}]`;
  const entries = Object.entries(value as object).sort(
    ([a], [b]) => Buffer.byteLength(a) - Buffer.byteLength(b) || (a < b ? -1 : 1),
  );
  return `{${entries.map(([name, item]) => `${name}: ${binaryJsonText(item)}`).join(', ')}}`;
}

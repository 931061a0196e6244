// The functions that work on one row.
import { inRange, widest } from './arithmetic.ts';
import { withoutPadding } from './collation.ts';
import { kindOf } from './conditions.ts';
import { asDouble, asText, isUntyped, plainName, roundedTo, typed, unlimited, unsupported } from './conversions.ts';
import { rounded } from './decimal.ts';
import { derived, isConstant, lazy, NO_ROWS, strict, type Context, type Expression } from './expression.ts';
import { mysqlDecimal, TEXT, typeNamed, type SqlType } from './types.ts';
import { isNumeric, isText, shown } from './values.ts';

/** Undefined: it is not simulated with these arguments. */
type SqlFunction = (parts: readonly Expression[], context: Context, name: string) => Expression | undefined;

const MOST_ROUNDED_DIGITS = 30;

const ofText =
  (type: string, compute: (text: string, context: Context) => string): SqlFunction =>
  ([text, ...others], context, name) => {
    if (!text || others.length > 0) return undefined;
    if (context.dialect === 'postgres' && !isUntyped(text) && !isText(text.type)) return undefined;
    return strict(context, name, typeNamed(type, context.dialect), [asText(text, context)], (value) => {
      context.steps.spend(value.length * 3);
      return compute(value, context);
    });
  };

/** Servers map one letter to one, so ß stays. */
const eachLetter = (change: (letter: string) => string): SqlFunction =>
  ofText('text', (text) =>
    text.replace(/[a-z]+|[^ -~]/giu, (letters) =>
      change(letters).length === letters.length ? change(letters) : letters,
    ),
  );

const concat: SqlFunction = (parts, context, name) => {
  if (parts.length === 0) return undefined;
  if (context.dialect !== 'postgres')
    return strict(
      context,
      name,
      TEXT,
      parts.map((part) => asText(part, context)),
      (...texts) => texts.join(''),
    );
  if (parts.some(({ type }) => type.family === 'other')) return undefined;
  const joined = derived(name, TEXT, parts, (frame) => {
    const texts = parts.map(({ run, type }) => shown(run(frame), type) ?? '');
    context.steps.spend(texts.reduce((steps, { length }) => steps + 40 + length, 0));
    return texts.join('');
  });
  // PostgreSQL never computes it while planning.
  return { ...joined, lastSource: Math.max(0, joined.lastSource) };
};

function commonType(parts: readonly Expression[], context: Context): SqlType | undefined {
  const types = parts.filter((part) => !isUntyped(part)).map(({ type }) => type);
  const [first] = types;
  const isPostgres = context.dialect === 'postgres';
  if (!first) return isPostgres ? TEXT : parts[0]!.type;
  if (types.every(isNumeric)) {
    const has = (test: (type: SqlType) => boolean | undefined): boolean => types.some(test);
    if (types.every(({ name }) => name === 'real')) return first;
    const mixesSigns =
      has(({ isUnsigned, name }) => isUnsigned && name === 'bigint') && has(({ isUnsigned }) => !isUnsigned);
    if (has(({ name }) => name === 'real')) return undefined;
    if (mixesSigns && !has(({ family }) => family !== 'integer')) return mysqlDecimal(0);
    if (has(({ isUnsigned }) => !isUnsigned) && widest(types, context).isUnsigned)
      return typeNamed('bigint', context.dialect);
    return widest(types, context);
  }
  if (!isPostgres && types.some(isText))
    return types.some(({ family }) => /json|float/.test(family)) ? undefined : TEXT;
  if (types.every(({ family }) => family === 'text')) return unlimited(first, context);
  const nameOf = (type: SqlType): string => (isPostgres ? plainName(type) : type.name);
  const isOneType = types.every((type) => kindOf(type) === kindOf(first) && nameOf(type) === nameOf(first));
  return isOneType && first.family !== 'other' ? (isPostgres ? unlimited(first, context) : first) : undefined;
}

const coalesce: SqlFunction = (given, context, name) => {
  const type = given.length > 0 ? commonType(given, context) : undefined;
  if (!type) return undefined;
  const parts = given.map((one) => {
    const part = typed(one, type, context);
    if (type.family === 'text') return asText(part, context);
    return type.name === 'double precision' ? asDouble(part, context) : part;
  });
  return lazy(context, name, type, parts, (frame) => {
    for (const part of parts) {
      const value = part.run(frame);
      if (value !== null) return value;
    }
    return null;
  });
};

const abs: SqlFunction = ([number, ...others], context, name) => {
  if (!number || others.length > 0 || !isNumeric(number.type)) return undefined;
  if (number.type.family === 'decimal' && number.type.isUnsigned) return undefined;
  const type = widest([number.type], context);
  return strict(
    context,
    name,
    type,
    [type.name === 'double precision' ? asDouble(number, context) : number],
    (value) => {
      const size = value.replace(/^-/, '');
      return type.family === 'integer' ? inRange(size, type, context) : size;
    },
  );
};

const round: SqlFunction = ([number, digits, ...others], context, name) => {
  if (!number || others.length > 0 || !isNumeric(number.type)) return undefined;
  const { dialect } = context;
  const { family } = number.type;
  if (!digits && (family === 'float' || (family === 'integer' && dialect === 'postgres'))) {
    const double = asDouble(number, context);
    // Halves go to the even neighbour.
    const nearest = (value: number): number =>
      Math.abs(value % 1) === 0.5 ? 2 * Math.round(value / 2) : Math.round(value);
    return strict(context, name, double.type, [double], (value) =>
      Object.is(nearest(Number(value)), -0) ? unsupported('rounding', number) : String(nearest(Number(value))),
    );
  }
  if (family === 'float' || (digits && (!isConstant(digits) || digits.type.family !== 'integer'))) return undefined;
  const scale = Number(digits ? (digits.run(NO_ROWS) ?? NaN) : 0);
  if (!(Math.abs(scale) <= MOST_ROUNDED_DIGITS)) return undefined;
  const parts = digits ? [number, digits] : [number];
  if (dialect === 'postgres')
    return strict(context, name, typeNamed('numeric', dialect), parts, (value) => rounded(value, scale));
  if (family === 'integer') {
    const type = widest([number.type], context);
    return strict(context, name, type, parts, (value) => inRange(rounded(value, Math.min(0, scale)), type, context));
  }
  const kept = dialect === 'mysql' ? Math.min(scale, number.type.scale!) : scale;
  return strict(context, name, mysqlDecimal(Math.max(0, kept)), parts, (value) => roundedTo(kept, value, number.type));
};

export const FUNCTIONS: ReadonlyMap<string, SqlFunction> = new Map<string, SqlFunction>([
  ['concat', concat],
  ['upper', eachLetter((letter) => letter.toUpperCase())],
  ['lower', eachLetter((letter) => letter.toLowerCase())],
  ['trim', ofText('text', (text) => withoutPadding(text).replace(/^ +/, ''))],
  [
    'length',
    ofText('integer', (text, { dialect }) =>
      String(dialect === 'postgres' ? [...text].length : Buffer.byteLength(text)),
    ),
  ],
  ['char_length', ofText('integer', (text) => String([...text].length))],
  ['coalesce', coalesce],
  [
    'ifnull',
    (parts, context, name) =>
      context.dialect !== 'postgres' && parts.length === 2 ? coalesce(parts, context, name) : undefined,
  ],
  ['abs', abs],
  ['round', round],
]);

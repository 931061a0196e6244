// Values as a failed check shows them.

export interface Finding {
  readonly expected: string;
  readonly observed: string;
}

export const NOT_SET = 'not set';
const MAX_LENGTH = 240;

export const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const shortened = (text: string): string => (text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text);

function written(value: unknown): string {
  if (typeof value === 'string') return /^[\w./:%@=+-]+$/.test(value) ? value : JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(written).join(', ')}]`;
  if (value instanceof Date) return value.toISOString();
  if (!isMap(value)) return String(value);
  const pairs = Object.entries(value).map(([key, inner]) => `${key}: ${written(inner)}`);
  return `{${pairs.join(', ')}}`;
}

/** On one line, like YAML's flow style. */
export const show = (value: unknown): string => (value === undefined ? NOT_SET : shortened(written(value)));

export interface Mismatch {
  readonly path: readonly string[];
  readonly wanted: unknown;
  readonly found: unknown;
}

/** The innermost field in which a value differs from the wanted one. */
export function firstMismatch(
  found: unknown,
  wanted: unknown,
  agrees: (found: unknown, wanted: unknown) => boolean,
  path: readonly string[] = [],
): Mismatch {
  const isPair = Array.isArray(found) && Array.isArray(wanted) && found.length === 1 && wanted.length === 1;
  if (isPair && isMap(wanted[0]))
    return firstMismatch(found[0], wanted[0], agrees, [...path.slice(0, -1), `${path.at(-1) ?? ''}[0]`]);
  if (isMap(wanted) && (isMap(found) || found === undefined)) {
    const key = Object.keys({ ...wanted, ...found }).find((name) => !agrees(found?.[name], wanted[name]));
    if (key !== undefined) return firstMismatch(found?.[key], wanted[key], agrees, [...path, key]);
  }
  return { path, wanted, found };
}

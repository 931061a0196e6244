/**
 * A JSON value as Go's `%v` prints it: `map[a:1 b:[x y]]`, keys sorted. Some refusals of the API server quote patches so.
 */
export function goText(value: unknown): string {
  if (value === null || value === undefined) return '<nil>';
  if (Array.isArray(value)) return `[${value.map(goText).join(' ')}]`;
  if (typeof value === 'object') {
    const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
    return `map[${entries.map(([key, item]) => `${key}:${goText(item)}`).join(' ')}]`;
  }
  return String(value);
}

/** Go's `%T` for a JSON value. */
export function goType(value: unknown): string {
  if (Array.isArray(value)) return '[]interface {}';
  if (typeof value === 'object') return 'map[string]interface {}';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

/** Go's `%#v` for a JSON value: `[]interface {}{"a", 1}`. */
export function goSyntax(value: unknown): string {
  if (value === null || value === undefined) return 'interface {}(nil)';
  if (typeof value !== 'object') return JSON.stringify(value);
  const items = Array.isArray(value)
    ? value.map(goSyntax)
    : Object.entries(value)
        .map(([key, item]) => `${goSyntax(key)}:${goSyntax(item)}`)
        .sort();
  return `${goType(value)}{${items.join(', ')}}`;
}

/** A JSON value where Go was told `%s`, that is, to expect a string: numbers and booleans complain. */
export function stringVerb(value: unknown): string {
  if (typeof value === 'string') return value;
  if (value === null || value === undefined) return '%!s(<nil>)';
  if (typeof value === 'number' || typeof value === 'boolean') return `%!s(${goType(value)}=${value})`;
  if (Array.isArray(value)) return `[${value.map(stringVerb).join(' ')}]`;
  return `map[${Object.entries(value)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, item]) => `${key}:${stringVerb(item)}`)
    .join(' ')}]`;
}

/** The fields in which a Pod or a ConfigMap hands text to a program. */
const TEXT_FIELDS: ReadonlySet<string> = new Set(['command', 'args', 'value', 'data']);

function textsOf(value: unknown, isText = false): string[] {
  if (typeof value === 'string') return isText ? [value] : [];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => textsOf(inner, isText || TEXT_FIELDS.has(key)));
}

/**
 * Whether a command, argument, variable or ConfigMap entry spells out a Secret's value.
 * A part of a longer name or path does not count, because a password for practice may be `redis`.
 * @param encoded in base64, as the Secret holds it
 */
export function reveals(object: object, encoded: string): boolean {
  const secret = Buffer.from(encoded, 'base64').toString().trim();
  if (secret === '') return false;
  const literal = secret.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  const word = new RegExp(`(?<![\\w./$-])${literal}(?![\\w./-])`);
  return textsOf(object).some((text) => word.test(text));
}

/** Replaces `${NAME}` in every text of a value, keys included. Unknown names stay as they are: shells use the same signs. */
export function fill<T>(value: T, vars: Readonly<Record<string, string>>): T {
  if (typeof value === 'string')
    return value.replaceAll(/\$\{([A-Z][A-Z0-9_]*)\}/g, (whole, name: string) => vars[name] ?? whole) as T;
  if (Array.isArray(value)) return value.map((item: unknown) => fill(item, vars)) as T;
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [fill(key, vars), fill(inner as unknown, vars)]),
    ) as T;
  return value;
}

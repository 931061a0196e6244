/** Caches the newest `most` results. A result of undefined is not cached. */
export function remembered<T>(most: number, lookUp: (key: string) => T): (key: string) => T {
  const known = new Map<string, T>();
  return (key) => {
    const before = known.get(key);
    if (before !== undefined) return before;
    const found = lookUp(key);
    if (found !== undefined) known.set(key, found);
    if (known.size > most) known.delete(known.keys().next().value!);
    return found;
  };
}

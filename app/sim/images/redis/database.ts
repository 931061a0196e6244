/** Members with their scores. */
export class SortedSet extends Map<string, number> {
  /** By score, then by name. */
  ranked(): [string, number][] {
    return [...this].sort(([a, x], [b, y]) => x - y || (a < b ? -1 : 1));
  }
}

export type Value = string | string[] | Map<string, string> | Set<string> | SortedSet;
export type Kind = 'string' | 'list' | 'hash' | 'set' | 'zset';

interface Entry {
  value: Value;
  readonly bytes: number;
  /** Milliseconds since 1970. */
  expiresAt?: number;
}

/** An error that a command answers. */
export class RedisError extends Error {}

export function kindOf(value: Value): Kind {
  if (typeof value === 'string') return 'string';
  if (Array.isArray(value)) return 'list';
  return value instanceof SortedSet ? 'zset' : value instanceof Map ? 'hash' : 'set';
}

/** A collection is judged by this many of its items, as MEMORY USAGE does, so that a write costs the same in a large one. */
const SAMPLES = 5;

const lengthOf = (value: Value): number =>
  typeof value === 'string' ? 1 : Array.isArray(value) ? value.length : value.size;

function bytesOf(value: Value): number {
  const samples: unknown[] = [];
  for (const item of typeof value === 'string' ? [value] : value) if (samples.push(item) === SAMPLES) break;
  return Math.round((JSON.stringify(samples).length * lengthOf(value)) / samples.length);
}

/** Keys with values of five kinds; what has expired is gone when somebody looks. */
export class Database {
  /** What `maxmemory` is compared with. An expired key counts until somebody looks. */
  bytes = 0;
  readonly #entries = new Map<string, Entry>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  get now(): number {
    return this.#now();
  }

  keys(): string[] {
    return [...this.#entries.keys()].filter((key) => this.#live(key));
  }

  has(key: string): boolean {
    return this.#live(key) !== undefined;
  }

  value(key: string): Value | undefined {
    return this.#live(key)?.value;
  }

  text(key: string): string | undefined {
    return this.#as<string>(key, 'string');
  }

  list(key: string): string[] | undefined {
    return this.#as<string[]>(key, 'list');
  }

  hash(key: string): Map<string, string> | undefined {
    return this.#as<Map<string, string>>(key, 'hash');
  }

  set(key: string): Set<string> | undefined {
    return this.#as<Set<string>>(key, 'set');
  }

  scores(key: string): SortedSet | undefined {
    return this.#as<SortedSet>(key, 'zset');
  }

  /** An empty collection is no key at all. */
  put(key: string, value: Value, expiresAt = this.#live(key)?.expiresAt): void {
    if (lengthOf(value) === 0) return this.#delete(key);
    const bytes = 64 + key.length + bytesOf(value);
    this.bytes += bytes - (this.#entries.get(key)?.bytes ?? 0);
    this.#entries.set(key, { value, bytes, ...(expiresAt === undefined ? {} : { expiresAt }) });
  }

  /** A new value without a time to live. */
  replace(key: string, value: Value): void {
    this.#delete(key);
    this.put(key, value);
  }

  remove(key: string): boolean {
    const isThere = this.has(key);
    this.#delete(key);
    return isThere;
  }

  clear(): void {
    this.#entries.clear();
    this.bytes = 0;
  }

  /** Removes the oldest key, or the oldest that expires. @returns whether there was one */
  evict(isAnyKey: boolean): boolean {
    for (const [key, { expiresAt }] of this.#entries) {
      if (!isAnyKey && expiresAt === undefined) continue;
      this.#delete(key);
      return true;
    }
    return false;
  }

  expiryOf(key: string): number | undefined {
    return this.#live(key)?.expiresAt;
  }

  expire(key: string, at: number | undefined): boolean {
    const entry = this.#live(key);
    if (!entry) return false;
    if (at === undefined) delete entry.expiresAt;
    else entry.expiresAt = at;
    return true;
  }

  #live(key: string): Entry | undefined {
    const entry = this.#entries.get(key);
    if (entry?.expiresAt === undefined || entry.expiresAt > this.#now()) return entry;
    this.#delete(key);
    return undefined;
  }

  #delete(key: string): void {
    this.bytes -= this.#entries.get(key)?.bytes ?? 0;
    this.#entries.delete(key);
  }

  #as<T extends Value>(key: string, kind: Kind): T | undefined {
    const value = this.#live(key)?.value;
    if (value !== undefined && kindOf(value) !== kind)
      throw new RedisError('WRONGTYPE Operation against a key holding the wrong kind of value');
    return value as T | undefined;
  }
}

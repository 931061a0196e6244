import type { Random } from '../../../base/clock/index.ts';
import { RedisError } from './errors.ts';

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
  expiresAt: number | undefined;
}

/** What a database needs of its server. */
export interface DatabaseHost {
  readonly random: Random;
  now(): number;
  /** While writes are replayed nothing expires, since a later one may have renewed it. */
  isReplaying(): boolean;
  /** A key has expired or was evicted. */
  onDrop(key: string): void;
}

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
  /** How many items commands have changed, which the save points count. */
  changes = 0;
  readonly #entries = new Map<string, Entry>();
  /** The keys, the least recently used first. */
  readonly #byUse = new Set<string>();
  readonly #host: DatabaseHost;

  constructor(host: DatabaseHost) {
    this.#host = host;
  }

  get now(): number {
    return this.#host.now();
  }

  /** Also those that have expired unseen. */
  get entries(): ReadonlyMap<string, Readonly<Entry>> {
    return this.#entries;
  }

  keys(): string[] {
    return [...this.#entries.keys()].filter((key) => this.#live(key));
  }

  has(key: string): boolean {
    return this.#live(key) !== undefined;
  }

  value(key: string): Value | undefined {
    const entry = this.#live(key);
    if (entry) this.#use(key);
    return entry?.value;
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

  /** Keeps the time to live. An empty collection is no key at all. */
  put(key: string, value: Value, changes = 1): void {
    this.#store(key, value, this.#live(key)?.expiresAt);
    this.changes += changes;
  }

  replace(key: string, value: Value, expiresAt?: number): void {
    this.#store(key, value, expiresAt);
    this.changes++;
  }

  rename(from: string, to: string): void {
    const { value, expiresAt } = this.#live(from)!;
    this.#delete(from);
    this.replace(to, value, expiresAt);
  }

  remove(key: string): boolean {
    if (!this.has(key)) return false;
    this.#delete(key);
    this.changes++;
    return true;
  }

  clear(): void {
    this.changes += this.#entries.size;
    this.#entries.clear();
    this.#byUse.clear();
    this.bytes = 0;
  }

  /** Removes the least recently used key, or such a key that expires. @returns whether there was one */
  evict(isAnyKey: boolean): boolean {
    for (const key of this.#byUse) {
      if (!isAnyKey && this.#entries.get(key)!.expiresAt === undefined) continue;
      this.#drop(key);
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
    if (at !== undefined && at <= this.now && !this.#host.isReplaying()) return this.remove(key);
    entry.expiresAt = at;
    this.changes++;
    return true;
  }

  /** Takes them out of `items`. */
  takeAtRandom(items: string[], most: number): string[] {
    const taken: string[] = [];
    while (items.length > 0 && taken.length < most) {
      const at = this.#host.random.int(items.length);
      taken.push(items[at]!);
      items[at] = items.at(-1)!;
      items.pop();
    }
    return taken;
  }

  #store(key: string, value: Value, expiresAt: number | undefined): void {
    if (lengthOf(value) === 0) return this.#delete(key);
    const bytes = 64 + key.length + bytesOf(value);
    this.bytes += bytes - (this.#entries.get(key)?.bytes ?? 0);
    this.#entries.set(key, { value, bytes, expiresAt });
    this.#use(key);
  }

  #use(key: string): void {
    this.#byUse.delete(key);
    this.#byUse.add(key);
  }

  #live(key: string): Entry | undefined {
    const entry = this.#entries.get(key);
    if (entry?.expiresAt === undefined || entry.expiresAt >= this.now || this.#host.isReplaying()) return entry;
    this.#drop(key);
    return undefined;
  }

  #drop(key: string): void {
    this.#delete(key);
    this.#host.onDrop(key);
  }

  #delete(key: string): void {
    this.bytes -= this.#entries.get(key)?.bytes ?? 0;
    this.#entries.delete(key);
    this.#byUse.delete(key);
  }

  #as<T extends Value>(key: string, kind: Kind): T | undefined {
    const value = this.value(key);
    if (value !== undefined && kindOf(value) !== kind)
      throw new RedisError('WRONGTYPE Operation against a key holding the wrong kind of value');
    return value as T | undefined;
  }
}

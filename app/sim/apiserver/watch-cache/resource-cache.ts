import { SortedKeys } from '../../../base/collections/index.ts';
import type { Change, WatchBatch } from '../../etcd/store.ts';
import type { StoredObject } from '../registry/stored-object.ts';
import { History, type HistoryEntry, type HistorySource } from './history.ts';
import { Watcher, type WatchFilter } from './watcher.ts';

/** So many objects tell what one of their kind weighs. */
const SAMPLE = 5;
/** Kinds that come and go so fast that they are watched in the store itself. models pkg/kubeapiserver: DefaultWatchCacheSizes */
const UNCACHED = ['/registry/events/'];

/**
 * All objects of one kind, in memory, and who watches them.
 *
 * ```
 *   objects   key ─▶ value              history  [ rev 811 ][ rev 812 ] …   what late watches replay
 *   byField   spec.nodeName ─▶ keys     watchers: unindexed, and by `spec.nodeName=worker-1` and its like
 * ```
 *
 * models apiserver/pkg/storage/cacher. Fed synchronously by the store, so it is never behind.
 */
export class ResourceCache {
  readonly #prefix: string;
  readonly #objects = new Map<string, StoredObject>();
  readonly #history: History;
  readonly #unindexed = new Set<Watcher>();
  readonly #indexed = new Map<string, Map<string, Set<Watcher>>>();
  readonly #fieldOf: (value: StoredObject, field: string) => string;
  readonly #keys = new SortedKeys();
  /** Keys by a field's value, for the fields that were asked for once. */
  readonly #byField = new Map<string, Map<string, Set<string>>>();

  /** @param prefix `/registry/pods/` */
  constructor(prefix: string, fieldOf: (value: StoredObject, field: string) => string, source: HistorySource) {
    this.#prefix = prefix;
    this.#history = new History(source, this.isCached);
    this.#fieldOf = fieldOf;
  }

  get size(): number {
    return this.#objects.size;
  }

  /** What one takes in JSON, by a few of them. */
  get averageBytes(): number {
    const some: number[] = [];
    for (const value of this.#objects.values()) if (some.push(value.encode().length) === SAMPLE) break;
    return some.reduce((sum, bytes) => sum + bytes, 0) / Math.max(1, some.length);
  }

  get watcherCount(): number {
    let count = this.#unindexed.size;
    for (const values of this.#indexed.values()) for (const group of values.values()) count += group.size;
    return count;
  }

  /** @param key `namespace/name` or `name` */
  get(key: string): StoredObject | undefined {
    return this.#objects.get(key);
  }

  /** In the order of keys, all or those of a namespace. */
  *values(namespace?: string): Generator<StoredObject> {
    for (const key of this.#keys.range(...rangeOf(namespace))) yield this.#objects.get(key)!;
  }

  /** So many values of a namespace (or all), from a key on, and how many come after them: without a look at those. */
  page(
    namespace: string | undefined,
    start: string,
    limit: number,
  ): { readonly values: StoredObject[]; readonly remaining: number } {
    const [first, end] = rangeOf(namespace);
    const values: StoredObject[] = [];
    if (limit > 0) {
      for (const key of this.#keys.range(first + start, end)) if (values.push(this.#objects.get(key)!) >= limit) break;
    }
    return {
      values,
      remaining: Math.max(0, this.#keys.countBefore(end) - this.#keys.countBefore(first + start) - values.length),
    };
  }

  /** Those whose field has a value, `spec.nodeName` and `worker-1`, in no order. The first question makes the index. */
  *withField(field: string, value: string): Generator<StoredObject> {
    let index = this.#byField.get(field);
    if (!index) {
      this.#byField.set(field, (index = new Map()));
      for (const [key, object] of this.#objects) setIn(index, this.#fieldOf(object, field), key);
    }
    for (const key of index.get(value) ?? []) yield this.#objects.get(key)!;
  }

  apply(change: Change, batch: WatchBatch): void {
    const key = change.key.slice(this.#prefix.length);
    const previous = this.#objects.get(key);
    const current = change.current?.value as StoredObject | undefined;
    if (current) this.#objects.set(key, current);
    else this.#objects.delete(key);
    if (current && !previous) this.#keys.add(key);
    if (previous && !current) this.#keys.remove(key);
    for (const [field, index] of this.#byField) {
      const before = previous && this.#fieldOf(previous, field);
      const now = current && this.#fieldOf(current, field);
      if (before === now) continue;
      if (before !== undefined) index.get(before)?.delete(key);
      if (now !== undefined) setIn(index, now, key);
    }
    const entry: HistoryEntry = { revision: batch.revision, current, previous, cause: batch.cause };
    this.#history.add(entry);
    for (const watcher of this.#candidates(previous, current)) this.#offer(watcher, entry);
  }

  /**
   * Opens a watch. `from` undefined: the present state as ADDED events first; otherwise everything after that revision.
   * One that begins before what is remembered is open too, and fails at once: a watch that was let in is told so in its stream.
   */
  watch(filter: WatchFilter, from: number | undefined, revision: number): Watcher {
    const watcher = new Watcher(filter, from);
    if (from === undefined) {
      for (const value of this.values(filter.namespace))
        if (filter.matches(value)) watcher.push({ type: 'ADDED', revision, value, cause: [] });
    } else {
      const refusal = this.#history.refuse(from, revision);
      if (refusal) {
        watcher.fail(refusal);
        return watcher;
      }
      for (const entry of this.#history.after(from)) this.#offer(watcher, entry);
    }
    this.#groupOf(watcher, true)!.add(watcher);
    return watcher;
  }

  unwatch(watcher: Watcher): void {
    watcher.close();
    this.#groupOf(watcher, false)?.delete(watcher);
  }

  closeAll(): void {
    for (const watcher of this.#allWatchers()) this.unwatch(watcher);
  }

  /** Events up to this revision can no longer be replayed. */
  forget(revision: number): void {
    this.#history.forget(revision);
  }

  trimHistory(revision: number): void {
    this.#history.trim(revision);
  }

  get isCached(): boolean {
    return !UNCACHED.includes(this.#prefix);
  }

  /** Nothing before this revision can be replayed, nor anything of what was after it once. */
  restart(revision: number, lost: number): void {
    this.#history.restart(revision, lost);
  }

  #allWatchers(): Watcher[] {
    return [
      ...this.#unindexed,
      ...[...this.#indexed.values()].flatMap((values) => [...values.values()].flatMap((group) => [...group])),
    ];
  }

  #groupOf(watcher: Watcher, create: boolean): Set<Watcher> | undefined {
    if (!watcher.filter.index) return this.#unindexed;
    const [field, value] = watcher.filter.index;
    let values = this.#indexed.get(field);
    if (!values && create) this.#indexed.set(field, (values = new Map()));
    let group = values?.get(value);
    if (!group && create) values!.set(value, (group = new Set()));
    return group;
  }

  #candidates(previous: StoredObject | undefined, current: StoredObject | undefined): Iterable<Watcher> {
    if (this.#indexed.size === 0) return [...this.#unindexed];
    const candidates = [...this.#unindexed];
    for (const [field, values] of this.#indexed) {
      const before = previous && this.#fieldOf(previous, field);
      const now = current && this.#fieldOf(current, field);
      if (before !== undefined) for (const watcher of values.get(before) ?? NOBODY) candidates.push(watcher);
      if (now !== undefined && now !== before)
        for (const watcher of values.get(now) ?? NOBODY) candidates.push(watcher);
    }
    return candidates;
  }

  /** An object that comes to match is ADDED, one that no longer matches is DELETED, whatever happened to it. */
  #offer(watcher: Watcher, { current, previous, revision, cause }: HistoryEntry): void {
    const { filter } = watcher;
    if (revision <= watcher.from) return;
    const before = previous !== undefined && sees(filter, previous);
    const after = current !== undefined && sees(filter, current);
    if (after) watcher.push({ type: before ? 'MODIFIED' : 'ADDED', revision, value: current!, cause });
    else if (before)
      watcher.push({ type: 'DELETED', revision, value: deletedValue(current ?? previous!, revision), cause });
  }
}

const NOBODY: readonly Watcher[] = [];

function sees(filter: WatchFilter, value: StoredObject): boolean {
  return (
    (filter.namespace === undefined || value.object.metadata.namespace === filter.namespace) && filter.matches(value)
  );
}

function setIn(index: Map<string, Set<string>>, value: string, key: string): void {
  const keys = index.get(value);
  if (keys) keys.add(key);
  else index.set(value, new Set([key]));
}

const deletedValues = new WeakMap<StoredObject, StoredObject>();

/** The last state, with the revision of its deletion. */
function deletedValue(value: StoredObject, revision: number): StoredObject {
  if (value.object.metadata.resourceVersion === String(revision)) return value;
  const known = deletedValues.get(value);
  if (known?.object.metadata.resourceVersion === String(revision)) return known;
  const made = value.at(String(revision));
  deletedValues.set(value, made);
  return made;
}

/** The keys of a namespace, or all: from the first on, before the second. */
function rangeOf(namespace: string | undefined): readonly [string, string] {
  // `0` is the letter after `/`.
  return namespace === undefined ? ['', '\u{10ffff}'] : [`${namespace}/`, `${namespace}0`];
}

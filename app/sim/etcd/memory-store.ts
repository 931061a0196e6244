import { SortedKeys } from '../../base/collections/index.ts';
import { toDisposable, type Disposable } from '../../base/lifecycle/index.ts';
import type { Cause } from '../../contracts/trace/index.ts';
import {
  CompactedError,
  FutureRevisionError,
  valueSize,
  type Change,
  type Compare,
  type KeyValue,
  type Op,
  type RangeOptions,
  type RangeResult,
  type Revision,
  type Store,
  type StoreObserver,
  type Txn,
  type TxnResult,
  type WatchBatch,
} from './store.ts';

/** What one state of a key takes on average, by the size of the database of a real small cluster. */
const BYTES_A_VERSION = 2_400;
const bytesOf = (item: KeyValue | undefined): number => Math.max(BYTES_A_VERSION, valueSize(item?.value));

/** A key's state at one revision; no `item` is a tombstone: deleted here. */
interface HistoryEntry {
  readonly revision: Revision;
  readonly item: KeyValue | undefined;
}

export interface StoreContent {
  readonly revision: Revision;
  readonly items: readonly KeyValue[];
}

/**
 * The MVCC store, in memory.
 *
 * ```
 *  index     /registry/pods/default/web ──▶ history  [ rev 7 put ][ rev 9 put ][ rev 12 † ][ rev 15 put ]
 *  (sorted)  /registry/pods/default/api ──▶ history  [ rev 8 put ]
 *
 *  log       … [ rev 13 ] [ rev 14 ] [ rev 15 ]      one batch a revision: what watches replay and follow
 *                 ▲ compacted + 1
 * ```
 *
 * models go.etcd.io/etcd/server/storage/mvcc: keyIndex, watchableStore (as one log, which a store in memory can afford)
 *
 * Invariants: those of {@link Store}, and
 * 5. A history never holds two entries of one revision; the last entry is the state now.
 * 6. After compaction at N a history keeps at most one entry ≤ N: the one that is visible at N, unless it is a tombstone.
 */
export class MemoryStore implements Store {
  #keys = new SortedKeys();
  readonly #histories = new Map<string, HistoryEntry[]>();
  readonly #subscribers = new Set<(batch: WatchBatch) => void>();
  readonly #observer: StoreObserver;
  #log: WatchBatch[] = [];
  #revision: Revision = 1;
  #compacted: Revision = 0;
  #liveKeys = 0;
  #bytes = 0;

  /**
   * @param observer told of every transaction; what it returns is the cause that watchers get (the trace's events).
   * @param content what is there already; what was before its revision counts as compacted.
   */
  constructor(observer: StoreObserver = (batch) => batch.cause, content?: StoreContent) {
    this.#observer = observer;
    if (content) this.#load(content);
  }

  get revision(): Revision {
    return this.#revision;
  }

  get compacted(): Revision {
    return this.#compacted;
  }

  /** How many keys exist now. */
  get size(): number {
    return this.#liveKeys;
  }

  /** What the states of keys take in the database, past ones and deletions too. */
  get bytes(): number {
    return this.#bytes;
  }

  range(key: string, options: RangeOptions = {}): RangeResult {
    const at = options.at ?? this.#revision;
    if (at > this.#revision) throw new FutureRevisionError();
    if (at < this.#compacted) throw new CompactedError(this.#compacted);
    const items: KeyValue[] = [];
    let count = 0;
    const keys = options.end === undefined ? [key] : this.#keys.range(key, options.end);
    for (const candidate of keys) {
      const item = this.#stateAt(candidate, at);
      if (!item) continue;
      count++;
      if (!options.countOnly && (options.limit === undefined || items.length < options.limit)) items.push(item);
    }
    return { revision: this.#revision, items, count, more: !options.countOnly && count > items.length };
  }

  txn(txn: Txn, cause: Cause): TxnResult {
    const succeeded = txn.compare.every((compare) => this.#holds(compare));
    const operations = succeeded ? txn.success : (txn.failure ?? []);
    const next = this.#revision + 1;
    const changes: Change[] = [];
    for (const operation of operations) this.#apply(operation, next, changes);
    // Kept for good in the log: a copy has no room for more, which would be most of it.
    const done = changes.slice();
    if (done.length > 0) this.#commit(next, done, cause);
    return { succeeded, revision: this.#revision, changes: done };
  }

  /** Gives a number to a change outside etcd. No watch reports it. */
  commitEmptyRevision(): void {
    this.#commit(this.#revision + 1, [], []);
  }

  watch(options: { key: string; end?: string; from: Revision }, signal: AbortSignal): AsyncIterable<WatchBatch> {
    return this.#follow(options, signal);
  }

  subscribe(listener: (batch: WatchBatch) => void): Disposable {
    this.#subscribers.add(listener);
    return toDisposable(() => this.#subscribers.delete(listener));
  }

  compact(revision: Revision): void {
    if (revision > this.#revision) throw new FutureRevisionError();
    if (revision <= this.#compacted) throw new CompactedError(this.#compacted);
    this.#compacted = revision;
    this.#log = this.#log.filter((batch) => batch.revision > revision);
    for (const [key, history] of this.#histories) {
      const visible = lastAtOrBefore(history, revision);
      const keepFrom = visible < 0 ? 0 : history[visible]!.item ? visible : visible + 1;
      if (keepFrom === 0) continue;
      for (const { item } of history.splice(0, keepFrom)) this.#bytes -= bytesOf(item);
      if (history.length > 0) continue;
      this.#histories.delete(key);
      this.#keys.remove(key);
    }
  }

  /** All that is there now. */
  get content(): StoreContent {
    return {
      revision: this.#revision,
      items: [...this.#keys.range('', '\u{10ffff}')].flatMap((key) => this.#stateAt(key, this.#revision) ?? []),
    };
  }

  /** Another content takes the place of this one, as from a backup: subscribers hear what that changes, in one batch. */
  replace(content: StoreContent): void {
    const wanted = new Map(content.items.map((item) => [item.key, item]));
    const changes: Change[] = [];
    for (const previous of this.content.items)
      if (!wanted.has(previous.key)) changes.push({ type: 'delete', key: previous.key, previous });
    for (const current of content.items) {
      const previous = this.#stateAt(current.key, this.#revision);
      if (
        previous?.modRevision === current.modRevision &&
        Buffer.compare(previous.value.encode(), current.value.encode()) === 0
      )
        continue;
      changes.push({ type: 'put', key: current.key, current, ...(previous ? { previous } : {}) });
    }
    this.#load(content);
    const batch: WatchBatch = { revision: content.revision, changes, cause: [], isRestore: true };
    this.#observer(batch);
    for (const subscriber of [...this.#subscribers]) subscriber(batch);
  }

  #load({ revision, items }: StoreContent): void {
    this.#histories.clear();
    this.#keys = new SortedKeys();
    this.#log = [];
    this.#revision = revision;
    this.#compacted = revision > 1 ? revision : 0;
    this.#liveKeys = items.length;
    this.#bytes = items.reduce((sum, item) => sum + bytesOf(item), 0);
    for (const item of items) {
      this.#histories.set(item.key, [{ revision: item.modRevision, item }]);
      this.#keys.add(item.key);
    }
  }

  #stateAt(key: string, at: Revision): KeyValue | undefined {
    const history = this.#histories.get(key);
    if (!history) return undefined;
    const last = history[history.length - 1]!;
    if (last.revision <= at) return last.item;
    return history[lastAtOrBefore(history, at)]?.item;
  }

  #holds({ key, target, result, to }: Compare): boolean {
    const actual = this.#stateAt(key, this.#revision)?.[target] ?? 0;
    if (result === '=') return actual === to;
    if (result === '!=') return actual !== to;
    return result === '>' ? actual > to : actual < to;
  }

  #apply(operation: Op, revision: Revision, changes: Change[]): void {
    if (operation.type === 'put') {
      const previous = this.#pending(operation.key, changes);
      const value = typeof operation.value === 'function' ? operation.value(revision) : operation.value;
      const current: KeyValue = {
        // All versions hold the same text, whose hash is known.
        key: previous?.key ?? operation.key,
        value,
        createRevision: previous?.createRevision ?? revision,
        modRevision: revision,
        version: (previous?.version ?? 0) + 1,
        lease: operation.lease,
      };
      changes.push({ type: 'put', key: current.key, current, previous });
      return;
    }
    const keys = operation.end === undefined ? [operation.key] : [...this.#keys.range(operation.key, operation.end)];
    for (const key of keys) {
      const previous = this.#pending(key, changes);
      if (previous) changes.push({ type: 'delete', key, previous });
    }
  }

  /** The key's state as the operations so far would leave it. */
  #pending(key: string, changes: readonly Change[]): KeyValue | undefined {
    for (let i = changes.length - 1; i >= 0; i--) if (changes[i]!.key === key) return changes[i]!.current;
    return this.#stateAt(key, this.#revision);
  }

  #commit(revision: Revision, changes: readonly Change[], cause: Cause): void {
    for (const change of changes) this.#remember(change, revision);
    this.#revision = revision;
    const batch: WatchBatch = { revision, changes, cause };
    const told: WatchBatch = { revision, changes, cause: this.#observer(batch) };
    this.#log.push(told);
    for (const subscriber of [...this.#subscribers]) subscriber(told);
  }

  #remember(change: Change, revision: Revision): void {
    const entry: HistoryEntry = { revision, item: change.current };
    const history = this.#histories.get(change.key);
    const last = history?.[history.length - 1];
    const existed = last?.item !== undefined;
    if (!history) {
      this.#histories.set(change.key, [entry]);
      this.#keys.add(change.key);
    } else if (last?.revision === revision) history[history.length - 1] = entry;
    else history.push(entry);
    this.#bytes += bytesOf(entry.item) - (last?.revision === revision ? bytesOf(last.item) : 0);
    if (existed !== (change.current !== undefined)) this.#liveKeys += change.current ? 1 : -1;
  }

  async *#follow(
    options: { key: string; end?: string; from: Revision },
    signal: AbortSignal,
  ): AsyncGenerator<WatchBatch> {
    if (options.from <= this.#compacted) throw new CompactedError(this.#compacted);
    const inRange = (key: string): boolean =>
      options.end === undefined ? key === options.key : key >= options.key && key < options.end;
    const narrow = (batch: WatchBatch): WatchBatch | undefined => {
      const changes = batch.changes.filter((change) => inRange(change.key));
      return batch.revision < options.from || changes.length === 0 ? undefined : { ...batch, changes };
    };
    const queue = this.#log.map(narrow).filter((batch) => batch !== undefined);
    let wake: (() => void) | undefined;
    const subscription = this.subscribe((batch) => {
      const narrowed = narrow(batch);
      if (!narrowed) return;
      queue.push(narrowed);
      wake?.();
    });
    const onAbort = (): void => wake?.();
    signal.addEventListener('abort', onAbort);
    try {
      while (!signal.aborted) {
        const batch = queue.shift();
        if (batch) yield batch;
        else await new Promise<void>((resolve) => (wake = resolve));
      }
    } finally {
      subscription.dispose();
      signal.removeEventListener('abort', onAbort);
    }
  }
}

/** Index of the last entry with a revision ≤ `at`; -1 when there is none. */
function lastAtOrBefore(history: readonly HistoryEntry[], at: Revision): number {
  let low = 0;
  let high = history.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (history[middle]!.revision <= at) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

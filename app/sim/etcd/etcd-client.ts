import { DisposableStore, Emitter, type Disposable } from '../../base/lifecycle/index.ts';
import type { Clock } from '../../base/clock/index.ts';
import type { Cause } from '../../contracts/trace/index.ts';
import type { Etcd } from './etcd.ts';
import {
  UnavailableError,
  type Change,
  type RangeOptions,
  type RangeResult,
  type Revision,
  type Store,
  type Txn,
  type TxnResult,
  type WatchBatch,
} from './store.ts';

/** Who misses more gets a snapshot in place of the single changes. models etcd's --snapshot-catchup-entries */
const CATCH_UP_ENTRIES = 5_000;

/**
 * etcd as one API server finds it, through the members in its `--etcd-servers`.
 *
 * Invariants
 * 1. It reads and writes only through a member that has a leader.
 * 2. Its subscribers have seen a prefix of the one committed history, and all of it whenever a call succeeds.
 */
export class EtcdClient implements Store, Disposable {
  readonly #etcd: Etcd;
  readonly #machine: string;
  readonly #life = new DisposableStore();
  readonly #onDidCommit = this.#life.add(new Emitter<WatchBatch>());
  readonly subscribe = this.#onDidCommit.event;
  readonly #onDidChange = this.#life.add(new Emitter<void>());
  /** Fires when `isServed` or `hasQuorum` may have changed. */
  readonly onDidChange = this.#onDidChange.event;
  readonly #onDidFail = this.#life.add(new Emitter<Error>());
  /** A call found no member with a leader. */
  readonly onDidFail = this.#onDidFail.event;
  #endpoints: readonly string[];
  #missed: WatchBatch[] = [];

  constructor(etcd: Etcd, machine: string, endpoints: readonly string[]) {
    this.#etcd = etcd;
    this.#machine = machine;
    this.#endpoints = endpoints;
    this.#life.add(etcd.subscribe((batch) => this.#receive(batch)));
    this.#life.add(etcd.members.onDidChange(() => this.#follow()));
  }

  get revision(): Revision {
    return this.#etcd.revision;
  }

  get compacted(): Revision {
    return this.#etcd.compacted;
  }

  /** Reads and writes work. */
  get isServed(): boolean {
    const { members } = this.#etcd;
    return this.#endpoints.some((member) => members.hasLeader(member) && members.reaches(this.#machine, member));
  }

  /** It reaches a member of a majority, which may still be electing its leader. */
  get hasQuorum(): boolean {
    const { members } = this.#etcd;
    return this.#endpoints.some((member) => members.isInMajority(member) && members.reaches(this.#machine, member));
  }

  /** Its subscribers have seen everything that was committed. */
  get isCurrent(): boolean {
    return this.#missed.length === 0;
  }

  /** False: its member did not return in time. */
  async whenServed(timeoutMs: number, clock: Clock): Promise<boolean> {
    const returned = new AbortController();
    const subscription = this.#life.add(this.onDidChange(() => this.isServed && returned.abort()));
    await clock.sleep(timeoutMs, returned.signal).catch(() => {});
    this.#life.release(subscription);
    return returned.signal.aborted;
  }

  useEndpoints(members: readonly string[]): void {
    this.#endpoints = members;
    this.#follow();
  }

  range(key: string, options?: RangeOptions): RangeResult {
    return this.#reached().range(key, options);
  }

  txn(txn: Txn, cause: Cause): TxnResult {
    return this.#reached().txn(txn, cause);
  }

  watch(options: { key: string; end?: string; from: Revision }, signal: AbortSignal): AsyncIterable<WatchBatch> {
    return this.#reached().watch(options, signal);
  }

  compact(revision: Revision): void {
    this.#reached().compact(revision);
  }

  grantLease(ttlSeconds: number): number {
    return this.#reached().grantLease(ttlSeconds);
  }

  dispose(): void {
    this.#life.dispose();
  }

  #reached(): Etcd {
    if (this.isServed) return this.#etcd;
    const error = new UnavailableError();
    this.#onDidFail.fire(error);
    throw error;
  }

  #receive(batch: WatchBatch): void {
    if (this.isServed) {
      this.#catchUp();
      this.#onDidCommit.fire(batch);
    } else if (this.#missed.push(batch) > CATCH_UP_ENTRIES) this.#missed = [snapshotOf(this.#missed)];
  }

  #follow(): void {
    if (this.isServed) this.#catchUp();
    this.#onDidChange.fire();
  }

  #catchUp(): void {
    if (!this.isCurrent) for (const batch of this.#missed.splice(0)) this.#onDidCommit.fire(batch);
  }
}

/** One batch with the net effect of many. */
function snapshotOf(batches: readonly WatchBatch[]): WatchBatch {
  const byKey = new Map<string, Change>();
  for (const change of batches.flatMap(({ changes }) => changes))
    byKey.set(change.key, { ...change, previous: (byKey.get(change.key) ?? change).previous });
  const changes = [...byKey.values()].filter(({ previous, current }) => previous ?? current);
  return { revision: batches.at(-1)!.revision, changes, cause: [], isRestore: true };
}

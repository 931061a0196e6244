import { DisposableStore, Emitter } from '../../base/lifecycle/index.ts';
import type { Clock, Random } from '../../base/clock/index.ts';
import type { Cause } from '../../contracts/trace/index.ts';
import type { Component, Inspection } from '../machinery/component.ts';
import { Leases } from './leases.ts';
import { Members } from './members.ts';
import { MemberSwitch } from './member-switch.ts';
import { MemoryStore, type StoreContent } from './memory-store.ts';
import {
  NoSpaceError,
  UnavailableError,
  type RangeOptions,
  type RangeResult,
  type Revision,
  type Store,
  type StoreObserver,
  type Txn,
  type TxnResult,
  type WatchBatch,
} from './store.ts';

const DEFAULT_QUOTA_BYTES = 2 * 1024 ** 3;
const EMPTY_BYTES = 65_536;

/** What lies in a member's data directory. */
export interface DataDirectory {
  /** The cluster that wrote it, or the backup that it was made from. */
  readonly cluster: string;
  readonly content: StoreContent;
}

/**
 * etcd as the API server meets it: the store behind members that can be stopped. Its disk outlives a stop, so nothing is
 * lost; while there is no quorum, every call throws UnavailableError.
 *
 * Members keep the same keys, so one store stands for all of them. A member that was given another data directory belongs to
 * another cluster: once a majority does, that cluster's keys are served.
 */
export class Etcd implements Store, Component {
  readonly id = 'etcd';
  readonly members: Members;
  /** A switch for each member. */
  readonly switches: readonly MemberSwitch[];
  readonly leases: Leases;
  /** What is on disk; for the simulated hardware, which does not go through etcd's door. */
  readonly disk: MemoryStore;
  /** models --quota-backend-bytes */
  quotaBytes = DEFAULT_QUOTA_BYTES;
  alarm: 'NOSPACE' | undefined;
  #largest = 0;
  /** Whose keys are served. */
  #cluster = 'first#1';
  readonly #found = new Map<string, StoreContent>();
  readonly #isFull: () => boolean;
  readonly #onDidChange = new Emitter<boolean>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #disposables = new DisposableStore();
  readonly #onDidRaiseAlarm = this.#disposables.add(new Emitter<void>());
  readonly onDidRaiseAlarm = this.#onDidRaiseAlarm.event;

  constructor(options: {
    members: readonly string[];
    clock: Clock;
    random: Random;
    observer?: StoreObserver;
    content?: StoreContent;
    isFull?: () => boolean;
    reaches?: Members['reaches'];
  }) {
    this.#isFull = options.isFull ?? (() => false);
    this.disk = new MemoryStore(options.observer, options.content);
    this.leases = this.#disposables.add(new Leases(options.clock, this.disk, () => this.running));
    this.leases.resume(options.content?.items ?? []);
    this.members = this.#disposables.add(
      new Members(options.members, options.clock, options.random, {
        cluster: this.#cluster,
        revision: () => this.disk.revision,
        reaches: options.reaches,
      }),
    );
    let was = this.running;
    this.#disposables.add(
      this.members.onDidChange(() => {
        this.#serve(this.members.cluster);
        if (this.running !== was) this.#onDidChange.fire((was = this.running));
      }),
    );
    this.switches = options.members.map((name) => this.#disposables.add(new MemberSwitch(name, this.members)));
  }

  get instances(): readonly MemberSwitch[] {
    return this.switches;
  }

  /** Whose keys are served now. */
  get cluster(): string {
    return this.#cluster.split('#')[0]!;
  }

  get running(): boolean {
    return this.members.available;
  }

  /** Why members that run do not serve. */
  get role(): 'electing' | 'alone' | undefined {
    if (this.running) return undefined;
    if (this.members.hasQuorum) return 'electing';
    return this.members.list.length < 2 ? undefined : 'alone';
  }

  get revision(): Revision {
    return this.disk.revision;
  }

  get compacted(): Revision {
    return this.disk.compacted;
  }

  start(): void {
    for (const member of this.members.list) this.members.setRunning(member.name, true);
  }

  stop(): void {
    // The leader goes last, so that no election begins on the way.
    const { list, leader } = this.members;
    for (const { name } of list) if (name !== leader) this.members.setRunning(name, false);
    if (leader !== undefined) this.members.setRunning(leader, false);
  }

  range(key: string, options?: RangeOptions): RangeResult {
    this.#check();
    return this.disk.range(key, options);
  }

  /** What one member answers without asking the others: a serializable read. */
  rangeAt(member: string, key: string, options: RangeOptions = {}): RangeResult {
    const { revision = 0 } = this.members.list.find(({ name }) => name === member) ?? {};
    return this.disk.range(key, {
      ...options,
      at: options.at ?? (revision < this.compacted ? this.revision : revision),
    });
  }

  /**
   * Only what frees space is done while there is none. Whoever exceeds the quota raises the alarm, which stays on until it is
   * disarmed. models server/etcdserver: quota, and apply: applierV3Capped
   */
  txn(txn: Txn, cause: Cause): TxnResult {
    this.#check();
    if ([...txn.success, ...(txn.failure ?? [])].some(({ type }) => type === 'put')) {
      if (this.databaseBytes > this.quotaBytes && !this.alarm) {
        this.alarm = 'NOSPACE';
        this.#onDidRaiseAlarm.fire();
      }
      if (this.alarm || this.#isFull()) throw new NoSpaceError();
    }
    return this.disk.txn(txn, cause);
  }

  grantLease(ttlSeconds: number): number {
    this.#check();
    return this.leases.grant(this.leases.nextId(), ttlSeconds).id;
  }

  watch(options: { key: string; end?: string; from: Revision }, signal: AbortSignal): AsyncIterable<WatchBatch> {
    this.#check();
    return this.disk.watch(options, signal);
  }

  subscribe(listener: (batch: WatchBatch) => void): { dispose(): void } {
    return this.disk.subscribe(listener);
  }

  get content(): StoreContent {
    return this.disk.content;
  }

  /**
   * Gives a member that does not run another data directory. Members that were given the same one are of the same cluster.
   * False: the others go on as another cluster, and this member cannot be of it.
   */
  mount(member: string, { cluster, content }: DataDirectory): boolean {
    const { cluster: leading } = this.members;
    const [base, count] = this.#cluster.split('#');
    if (leading !== undefined) {
      if (base !== cluster) return false;
      this.members.setCluster(member, leading);
      return true;
    }
    // The same backup once more is a cluster of its own, too.
    const next = `${cluster}#${base === cluster ? Number(count) + 1 : 1}`;
    this.#found.set(next, content);
    this.members.setCluster(member, next);
    return true;
  }

  /** A member that was added starts empty, and gets its data from the others. */
  join(member: string): void {
    this.members.setCluster(member, this.#cluster);
  }

  /** What a member has written down, which may be older than what is served. */
  contentOf(member: string): StoreContent {
    const { revision = this.revision } = this.members.list.find(({ name }) => name === member) ?? {};
    return revision === this.revision || revision < this.compacted
      ? this.content
      : { revision, items: this.disk.range('', { end: '\u{10ffff}', at: revision }).items };
  }

  /** A majority belongs to another cluster: its database takes the place of this one. */
  #serve(cluster: string | undefined): void {
    if (cluster === undefined || cluster === this.#cluster) return;
    this.#cluster = cluster;
    const content = this.#found.get(cluster)!;
    this.disk.replace(content);
    this.leases.resume(content.items);
    this.#found.clear();
    this.#largest = 0;
  }

  /** What its keys take, past states too. */
  get usedBytes(): number {
    return EMPTY_BYTES + this.disk.bytes;
  }

  /** The file never shrinks by itself: what a compaction frees is used again, and given back by {@link defragment}. */
  get databaseBytes(): number {
    return (this.#largest = Math.max(this.#largest, this.usedBytes));
  }

  defragment(): void {
    this.#check();
    this.#largest = this.usedBytes;
  }

  compact(revision: Revision): void {
    this.#check();
    this.disk.compact(revision);
  }

  inspect(): Inspection {
    const { list, term, leader } = this.members;
    const up = list.filter((member) => member.running).length;
    const state = this.members.hasQuorum ? 'electing a leader' : 'no quorum';
    const outage = list.length === 1 && up === 0 ? 'stopped' : `${state}: ${up} of ${list.length} members up`;
    return {
      now: this.running
        ? `revision ${this.revision}${list.length > 1 ? ` · ${up} of ${list.length} members up` : ''}`
        : outage,
      facts: [
        { name: 'Revision', value: this.revision },
        { name: 'Keys', value: this.disk.size },
        { name: 'Compacted up to', value: this.compacted },
        { name: 'Leader', value: leader ?? 'none' },
        { name: 'Term', value: term },
      ],
      detail: { members: list },
    };
  }

  dispose(): void {
    this.#disposables.dispose();
    this.#onDidChange.dispose();
  }

  #check(): void {
    if (!this.members.available) throw new UnavailableError();
  }
}

import { Emitter, type Disposable } from '../../base/lifecycle/index.ts';
import type { Clock, Random } from '../../base/clock/index.ts';
import type { Revision } from './store.ts';

export interface Member {
  readonly name: string;
  readonly running: boolean;
  readonly leader: boolean;
  /** Up to where it has written down what happened. */
  readonly revision: Revision;
  /** It does not count towards the quorum yet. */
  readonly isLearner: boolean;
  /** False from when it is added until its first start. */
  readonly isStarted: boolean;
}

/** What outlasts the reopening of a cluster. */
export interface Membership {
  readonly term: number;
  readonly leader?: string | undefined;
  readonly members: readonly Pick<Member, 'name' | 'isLearner' | 'isStarted'>[];
}

interface State {
  running: boolean;
  /** The cluster that its data directory belongs to: members of others do not vote with it. */
  cluster: string;
  /** It was away since this revision; undefined: it has everything. */
  behind: Revision | undefined;
  /** Taken off the list of members: it must not come back as who it was. */
  removed: boolean;
  isLearner?: boolean;
}

/** The cluster of a member that was added and has not started. */
export const NOWHERE = '';
/** Raft's default election timeout in etcd: 1000 ms, randomized up to twice that. */
const ELECTION_TIMEOUT_MS = 1_000;
/** With its next heartbeat a leader sends what a follower lacks. models --heartbeat-interval */
const HEARTBEAT_MS = 100;

/**
 * Who is up, who leads, in which term. Only what a client can notice of Raft: without a majority there is no leader, without
 * a leader nothing can be read or written.
 *
 * ```
 *   one ★      two       three ✗        quorum 2 of 3: leader one, term 3; three is behind
 *   one ✗      two       three ✗        1 of 3: no leader; the term rises when one is elected again
 * ```
 *
 * Invariants
 * 1. Whoever is elected has everything that was ever acknowledged: of a majority at least one has.
 * 2. Only members whose data directories are of one cluster, and who reach each other, vote together.
 */
export class Members implements Disposable {
  readonly #onDidChange = new Emitter<void>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #revision: () => Revision;
  readonly reaches: (from: string, to: string) => boolean;
  readonly #states: Map<string, State>;
  #leader: string | undefined;
  /** `#voters()` as of the last change, since every request asks. */
  #led: readonly string[];
  #term = 1;
  #election: Disposable | undefined;
  #heartbeat: Disposable | undefined;
  #waiting: (() => void)[] = [];
  /** Processes of members may end a moment after everything else. */
  #isOver = false;

  /** @param options.revision the newest that a majority has written down */
  constructor(
    names: readonly string[],
    clock: Clock,
    random: Random,
    options: { cluster: string; revision: () => Revision; reaches?: Members['reaches'] | undefined },
  ) {
    this.reaches = options.reaches ?? (() => true);
    this.#clock = clock;
    this.#random = random;
    this.#revision = options.revision;
    this.#states = new Map(
      names.map((name) => [name, { running: true, cluster: options.cluster, behind: undefined, removed: false }]),
    );
    this.#leader = names[0];
    this.#led = names;
  }

  get list(): readonly Member[] {
    return this.#members().map(([name, { running, behind, cluster, isLearner = false }]) => ({
      name,
      running,
      leader: name === this.#leader,
      revision: behind ?? this.#revision(),
      isLearner,
      isStarted: cluster !== NOWHERE,
    }));
  }

  get membership(): Membership {
    const members = this.list.map(({ name, isLearner, isStarted }) => ({ name, isLearner, isStarted }));
    return { term: this.#term, ...(this.#leader && { leader: this.#leader }), members };
  }

  restore({ term, leader, members }: Membership): void {
    for (const [name, state] of this.#states) {
      const saved = members.find((member) => member.name === name);
      if (saved?.isStarted) continue;
      const absent = { running: false, removed: !saved, cluster: NOWHERE, behind: 0, isLearner: saved?.isLearner };
      Object.assign(state, absent satisfies State);
    }
    this.#term = term;
    this.#leader = leader;
    this.checkQuorum();
  }

  /** The members that store a write now, the leader first. */
  get replicas(): readonly string[] {
    return this.#led;
  }

  get term(): number {
    return this.#term;
  }

  get leader(): string | undefined {
    return this.#leader;
  }

  /** The cluster of whoever leads. */
  get cluster(): string | undefined {
    return this.#leader === undefined ? undefined : this.#states.get(this.#leader)!.cluster;
  }

  get quorum(): number {
    return Math.floor(this.#members().filter(([, { isLearner }]) => !isLearner).length / 2) + 1;
  }

  get hasQuorum(): boolean {
    return this.#candidates().length > 0;
  }

  /** Whether it belongs to a majority, which may still be electing its leader. */
  isInMajority(member: string): boolean {
    if (this.#leader !== undefined) return this.hasLeader(member);
    return this.#candidates().some((candidate) => this.#partyOf(candidate).includes(member));
  }

  /** It leads, or receives the leader's heartbeats. */
  hasLeader(member: string): boolean {
    return this.#led.includes(member);
  }

  /** Reads and writes work. */
  get available(): boolean {
    return this.#leader !== undefined;
  }

  /** Resolves at once when no election is under way, and otherwise when it is over, won or lost. */
  async election(): Promise<void> {
    while (this.#election && this.#leader === undefined && this.hasQuorum)
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  clusterOf(name: string): string {
    return this.#of(name).cluster;
  }

  /** Another data directory was given to a member that does not run. */
  setCluster(name: string, cluster: string): void {
    const state = this.#of(name);
    if (state.cluster !== cluster) Object.assign(state, { cluster, behind: undefined });
  }

  setRunning(name: string, running: boolean): void {
    const state = this.#of(name);
    if (this.#isOver || state.running === running || (running && (state.removed || state.cluster === NOWHERE))) return;
    state.running = running;
    if (running) state.isLearner = false;
    else state.behind ??= this.#revision();
    this.checkQuorum();
  }

  /** After a member or a link came or went. A leader that has lost its majority steps down. */
  checkQuorum(): void {
    if (this.#isOver) return;
    if (this.#voters().length < this.quorum) this.#leader = undefined;
    this.#markUnreached();
    this.#electIfNeeded();
    this.#catchUpSoon();
    this.#changed();
  }

  isRemoved(name: string): boolean {
    return this.#of(name).removed;
  }

  /** Takes a member off the list: the others go on without it. */
  remove(name: string): void {
    this.#of(name).removed = true;
    this.setRunning(name, false);
    this.checkQuorum();
  }

  /** Replaces the list of members, as the first start of a new cluster, a restore and `--force-new-cluster` do. */
  keepOnly(...names: readonly string[]): void {
    for (const [other, state] of this.#states) {
      state.removed = !names.includes(other);
      if (state.removed) state.running = false;
    }
    this.checkQuorum();
  }

  /** Puts a member on the list again. It votes once it has started with an empty data directory. A learner counts only then. */
  add(name: string, { learner = false } = {}): void {
    const added = { removed: false, cluster: NOWHERE, behind: 0, isLearner: learner };
    Object.assign(this.#of(name), added satisfies Partial<State>);
    this.checkQuorum();
  }

  /** Who leads hands over to another that runs. models MoveLeader */
  moveLeader(name: string): void {
    if (!this.available || !this.#voters().includes(name)) throw new RangeError(`${name} cannot lead`);
    this.#term++;
    this.#lead(name);
  }

  dispose(): void {
    this.#isOver = true;
    this.#election?.dispose();
    this.#heartbeat?.dispose();
    this.#wake();
    this.#onDidChange.dispose();
  }

  #of(name: string): State {
    const state = this.#states.get(name);
    if (!state) throw new RangeError(`there is no etcd member ${name}`);
    return state;
  }

  #electIfNeeded(): void {
    if (this.#leader !== undefined || !this.hasQuorum || this.#election) return;
    const timeout = ELECTION_TIMEOUT_MS * (1 + this.#random.next());
    this.#election = this.#clock.schedule(timeout, () => {
      this.#election = undefined;
      const voters = this.#candidates();
      if (voters.length === 0) return this.#wake();
      const most = Math.max(...voters.map((name) => this.#of(name).behind ?? Infinity));
      const candidates = voters.filter((name) => (this.#of(name).behind ?? Infinity) === most);
      this.#term++;
      this.#lead(candidates[this.#random.int(candidates.length)]!);
    });
  }

  #lead(name: string): void {
    this.#leader = name;
    this.#of(name).behind = undefined;
    this.#markUnreached();
    this.#catchUpSoon();
    this.#changed();
  }

  #markUnreached(): void {
    if (this.#leader === undefined) return;
    for (const [name, state] of this.#members())
      if (!this.reaches(this.#leader, name)) state.behind ??= this.#revision();
  }

  /** Followers that were away get what they missed from the leader. */
  #catchUpSoon(): void {
    const late = (): State[] =>
      this.#voters()
        .map((name) => this.#of(name))
        .filter(({ behind }) => behind !== undefined);
    if (this.#heartbeat || this.#leader === undefined || late().length === 0) return;
    this.#heartbeat = this.#clock.schedule(HEARTBEAT_MS, () => {
      this.#heartbeat = undefined;
      if (this.#leader === undefined) return;
      for (const state of late()) state.behind = undefined;
      this.#changed();
    });
  }

  #members(): [string, State][] {
    return [...this.#states].filter(([, { removed }]) => !removed);
  }

  #changed(): void {
    this.#led = this.#voters().sort((a, b) => Number(b === this.#leader) - Number(a === this.#leader));
    this.#wake();
    this.#onDidChange.fire();
  }

  #wake(): void {
    for (const resolve of this.#waiting.splice(0)) resolve();
  }

  /** The leader and its followers. */
  #voters(): string[] {
    return this.#leader === undefined ? [] : this.#partyOf(this.#leader);
  }

  /** Those who could get a majority of the votes. */
  #candidates(): string[] {
    return this.#members()
      .map(([name]) => name)
      .filter((name) => this.#partyOf(name).length >= this.quorum);
  }

  /** Who could vote for a member, including itself. */
  #partyOf(name: string): string[] {
    const { running, removed, cluster } = this.#of(name);
    if (!running || removed || cluster === NOWHERE) return [];
    return this.#members()
      .filter(([other, state]) => state.running && state.cluster === cluster && this.reaches(name, other))
      .map(([other]) => other);
  }
}

import { DisposableStore } from '../../base/lifecycle/index.ts';
import { deepEqual } from '../machinery/objects.ts';
import { LeaderElector, type Election, type LeaderElectionOptions } from './leader-election.ts';

/** Who stands for election. */
export type Candidate = Omit<LeaderElectionOptions, keyof Election>;

/** Long enough for a container to restart, and for etcd to elect its leader. */
const SKIPS_LEASE_WAIT_MS = 15_000;

/**
 * The life of a part that works only while it leads.
 *
 * ```
 *   off ──start──▶ waits for the Lease ◀──▶ leads: `work` is there ──stop──▶ off
 * ```
 * Each time that it comes to lead, its work is made anew, from nothing.
 */
export class Leadership<Work> {
  readonly #candidate: Candidate | undefined;
  readonly #begin: (life: DisposableStore) => Work;
  #election: Election | undefined;
  #identity: string | undefined;
  /** The identity with which it last led. */
  #formerLeader: string | undefined;
  #skipsLeaseWaitUntil = -Infinity;
  #exit: (() => void) | undefined;
  #elector: LeaderElector | undefined;
  #term: { readonly life: DisposableStore; readonly work: Work } | undefined;

  /** Without a candidate or an election it leads at once. @param begin `life` ends when it leads no longer */
  constructor(
    candidate: Candidate | undefined,
    election: Election | undefined,
    begin: (life: DisposableStore) => Work,
  ) {
    this.#candidate = candidate;
    this.#identity = candidate?.identity;
    this.#formerLeader = candidate?.identity;
    this.#election = election;
    this.#begin = begin;
  }

  get running(): boolean {
    return this.#term !== undefined || this.#elector !== undefined;
  }

  /** Undefined while it does not lead. */
  get work(): Work | undefined {
    return this.#term?.work;
  }

  start(): void {
    this.#candidate?.client.log.holdUntilConnected();
    if (!this.#candidate || !this.#election) return this.#lead();
    const { clock } = this.#candidate;
    const hasEnded = (holder: string): boolean =>
      holder === this.#formerLeader && clock.now() < this.#skipsLeaseWaitUntil;
    this.#elector = new LeaderElector(
      { ...this.#candidate, ...this.#election, identity: this.#identity, hasEnded },
      { onStartedLeading: () => this.#lead(), onStoppedLeading: () => this.#lose() },
    );
    // Without a new container it is the same process, which still holds the Lease.
    if (this.#election.keepsLeaseOnExit) this.#identity = this.#elector.identity;
  }

  forgetIdentity(): void {
    this.#identity = undefined;
  }

  /** Without a process to end, it waits for the Lease again. */
  exitOnLostLease(exit: () => void): void {
    this.#exit = exit;
  }

  skipLeaseWait(): void {
    if (this.#candidate) this.#skipsLeaseWaitUntil = this.#candidate.clock.now() + SKIPS_LEASE_WAIT_MS;
    this.#elector?.tryNow();
  }

  stop(): void {
    this.#stepDown();
    this.#elector?.dispose();
    this.#elector = undefined;
  }

  /** After a change of settings: work that goes on begins anew. It keeps the Lease, unless the election is another one. */
  renew(election: Election | undefined): void {
    const isSame = deepEqual(election, this.#election);
    this.#election = election;
    if (!isSame && this.running) {
      this.stop();
      this.start();
    } else if (this.#term) {
      this.#stepDown();
      this.#lead();
    }
  }

  #lead(): void {
    this.#formerLeader = this.#elector?.identity;
    const life = new DisposableStore();
    this.#term = { life, work: this.#begin(life) };
  }

  #lose(): void {
    this.#stepDown();
    this.#exit?.();
  }

  #stepDown(): void {
    const term = this.#term;
    this.#term = undefined;
    term?.life.dispose();
  }
}

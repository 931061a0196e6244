// The one way in which proofs and figures move a cluster's time. Real time has no part in it, so a run repeats.
import { nextTurn, type VirtualClock } from '../../../base/clock/index.ts';
import { Turns } from '../../../base/lifecycle/index.ts';

const LONGEST_WAIT_MS = 5 * 60_000;
const SECOND_MS = 1_000;

export class HeldClock {
  /** Whatever moves the clock takes a turn, so no timer fires inside another. */
  readonly turns = new Turns();
  readonly #current: () => VirtualClock;

  /** @param current a reset or a rewind replaces the cluster's clock */
  constructor(current: () => VirtualClock) {
    this.#current = current;
  }

  get now(): number {
    return this.#current().now();
  }

  pass(ms: number): Promise<void> {
    return this.turns.take(() => this.#current().advance(ms));
  }

  /** Resolves when the cluster has done all that takes none of its time. */
  settle(): Promise<void> {
    return this.turns.take(() => this.#current().settle());
  }

  /** Lets exactly as much time pass as the work needs. */
  async waitFor<T>(work: Promise<T>): Promise<T> {
    const clock = this.#current();
    const progress = { isDone: false, waitedMs: 0 };
    void Promise.allSettled([work]).then(() => (progress.isDone = true));
    const step = async (): Promise<void> => {
      await clock.settle();
      await nextTurn();
      const before = clock.now();
      if (!progress.isDone) await clock.step();
      progress.waitedMs += clock.now() - before;
    };
    while (!progress.isDone && clock === this.#current()) {
      if (progress.waitedMs > LONGEST_WAIT_MS)
        throw new Error("it did not end within five minutes of the cluster's time");
      await this.turns.take(step);
    }
    return work;
  }

  /** A stream also waits for real sockets, so the steps that it takes vary. Rounding up hides that. */
  finishSecond(startedAt: number): Promise<void> {
    return this.pass(SECOND_MS - ((this.now - startedAt) % SECOND_MS));
  }
}

/** After the next workspace has opened. By then it is drawn, and the learner is reading. */
const AFTER_OPENING_MS = 1_000;
/** For when no other workspace opens. The slowest takes far less to open. */
const AFTER_CLOSING_MS = 15_000;
/** Bounds the memory of someone who never stays that long. */
const MAX_UNCOLLECTED = 4;

type Schedule = (callback: () => void, delayMs: number) => unknown;

/**
 * Frees closed workspaces when nobody waits for the process. Left alone, V8 lets the heap grow to several times its live
 * size first, which is a dozen of them.
 */
export class LateCollector {
  readonly #collect: () => void;
  readonly #schedule: Schedule;
  #closed = 0;
  #collected = 0;

  constructor(collect: () => void, schedule: Schedule) {
    this.#collect = collect;
    this.#schedule = schedule;
  }

  /** A workspace was closed. */
  closed(): void {
    this.#closed++;
    if (this.#closed - this.#collected > MAX_UNCOLLECTED) this.#collectClosed();
    else this.#collectIfUndisturbed(AFTER_CLOSING_MS);
  }

  /** The next workspace has opened. */
  opened(): void {
    this.#collectIfUndisturbed(AFTER_OPENING_MS);
  }

  #collectIfUndisturbed(delayMs: number): void {
    const count = this.#closed;
    this.#schedule(() => count === this.#closed && this.#collectClosed(), delayMs);
  }

  #collectClosed(): void {
    if (this.#collected === this.#closed) return;
    this.#collected = this.#closed;
    this.#collect();
  }
}

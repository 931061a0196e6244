import type { Clock } from '../../base/clock/index.ts';
import { DisposableStore, type Disposable } from '../../base/lifecycle/index.ts';
import type { Countdown } from '../../contracts/explain/timers.ts';
import type { Cause } from '../../contracts/trace/index.ts';
import { logDefect } from '../../shared/defect.ts';
import { WorkQueue, type Patience } from './work-queue.ts';

/** Re-reads the state behind a key and moves the world towards it. Acts on level, not edge; throwing means: back off. */
export interface Reconciler {
  reconcile(key: string, cause: Cause): Promise<Reconciled | void>;
}

export interface Reconciled {
  readonly requeueAfterMs?: number;
  /** What it waits for on behalf of this key, until the key's next turn. */
  readonly countdowns?: readonly Countdown[];
}

/** An informer has not caught up yet. The key is tried again, and nothing has failed. */
export class CacheBehindError extends Error {}

export interface LoopReport {
  readonly name: string;
  readonly running: boolean;
  readonly depth: number;
  readonly retrying: number;
  /** Virtual milliseconds; undefined before the first one. */
  readonly lastReconcileAt: number | undefined;
  readonly lastKey: string | undefined;
  readonly lastError: string | undefined;
}

/** Takes keys from a queue and hands them to a reconciler, a few at a time, until it is disposed. */
export class ControlLoop implements Disposable {
  readonly name: string;
  readonly queue: WorkQueue;
  /** For its manager's log. */
  onFailure: ((key: string, error: Error) => void) | undefined;
  readonly #clock: Clock;
  readonly #reconciler: Reconciler;
  readonly #disposables = new DisposableStore();
  readonly #countdowns = new Map<string, readonly Countdown[]>();
  #lastReconcileAt: number | undefined;
  #lastKey: string | undefined;
  #lastError: string | undefined;

  constructor(name: string, clock: Clock, reconciler: Reconciler, workers = 1, patience?: Patience) {
    this.name = name;
    this.#clock = clock;
    this.#reconciler = reconciler;
    this.queue = this.#disposables.add(new WorkQueue(clock, patience));
    for (let i = 0; i < workers; i++) void this.#work();
  }

  report(): LoopReport {
    return {
      name: this.name,
      running: !this.#disposables.isDisposed,
      depth: this.queue.depth,
      retrying: this.queue.retrying,
      lastReconcileAt: this.#lastReconcileAt,
      lastKey: this.#lastKey,
      lastError: this.#lastError,
    };
  }

  get countdowns(): Countdown[] {
    return [...this.#countdowns.values()].flat();
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  async #work(): Promise<void> {
    for (let next = await this.queue.get(); next; next = await this.queue.get()) {
      const { key, cause } = next;
      this.#lastReconcileAt = this.#clock.now();
      this.#lastKey = key;
      try {
        const result = await this.#reconciler.reconcile(key, cause);
        this.queue.forget(key);
        this.#lastError = undefined;
        if (result?.countdowns) this.#countdowns.set(key, result.countdowns);
        else this.#countdowns.delete(key);
        if (result?.requeueAfterMs !== undefined) this.queue.addAfter(key, result.requeueAfterMs, cause);
      } catch (error) {
        logDefect(error);
        this.#lastError = error instanceof Error ? error.message : String(error);
        const isReported = error instanceof Error && !(error instanceof CacheBehindError);
        if (isReported && !this.#disposables.isDisposed) this.onFailure?.(key, error);
        this.#countdowns.delete(key);
        this.queue.addRateLimited(key, cause);
      }
      this.queue.done(key);
    }
  }
}

import type { Clock } from '../../base/clock/index.ts';
import type { DisposableStore } from '../../base/lifecycle/index.ts';

/** Lets `burst` requests go at once, and then `qps` a second, in the order of asking. models client-go/util/flowcontrol */
export class TokenBucket {
  readonly #clock: Clock;
  readonly #life: DisposableStore;
  readonly #qps: number;
  readonly #burst: number;
  /** Below zero, it counts the requests that wait. */
  #tokens: number;
  #countedAt: number;

  /** @param qps negative for no limit */
  constructor(clock: Clock, life: DisposableStore, qps: number, burst: number) {
    this.#clock = clock;
    this.#life = life;
    this.#qps = qps;
    this.#burst = burst;
    this.#tokens = burst;
    this.#countedAt = clock.now();
  }

  /**
   * Returns undefined if the request may go now. A wait that outlasts `life` never ends, so that a component which was
   * stopped sends nothing more.
   */
  take(): Promise<void> | undefined {
    if (this.#qps < 0) return undefined;
    const now = this.#clock.now();
    const earned = ((now - this.#countedAt) * this.#qps) / 1_000;
    this.#countedAt = now;
    this.#tokens = Math.min(this.#burst, this.#tokens + earned) - 1;
    if (this.#tokens >= 0) return undefined;
    const waitMs = Math.ceil((-this.#tokens * 1_000) / this.#qps);
    return new Promise((resolve) => {
      const timer = this.#life.add(
        this.#clock.schedule(waitMs, () => {
          this.#life.release(timer);
          resolve();
        }),
      );
    });
  }
}

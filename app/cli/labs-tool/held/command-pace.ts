// Moves a held clock while a real command waits. A command that computes, or waits for a core, costs the cluster no time.
import { setTimeout as delay } from 'node:timers/promises';
import type { HeldClock } from './held-clock.ts';
import { canSeeProcesses, sleepOf } from './process-tree.ts';

const LOOK_MS = 15;
const WAKING_MS = 40;
/** Most streams end within the first of these. */
const FIRST_STRIDES_MS = [20, 30, 50, 100, 300];
const STRIDE_MS = 1_000;
/** client-go looks every 100 ms whether a new watch has caught up, and sleeps in between. */
const CATCH_UP_MS = 130;
/** A command that sleeps with nothing open polls, as `kubectl drain` does. It gets one stride for each pause. */
const POLL = { afterMs: 400, everyMs: 1_000, strideMs: 30_000 };
/** So does one that asks the same this often. A client's rate limit can leave it no long pause. */
const POLLING_REPEATS = 3;
/** Whatever still waits after this waits for a timeout of its own. */
export const LONGEST_WAIT_MS = 10 * 60_000;
const CHECK_PERIOD_MS = 5_000;

export interface RunningCommand {
  /** Of its shell. */
  readonly pid: number;
  readonly exited: Promise<number>;
  /** Runs now and then while it waits. */
  readonly check: () => Promise<unknown>;
}

export class CommandPace {
  readonly #clock: HeldClock;
  readonly #isPaused: () => boolean;
  /** The command's watches, streams and logins. Each says whether it waits for the cluster just now. */
  readonly #waits = new Set<() => boolean>();
  /** How often each request has come since the last stride. */
  readonly #repeats = new Map<string, number>();
  #answering = 0;
  #hasAsked = false;
  #quietSince = 0;
  #sleptAt = 0;
  #catchUpMs = 0;

  constructor(clock: HeldClock, isPaused: () => boolean) {
    this.#clock = clock;
    this.#isPaused = isPaused;
  }

  /** Takes a request between two strides, and begins no stride until it is answered. */
  async answer<T>(work: () => Promise<T>): Promise<T> {
    this.#answering++;
    try {
      await this.#clock.turns.over;
      return await work();
    } finally {
      this.#answering--;
      this.#hasAsked = true;
      this.#quietSince = performance.now();
    }
  }

  noteRequest(request: string): void {
    this.#repeats.set(request, (this.#repeats.get(request) ?? 0) + 1);
  }

  /** @returns what ends the wait */
  beginWait(isWaiting: () => boolean = () => true): () => void {
    this.#hasAsked = true;
    this.#waits.add(isWaiting);
    return () => void this.#waits.delete(isWaiting);
  }

  /** @returns what ends the wait */
  beginWatch(): () => void {
    this.#catchUpMs = CATCH_UP_MS;
    return this.beginWait();
  }

  /** Resolves to the command's exit code. */
  async follow({ pid, exited, check }: RunningCommand): Promise<number> {
    const command = { isRunning: true };
    const ended = Promise.allSettled([exited]).then(() => (command.isRunning = false));
    const startedAt = this.#clock.now;
    const strides = [...FIRST_STRIDES_MS];
    let waitedMs = 0;
    let checkedAfterMs = 0;
    this.#waits.clear();
    this.#repeats.clear();
    this.#hasAsked = false;
    this.#catchUpMs = 0;
    this.#quietSince = performance.now();
    while (command.isRunning) {
      const state = await this.#stateOf(pid, waitedMs, command);
      if (state === 'busy') {
        await Promise.race([ended, delay(LOOK_MS)]);
        continue;
      }
      const stride = state === 'polling' ? POLL.strideMs : (strides.shift() ?? STRIDE_MS);
      this.#repeats.clear();
      await this.#clock.pass(stride);
      waitedMs += stride;
      if (waitedMs - checkedAfterMs < CHECK_PERIOD_MS) continue;
      checkedAfterMs = waitedMs;
      await check();
    }
    if (waitedMs > 0) await this.#clock.finishSecond(startedAt);
    return exited;
  }

  async #stateOf(
    pid: number,
    waitedMs: number,
    command: { readonly isRunning: boolean },
  ): Promise<'busy' | 'waiting' | 'polling'> {
    const lookedAt = performance.now();
    const isAsleep = await this.#isAsleep(pid);
    if (!isAsleep || !command.isRunning || this.#answering > 0 || this.#isPaused()) {
      // Waking for a moment ends no pause: some programs have timers that tick all the time.
      if (lookedAt - this.#sleptAt > WAKING_MS) this.#quietSince = performance.now();
      return 'busy';
    }
    this.#sleptAt = lookedAt;
    const quietMs = lookedAt - this.#quietSince;
    if (quietMs < this.#catchUpMs) return 'busy';
    this.#catchUpMs = 0;
    if (waitedMs < LONGEST_WAIT_MS && [...this.#waits].some((isWaiting) => isWaiting())) return 'waiting';
    const isRepeating = [...this.#repeats.values()].some((count) => count >= POLLING_REPEATS);
    if (quietMs < (isRepeating ? CATCH_UP_MS : POLL.afterMs)) return 'busy';
    this.#quietSince = lookedAt + POLL.everyMs - POLL.afterMs;
    return 'polling';
  }

  /** Whether the command has read all that it was sent, and the cluster all that the command sent. */
  async #isAsleep(pid: number): Promise<boolean> {
    if (!canSeeProcesses) return delay(LOOK_MS).then(() => this.#hasAsked);
    const before = sleepOf(pid);
    if (before === undefined) return false;
    await delay(1);
    await this.#clock.settle();
    await this.#clock.settle();
    return sleepOf(pid) === before;
  }
}

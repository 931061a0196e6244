/** While a timer waits, the clock reads the time at least this often. */
export const HEARTBEAT_MS = 1_000;
/** After a longer gap between two readings, the process cannot have been running. */
const LONGEST_GAP_MS = 5_000;

export interface TimeSource {
  /** Monotonic milliseconds. They go on during sleep on Windows and macOS, and stop on Linux. */
  now(): number;
  /** Milliseconds since the epoch. They go on during sleep everywhere. */
  date?(): number;
}

/** Real time, without the time in which the computer slept or the process was stopped. */
export class AwakeTime {
  readonly #source: TimeSource;
  readonly #hasHeartbeat: () => boolean;
  #lastReading: number;
  #sleptMs = 0;
  #dateOffset: number;

  /** @param hasHeartbeat without one, a gap only means that nobody asked */
  constructor(source: TimeSource, hasHeartbeat: () => boolean) {
    this.#source = source;
    this.#hasHeartbeat = hasHeartbeat;
    this.#lastReading = source.now();
    this.#dateOffset = this.#date() - this.#lastReading;
  }

  now(): number {
    const reading = this.#source.now();
    const gap = reading - this.#lastReading;
    if (gap > LONGEST_GAP_MS && this.#hasHeartbeat()) this.#sleptMs += gap;
    this.#lastReading = reading;
    return reading - this.#sleptMs;
  }

  /** True once after each sleep, and after the computer's date was set. */
  takeDateJump(): boolean {
    const before = this.#dateOffset;
    this.#dateOffset = this.#date() - this.now();
    return Math.abs(this.#dateOffset - before) > LONGEST_GAP_MS;
  }

  #date(): number {
    return this.#source.date?.() ?? this.#source.now();
  }
}

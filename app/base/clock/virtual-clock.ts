import { Emitter, Handle, toDisposable, type Disposable } from '../lifecycle/index.ts';
import { AwakeTime, HEARTBEAT_MS, type TimeSource } from './awake-time.ts';
import { Breather } from './breather.ts';
import { sleepOn, type Clock } from './clock.ts';
import { TimerHeap, type TimerEntry } from './timer-heap.ts';

/** What the virtual clock needs from the real world. The default uses the process's own timers. */
export interface Host extends TimeSource {
  setTimer(delayMs: number, callback: () => void): Disposable;
  /** Calls back after all promise callbacks that are ready now have run. */
  afterTurn(callback: () => void): void;
}

export interface VirtualClockState {
  readonly now: number;
  readonly paused: boolean;
  /** Virtual milliseconds per real millisecond. */
  readonly speed: number;
}

/** A jump begins in a gap this long between two callbacks, or after so many of them. */
const LULL = { ms: 100, withinCallbacks: 1_000 };

/** Thousands wait at any time, so it is one object. */
class Timer extends Handle implements TimerEntry {
  at: number;
  readonly order: number;
  readonly callback: () => void;
  index = -1;
  readonly #cancel: (timer: Timer) => void;

  constructor(at: number, order: number, callback: () => void, cancel: (timer: Timer) => void) {
    super();
    this.at = at;
    this.order = order;
    this.callback = callback;
    this.#cancel = cancel;
  }

  protected release(): void {
    this.#cancel(this);
  }
}

/**
 * Time that can be paused, stepped and run faster.
 *
 * ```
 * real time  ──┬────────┬──────────▶      anchor (real, virtual) is moved whenever speed or pause change;
 *              │ anchor │ now             virtual now = anchor.virtual + (real − anchor.real) × speed,
 * virtual    ──┴────────┴──────────▶      but never past the earliest pending timer.
 * ```
 *
 * Invariants
 * 1. While a callback runs, `now()` is exactly the time it was scheduled for, unless `jump` passed over that time.
 * 2. Between two callbacks every ready promise callback runs (`Host.afterTurn`), so what one timer started is
 *    settled before the next fires: the same inputs give the same order at every speed.
 * 3. Paused, no callback fires and `now()` stands still.
 * 4. `now()` never goes back.
 * 5. While the computer sleeps, the clock stands still. `onDidChange` fires afterwards, as after a pause.
 */
export class VirtualClock implements Clock, Disposable {
  readonly #heap = new TimerHeap<Timer>();
  readonly #onDidChange = new Emitter<VirtualClockState>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #host: Host;
  readonly #awake: AwakeTime;
  readonly #breather: Breather;
  #anchorReal: number;
  #anchorVirtual: number;
  #speed: number;
  #paused: boolean;
  /** Sleeps and the timers of requests. They go with the clock, and those who wait for them never wake. */
  readonly #inFlight = new Set<Timer>();
  #outside: Promise<unknown> | undefined;
  #order = 0;
  #wakeUp: Disposable | undefined;
  #firing = false;
  #disposed = false;

  constructor(options: { start: number; speed?: number; paused?: boolean; host?: Host }) {
    this.#host = options.host ?? processHost;
    this.#awake = new AwakeTime(this.#host, () => this.#firing || (!this.#paused && this.pending > 0));
    this.#breather = new Breather((callback) => this.#host.afterTurn(callback));
    this.#anchorReal = this.#awake.now();
    this.#anchorVirtual = options.start;
    this.#speed = options.speed ?? 1;
    this.#paused = options.paused ?? false;
  }

  get state(): VirtualClockState {
    return { now: this.now(), paused: this.#paused, speed: this.#speed };
  }

  /** How many callbacks wait. */
  get pending(): number {
    return this.#heap.size;
  }

  /** When the next callback is due, in virtual milliseconds since the epoch. */
  get nextAt(): number | undefined {
    return this.#heap.peek()?.at;
  }

  now(): number {
    if (this.#paused || this.#firing) return this.#anchorVirtual;
    const ideal = this.#anchorVirtual + (this.#awake.now() - this.#anchorReal) * this.#speed;
    return Math.max(this.#anchorVirtual, Math.min(Math.floor(ideal), this.nextAt ?? Infinity));
  }

  schedule(delayMs: number, callback: () => void): Disposable {
    return this.#schedule(delayMs, callback);
  }

  #schedule(delayMs: number, callback: () => void): Timer {
    const timer = new Timer(this.now() + Math.max(0, Math.ceil(delayMs)), this.#order++, callback, this.#cancel);
    this.#heap.push(timer);
    if (this.#heap.peek() === timer) this.#arm();
    return timer;
  }

  readonly #cancel = (timer: Timer): void => {
    this.#inFlight.delete(timer);
    const wasNext = this.#heap.peek() === timer;
    if (this.#heap.remove(timer) && wasNext) this.#arm();
  };

  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return sleepOn({ schedule: (delay, wake) => this.scheduleInFlight(delay, wake) }, delayMs, signal);
  }

  breathe(): Promise<void> | undefined {
    return this.#breather.breathe();
  }

  scheduleInFlight(delayMs: number, callback: () => void): Disposable {
    if (this.#disposed) return { dispose() {} };
    const timer = this.#schedule(delayMs, callback);
    this.#inFlight.add(timer);
    return timer;
  }

  pause(): void {
    if (this.#paused) return;
    this.#moveAnchor(this.now());
    this.#paused = true;
    this.#changed();
  }

  resume(): void {
    if (!this.#paused) return;
    this.#anchorReal = this.#awake.now();
    this.#paused = false;
    this.#changed();
  }

  /** @param speed virtual milliseconds per real millisecond, over 0. */
  setSpeed(speed: number): void {
    if (!(speed > 0) || !Number.isFinite(speed)) throw new RangeError(`speed must be a number over 0, not ${speed}`);
    this.#moveAnchor(this.now());
    this.#speed = speed;
    this.#changed();
  }

  /** It is later, and nothing happened meanwhile: what was to come in a second still comes in a second. Only while paused. */
  skip(ms: number): void {
    if (!this.#paused || this.#firing) throw new Error('time can be skipped only while it stands still');
    this.#heap.postpone(ms);
    this.#moveAnchor(this.#anchorVirtual + ms);
  }

  /** Fires the next callback, whatever time it is due, and settles what it started. False when none waits. */
  async step(): Promise<boolean> {
    const next = this.#heap.peek();
    if (!next) return false;
    await this.#fire(next);
    this.#changed();
    return true;
  }

  /** Moves time forward by `ms` at once, firing what falls due on the way, in order. For tests and fast-forward. */
  async advance(ms: number): Promise<void> {
    const target = this.now() + ms;
    await this.settle();
    for (let next = this.#heap.peek(); next && next.at <= target; next = this.#heap.peek()) await this.#fire(next);
    this.#moveAnchor(target);
    this.#changed();
  }

  /** Leaps ahead: what fell due meanwhile fires once, late, and in order. Hours cost no more than seconds. */
  async jump(ms: number): Promise<void> {
    const target = this.now() + ms;
    await this.settle();
    // A request that is under way would time out.
    const isBusy = (): boolean => (this.nextAt ?? Infinity) < Math.min(target, this.now() + LULL.ms);
    for (let left = LULL.withinCallbacks; left > 0 && isBusy(); left--) await this.#fire(this.#heap.peek()!);
    this.#moveAnchor(Math.max(target, this.now()));
    await this.advance(0);
  }

  /** Resolves when all promise callbacks that are ready now have run, those that had to wait for others included. */
  async settle(): Promise<void> {
    do {
      if (this.#outside) await this.#outside;
      await new Promise<void>((resolve) => this.#host.afterTurn(resolve));
    } while (this.#breather.busy || this.#outside);
  }

  /** Work in the real world takes one virtual millisecond, however long it really takes. It must not wait for this clock. */
  async outside<T>(work: () => Promise<T>): Promise<T> {
    // From here on a timer is firing, and the next one waits until it has settled.
    await this.sleep(1);
    const result = work();
    const over = Promise.allSettled([this.#outside, result]).then(() => {
      if (this.#outside === over) this.#outside = undefined;
    });
    this.#outside = over;
    return result;
  }

  dispose(): void {
    this.#disposed = true;
    this.#wakeUp?.dispose();
    this.#wakeUp = undefined;
    for (const timer of this.#inFlight) timer.dispose();
    this.#inFlight.clear();
    for (let next = this.#heap.peek(); next; next = this.#heap.peek()) this.#heap.remove(next);
    this.#onDidChange.dispose();
  }

  async #fire(timer: Timer): Promise<void> {
    this.#heap.remove(timer);
    this.#moveAnchor(Math.max(timer.at, this.#anchorVirtual));
    this.#firing = true;
    this.#breather.begin();
    try {
      timer.dispose();
      timer.callback();
      await this.settle();
    } finally {
      this.#firing = false;
    }
  }

  #moveAnchor(virtual: number): void {
    this.#anchorVirtual = virtual;
    this.#anchorReal = this.#awake.now();
  }

  #changed(): void {
    this.#arm();
    this.#onDidChange.fire(this.state);
  }

  #arm(): void {
    this.#wakeUp?.dispose();
    this.#wakeUp = undefined;
    const next = this.#heap.peek();
    if (!next || this.#paused || this.#firing || this.#disposed) return;
    const ideal = this.#anchorVirtual + (this.#awake.now() - this.#anchorReal) * this.#speed;
    const delay = Math.max(0, (next.at - ideal) / this.#speed);
    this.#wakeUp = this.#host.setTimer(Math.min(delay, HEARTBEAT_MS), () => void this.#run());
  }

  /** Fires all that is due; keeps the ideal time line, so that slow callbacks do not slow the clock for good. */
  async #run(): Promise<void> {
    this.#wakeUp?.dispose();
    this.#wakeUp = undefined;
    if (this.#firing) return;
    if (this.#awake.takeDateJump()) this.#onDidChange.fire(this.state);
    const anchor = { real: this.#anchorReal, virtual: this.#anchorVirtual };
    const due = (): number => anchor.virtual + (this.#awake.now() - anchor.real) * this.#speed;
    const speed = this.#speed;
    for (
      let next = this.#heap.peek();
      next && next.at <= due() && !this.#paused && !this.#disposed;
      next = this.#heap.peek()
    ) {
      await this.#fire(next);
      if (this.#speed !== speed) return this.#arm();
    }
    if (!this.#paused && !this.#disposed) {
      this.#anchorReal = anchor.real;
      this.#anchorVirtual = anchor.virtual;
    }
    this.#arm();
  }
}

const processHost: Host = {
  now: () => performance.now(),
  date: () => Date.now(),
  setTimer(delayMs, callback) {
    // Due already: setImmediate spares the millisecond that setTimeout(0) costs.
    if (delayMs < 0.5) {
      const immediate = setImmediate(callback);
      return toDisposable(() => clearImmediate(immediate));
    }
    const timer = setTimeout(callback, delayMs);
    return toDisposable(() => clearTimeout(timer));
  },
  afterTurn: (callback) => void setImmediate(callback),
};

/** No real time reaches a clock with this host. Even while it is not paused, only `step` and `advance` move it. */
export const heldHost: Host = { ...processHost, now: () => 0, setTimer: () => ({ dispose() {} }) };

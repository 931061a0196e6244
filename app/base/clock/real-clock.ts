import { toDisposable, type Disposable } from '../lifecycle/index.ts';
import { sleepOn, type Clock } from './clock.ts';

/** The machine's clock, for everything outside the simulator. */
export class RealClock implements Clock {
  now(): number {
    return Date.now();
  }

  schedule(delayMs: number, callback: () => void): Disposable {
    const timer = setTimeout(() => {
      handle.dispose();
      callback();
    }, delayMs);
    const handle = toDisposable(() => clearTimeout(timer));
    return handle;
  }

  scheduleInFlight(delayMs: number, callback: () => void): Disposable {
    return this.schedule(delayMs, callback);
  }

  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return sleepOn(this, delayMs, signal);
  }

  breathe(): undefined {
    return undefined;
  }
}

/** Resolves after the timers and input that are due now. */
export const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

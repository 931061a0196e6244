import type { Clock } from '../../base/clock/index.ts';
import type { Disposable } from '../../base/lifecycle/index.ts';
import type { AuditEvent } from '../../cluster/audit-trace/audit-event.ts';

/** How far one server's log may lag behind another's. */
const HOLD_MS = 400;

type Listener = (event: AuditEvent, server: string) => void;

/** Merges the audit logs of several API servers by time, because a cause must be read before its effect. */
export class TimeOrder implements Disposable {
  readonly #clock: Clock;
  readonly #listener: Listener;
  readonly #held: { event: AuditEvent; server: string; timer: Disposable }[] = [];

  constructor(clock: Clock, listener: Listener) {
    this.#clock = clock;
    this.#listener = listener;
  }

  take(event: AuditEvent, server: string): void {
    // The nodes share one clock, and these timestamps sort as text.
    const before = this.#held.findLastIndex((one) => (one.event.stageTimestamp ?? '') <= (event.stageTimestamp ?? ''));
    const timer = this.#clock.schedule(HOLD_MS, () => this.#releaseUpTo(event));
    this.#held.splice(before + 1, 0, { event, server, timer });
  }

  dispose(): void {
    for (const { timer } of this.#held.splice(0)) timer.dispose();
  }

  #releaseUpTo(last: AuditEvent): void {
    const count = this.#held.findIndex(({ event }) => event === last) + 1;
    for (const { event, server, timer } of this.#held.splice(0, count)) {
      timer.dispose();
      this.#listener(event, server);
    }
  }
}

import { Emitter } from '../../base/lifecycle/index.ts';
import { limit } from '../../base/limits/index.ts';
import type { Clock } from '../../base/clock/index.ts';
import type { Cause, PartId, RootType, TraceEntry, TraceEvent } from '../../contracts/trace/index.ts';
import type { TraceRecorder } from '../machinery/recorder.ts';
import { PowerLog } from './power-log.ts';

/** Work without a cause counts as start-up for this long, and as a timer's afterwards. */
const STARTUP_MS = 5_000;

/**
 * The append-only causal log. Keeps the latest `capacity` events.
 *
 * ```
 *   ring   [ … 813 814 815 │ 301 302 … ]      slot of seq n: (n − 1) mod capacity
 *                     newest ▲ oldest
 * ```
 *
 * Invariants
 * 1. Sequence numbers are 1, 2, 3 … without gaps; an event's causes have smaller numbers than the event itself.
 * 2. An appended event never changes.
 */
export class Trace implements TraceRecorder {
  readonly #onDidAppend = new Emitter<TraceEvent>();
  readonly onDidAppend = this.#onDidAppend.event;
  readonly #clock: Clock;
  readonly #capacity: number;
  readonly #ring: TraceEvent[] = [];
  readonly #power = new PowerLog();
  readonly #startedAt: number;
  #last: number;
  /** How many events are in the ring. */
  #kept: number;

  /** @param options.after the first event gets the next sequence number. */
  constructor(clock: Clock, options: { capacity?: number; after?: number } = {}) {
    this.#clock = clock;
    this.#capacity = options.capacity ?? limit('trace');
    this.#startedAt = clock.now();
    this.#last = options.after ?? 0;
    this.#kept = 0;
  }

  /** The newest sequence number; 0 when nothing happened yet. */
  get last(): number {
    return this.#last;
  }

  /** The oldest sequence number still kept. */
  get first(): number {
    return Math.max(1, this.#last - this.#kept + 1);
  }

  record(entry: TraceEntry): number {
    const event = eventOf(++this.#last, this.#clock.now(), entry);
    if (entry.cause.length === 0) {
      const cause = this.#power.causeOf(entry, event.at);
      if (cause) event.cause = cause;
      else event.root = this.#rootOf(event);
      if (event.kind === 'power') this.#power.add(event);
    }
    this.#ring[(event.seq - 1) % this.#capacity] = event;
    this.#kept = Math.min(this.#capacity, this.#kept + 1);
    this.#onDidAppend.fire(event);
    return event.seq;
  }

  /** Drops the events so far. Sequence numbers go on. */
  forget(): void {
    this.#kept = 0;
  }

  stopOf(part: PartId): Cause {
    return this.#power.stopOf(part);
  }

  #rootOf({ kind, from, at, change }: TraceEvent): RootType {
    if (kind === 'power') return 'fault';
    if (from === 'you') return 'command';
    if (at - this.#startedAt < STARTUP_MS) return 'startup';
    return change ? 'setup' : 'timer';
  }

  get(seq: number): TraceEvent | undefined {
    return seq >= this.first && seq <= this.#last ? this.#ring[(seq - 1) % this.#capacity] : undefined;
  }

  /** Events with `seq >= from`, oldest first. */
  *since(from: number): Generator<TraceEvent> {
    for (let seq = Math.max(from, this.first); seq <= this.#last; seq++) yield this.get(seq)!;
  }

  /** Everything that led to `seq`, transitively, oldest first, with the event itself last. */
  history(seq: number): TraceEvent[] {
    const seen = new Map<number, TraceEvent>();
    const open = [seq];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      const event = this.get(next);
      if (!event || seen.has(next)) continue;
      seen.set(next, event);
      open.push(...event.cause);
    }
    return [...seen.values()].sort((a, b) => a.seq - b.seq);
  }
}

type NewEvent = { -readonly [field in keyof TraceEvent]: TraceEvent[field] };

/** Named one by one: this is made for each message, and a spread costs ten times as much. */
function eventOf(
  seq: number,
  at: number,
  { cause, from, to, kind, label, loop, object, revision, code, detail, client, change, instances }: TraceEntry,
): NewEvent {
  const event: NewEvent = { seq, at, cause, from, to, kind, label };
  if (loop !== undefined) event.loop = loop;
  if (object !== undefined) event.object = object;
  if (revision !== undefined) event.revision = revision;
  if (code !== undefined) event.code = code;
  if (detail !== undefined) event.detail = detail;
  if (client !== undefined) event.client = client;
  if (change !== undefined) event.change = change;
  if (instances !== undefined) event.instances = instances;
  return event;
}

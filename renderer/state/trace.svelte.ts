import type { TraceEvent } from '../../app/contracts/trace/index.ts';
import { isEndOf } from '../../app/shared/diagram/parts.ts';
import { isQuiet } from './quiet.ts';

const KEPT = 5_000;
/** What stands there to be read changes so often at most: batches come twenty times a second. */
const READ_MS = 250;

/** The newest messages of the trace, oldest first. Listeners hear each batch once; `version` tells Svelte that something came. */
export class TraceState {
  events: TraceEvent[] = [];
  version = $state(0);
  last = 0;
  #told = 0;
  #telling: ReturnType<typeof setTimeout> | undefined;
  /** Of the store, after the newest write that was traced; 0: none was. */
  revision = 0;
  readonly #listeners = new Set<(events: readonly TraceEvent[]) => void>();

  /** @param past these happened before the window was there: shown in lists, not played. */
  append(events: readonly TraceEvent[], past = false): void {
    const fresh = events.filter(({ seq }) => seq > this.last);
    if (fresh.length === 0) return;
    this.last = fresh.at(-1)!.seq;
    this.revision =
      fresh.findLast(({ kind, revision }) => kind === 'store' && revision !== undefined)?.revision ?? this.revision;
    this.events.push(...fresh);
    if (this.events.length > KEPT * 2) this.events = this.events.slice(-KEPT);
    this.#tell();
    if (!past) for (const listener of this.#listeners) listener(fresh);
  }

  clear(): void {
    this.events = [];
    this.last = 0;
    this.revision = 0;
    this.version++;
  }

  /** The first news after a calm at once. */
  #tell(): void {
    this.#telling ??= setTimeout(
      () => {
        this.#telling = undefined;
        this.#told = performance.now();
        this.version++;
      },
      Math.max(0, this.#told + READ_MS - performance.now()),
    );
  }

  listen(listener: (events: readonly TraceEvent[]) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** The newest messages of a part, newest first; half of them are what it sent, if it did: what it hears of is far more. */
  of(part: string, count: number): TraceEvent[] {
    const sent: TraceEvent[] = [];
    const heard: TraceEvent[] = [];
    const half = Math.ceil(count / 2);
    for (
      let index = this.events.length - 1;
      index >= 0 && (sent.length < half || sent.length + heard.length < count);
      index--
    ) {
      const event = this.events[index]!;
      const isSent = isEndOf(event, 'from', part);
      if (!(isSent || isEndOf(event, 'to', part)) || isQuiet(event)) continue;
      if (isSent) sent.push(event);
      else if (heard.length < count) heard.push(event);
    }
    const own = sent.slice(0, Math.max(half, count - heard.length));
    return [...own, ...heard.slice(0, count - own.length)].sort((a, b) => b.seq - a.seq);
  }
}

import type { Clock } from '../../../base/clock/index.ts';
import type { ByteSink } from '../../machinery/streams.ts';
import type { LogLine } from '../cri.ts';
import { billSteps } from '../../linux/processes/step-budget.ts';

/** Lines kept for a container; older ones are rotated away. models kubelet: containerLogMaxSize, in lines */
const MAX_LINES = 20_000;

/** models kubelet: containerLogMaxSize */
const MAX_BYTES = 10 * 1024 * 1024;

/** Older ones are kept for followers who have yet to read them, up to this many bytes. */
const FURTHEST_BEHIND = 64 * 1024 * 1024;

/** Lines go this many at a time. */
const ROTATION = 1_000;

/** Longer ones are written in parts. models containerd: max_container_log_line_size */
const LONGEST_LINE = 16 * 1024;

/** models pipe(7): capacity */
const FULL_PIPE = 64 * 1024;

/** What a container printed, line by line, with times. models containerd's CRI log files */
export class LogStore {
  onAppend: (() => void) | undefined;
  readonly #clock: Clock;
  readonly #lines: LogLine[] = [];
  #dropped = 0;
  #bytes = 0;
  /** Where each follower is, counted as {@link written}. */
  #followers: Set<{ next: number }> | undefined;
  #closed = false;
  #waiting: Set<() => void> | undefined;

  /** @param before its lines from before the simulator stopped */
  constructor(clock: Clock, before?: readonly LogLine[]) {
    this.#clock = clock;
    if (!before) return;
    this.#lines.push(...before);
    for (const { bytes } of before) this.#bytes += bytes.length;
  }

  /** Counts lines. */
  get written(): number {
    return this.#dropped + this.#lines.length;
  }

  get lines(): readonly LogLine[] {
    return this.#lines;
  }

  /** No more lines will come: followers end. */
  close(): void {
    this.#closed = true;
    this.#notify();
  }

  async *read({ follow, signal }: { follow: boolean; signal: AbortSignal }): AsyncGenerator<LogLine> {
    const at = { next: this.#dropped };
    (this.#followers ??= new Set()).add(at);
    const wakeUp = (): void => this.#notify();
    signal.addEventListener('abort', wakeUp);
    try {
      for (;;) {
        for (; at.next < this.written; at.next++) yield this.#lines[at.next - this.#dropped]!;
        if (!follow || this.#closed || signal.aborted) return;
        await new Promise<void>((resolve) => (this.#waiting ??= new Set()).add(resolve));
      }
    } finally {
      this.#followers?.delete(at);
      signal.removeEventListener('abort', wakeUp);
    }
  }

  append(stream: LogLine['stream'], bytes: Uint8Array): void {
    this.#lines.push({ at: this.#clock.now(), stream, bytes: new Uint8Array(bytes) });
    this.#bytes += bytes.length;
    if (this.#lines.length >= MAX_LINES + ROTATION) this.#rotate();
    this.#trimToSize();
    billSteps(100 + bytes.length);
    this.onAppend?.();
    this.#notify();
  }

  /** For logs of few but long lines. */
  #trimToSize(): void {
    const allowed = this.#followers?.size ? FURTHEST_BEHIND : MAX_BYTES;
    if (this.#bytes > allowed) this.#dropBefore(this.#dropped + Math.floor(this.#lines.length / 4));
  }

  #rotate(): void {
    const oldest = this.written - MAX_LINES;
    const unread =
      this.#bytes > FURTHEST_BEHIND
        ? oldest
        : Math.min(oldest, ...[...(this.#followers ?? [])].map(({ next }) => next));
    if (unread - this.#dropped >= ROTATION) this.#dropBefore(unread);
  }

  #dropBefore(unread: number): void {
    for (const { bytes } of this.#lines.splice(0, unread - this.#dropped)) this.#bytes -= bytes.length;
    this.#dropped = unread;
    for (const follower of this.#followers ?? []) follower.next = Math.max(follower.next, unread);
  }

  #notify(): void {
    const waiting = this.#waiting;
    this.#waiting = undefined;
    for (const wake of waiting ?? []) wake();
  }
}

/**
 * One of a container's two streams: what is written to it stands in the log at once, so that the lines of both keep the order
 * in which they were printed. `also` gets every chunk, for attached sessions.
 */
export class LogSink implements ByteSink {
  readonly #store: LogStore;
  readonly #stream: LogLine['stream'];
  readonly #also: (chunk: Uint8Array, stream: LogLine['stream']) => void;
  /** The beginning of a line. */
  #rest: Uint8Array | undefined;
  #ended = false;
  #untold = 0;

  constructor(
    store: LogStore,
    stream: LogLine['stream'],
    also: (chunk: Uint8Array, stream: LogLine['stream']) => void,
  ) {
    this.#store = store;
    this.#stream = stream;
    this.#also = also;
  }

  get unfinishedLine(): Uint8Array | undefined {
    return this.#rest;
  }

  write(chunk: Uint8Array): boolean {
    if (this.#ended) return false;
    this.#untold += chunk.length;
    this.#also(chunk, this.#stream);
    const rest = this.#appendLines(this.#rest ? Buffer.concat([this.#rest, chunk]) : chunk);
    this.#rest = rest.length > 0 ? new Uint8Array(rest) : undefined;
    return true;
  }

  /** Whoever prints without end lets others have a turn now and then. */
  drained(): Promise<void> | undefined {
    if (this.#untold < FULL_PIPE) return undefined;
    this.#untold = 0;
    return Promise.resolve();
  }

  end(): void {
    if (!this.#ended && this.#rest) this.#store.append(this.#stream, this.#rest);
    this.#rest = undefined;
    this.#ended = true;
  }

  /** Whole lines, and parts of lines that are too long; returns what is left. */
  #appendLines(bytes: Uint8Array): Uint8Array {
    let rest = bytes;
    for (let end = rest.indexOf(10); end >= 0; end = rest.indexOf(10)) {
      this.#store.append(this.#stream, rest.subarray(0, end + 1));
      rest = rest.subarray(end + 1);
    }
    for (; rest.length >= LONGEST_LINE; rest = rest.subarray(LONGEST_LINE))
      this.#store.append(this.#stream, rest.subarray(0, LONGEST_LINE));
    return rest;
  }
}

import type { LogLine } from '../cri.ts';
import type { LogStore } from '../engine/log-store.ts';
import type { NodeRecords } from './node-records.ts';

const KEPT_LINES = 1_000;
/** A key takes about this much memory, so short lines share one. A new line stores at most this many old bytes again. */
const PAGE_BYTES = 512;
/** Each line also has its time and its end, which outweigh a short one. */
const PAGE_LINES = 20;

/** Lines joined, with where each ends. */
interface PageRecord {
  readonly at: readonly number[];
  readonly ends: readonly number[];
  /** Those that are of stderr. */
  readonly errors: readonly number[];
  readonly bytes: Uint8Array;
}

interface Page {
  readonly number: number;
  readonly record: PageRecord;
}

/** The end of a container's log in the timeline, in pages: `logs/ID`, `logs/ID/1` and so on. */
export class SavedLog {
  readonly kind = 'log';
  readonly #records: NodeRecords;
  readonly #id: string;
  /** Oldest first. */
  readonly #pages: Page[] = [];
  #lineCount = 0;
  #log: LogStore | undefined;
  /** How many of the log's lines have been saved. */
  #written = 0;

  /** By the ids of their containers. */
  static readAll(records: NodeRecords): Map<string, SavedLog> {
    const logs = new Map<string, SavedLog>();
    for (const [key, record] of records.list<PageRecord>('logs')) {
      const [id = '', number = 0] = key.split('/');
      const log = logs.get(id) ?? new SavedLog(records, id);
      logs.set(id, log);
      log.#pages.push({ number: Number(number), record });
      log.#lineCount += record.at.length;
    }
    for (const log of logs.values()) log.#pages.sort((one, other) => one.number - other.number);
    return logs;
  }

  constructor(records: NodeRecords, id: string) {
    this.#records = records;
    this.#id = id;
  }

  get lines(): LogLine[] {
    return this.#pages.flatMap(({ record }) => linesOf(record)).slice(-KEPT_LINES);
  }

  /** Saves the lines that the log gets from now on. */
  attach(log: LogStore): void {
    this.#log = log;
    this.#written = log.written;
    log.onAppend = () => this.#records.saveBeforeNextEntry(this);
  }

  remove(): void {
    this.#log = undefined;
    this.#records.saveBeforeNextEntry(this);
  }

  save(): void {
    const log = this.#log;
    if (!log) {
      while (this.#pages.length > 0) this.#removeOldest();
      return;
    }
    if (log.written === this.#written) return;
    this.#append(log.lines.slice(-Math.min(KEPT_LINES, log.written - this.#written)));
    this.#written = log.written;
    while (this.#lineCount - this.#pages[0]!.record.at.length >= KEPT_LINES) this.#removeOldest();
  }

  #append(lines: readonly LogLine[]): void {
    const last = this.#pages.at(-1);
    const unfinished = last && !isFull(last.record) ? this.#pages.pop() : undefined;
    const number = unfinished?.number ?? (last ? last.number + 1 : 0);
    const record = recordOf(unfinished ? [...linesOf(unfinished.record), ...lines] : lines);
    this.#pages.push({ number, record });
    this.#lineCount += lines.length;
    this.#records.put(this.#keyOf(number), record);
  }

  #removeOldest(): void {
    const { number, record } = this.#pages.shift()!;
    this.#lineCount -= record.at.length;
    this.#records.delete(this.#keyOf(number));
  }

  #keyOf(page: number): string {
    return page === 0 ? `logs/${this.#id}` : `logs/${this.#id}/${page}`;
  }
}

const isFull = ({ at, bytes }: PageRecord): boolean => bytes.length >= PAGE_BYTES || at.length >= PAGE_LINES;

function recordOf(lines: readonly LogLine[]): PageRecord {
  let end = 0;
  return {
    at: lines.map(({ at }) => at),
    ends: lines.map(({ bytes }) => (end += bytes.length)),
    errors: lines.flatMap(({ stream }, index) => (stream === 'stderr' ? [index] : [])),
    bytes: new Uint8Array(Buffer.concat(lines.map(({ bytes }) => bytes))),
  };
}

function linesOf({ at, ends, errors, bytes }: PageRecord): LogLine[] {
  const isError = new Set(errors);
  return at.map((time, index) => ({
    at: time,
    stream: isError.has(index) ? 'stderr' : 'stdout',
    bytes: bytes.subarray(ends[index - 1] ?? 0, ends[index]),
  }));
}

import { open, rm, type FileHandle } from 'node:fs/promises';
import path from 'node:path';
import type { Clock } from '../../base/clock/index.ts';
import { encodeBegin, encodeEntries, encodeItems } from './frames.ts';
import type { Entry, Image } from './image.ts';
import { segmentName, type Segment } from './log-folder.ts';
import type { Past, Recorder } from './timeline.ts';
import { replacePath } from '../../base/files/replace.ts';
import { syncFolder } from '../../base/files/sync-folder.ts';
import { writePosition } from './saved-position.ts';

/** Entries are gathered this long, unless somebody waits for them. */
const GATHER_MS = 50;
/** At most this many entries are made into bytes at once: about a millisecond. */
const GROUP = 256;
const RETRY_MS = 1_000;
/** A segment with as much of entries, and more of them than of state, is followed by a new one. */
const SEGMENT_BYTES = 8 << 20;
/** Older segments are kept only while the history reaches into them. */
const SEGMENTS_KEPT = 4;
/** A segment has this ending until its beginning is complete. */
const UNFINISHED = '.part';

export interface LogWriterOptions {
  readonly folder: string;
  readonly segments: readonly Segment[];
  /** The machine's clock, not the cluster's. */
  readonly clock: Clock;
  /** The state now: what a new segment begins with. */
  readonly now: () => Image;
  /** The `seq` of the oldest moment in the history. */
  readonly oldestSeq: () => number;
  /** Told when the disk refuses, and when it takes again what is written. */
  readonly onTrouble?: (trouble: NodeJS.ErrnoException | undefined) => void;
  /** For tests: shorter segments. */
  readonly segmentBytes?: number;
  /** For tests: a disk that can be full. */
  readonly open?: typeof open;
}

interface Start {
  readonly image: Image;
  /** It is a moment of the line so far, whose past stays known. */
  readonly joins: boolean;
  /** The history after the image, if it is written again. */
  readonly entries?: readonly Entry[];
  /** Entries that it makes needless. */
  readonly upTo: number;
}

interface Waiting {
  readonly upTo: number;
  resolve(): void;
  reject(error: unknown): void;
}

/**
 * Writes entries to the newest segment, in groups, each flushed to the disk before the next. Nothing here blocks: whoever must
 * not answer before his change is safe waits for {@link whenSafe}.
 *
 * When the disk refuses, entries wait in memory and are tried again every second; `trouble` says why meanwhile.
 */
export class LogWriter implements Recorder {
  readonly #options: LogWriterOptions;
  readonly #open: typeof open;
  readonly #segments: Segment[];
  readonly #closing = new AbortController();
  #file: FileHandle | undefined;
  /** Where the next frame goes. */
  #size = 0;
  #queue: Entry[] = [];
  /** The line was bent: the state with which the next segment begins. */
  #start: Start | undefined;
  /** How many entries came, and how many of them need not be written any more. */
  #appended = 0;
  #safe = 0;
  #waiting: Waiting[] = [];
  #hurry: (() => void) | undefined;
  #running: Promise<void> | undefined;
  #trouble: NodeJS.ErrnoException | undefined;

  constructor(options: LogWriterOptions) {
    this.#options = options;
    this.#open = options.open ?? open;
    this.#segments = [...options.segments];
    if (this.#segments.length === 0) this.startFrom(options.now(), false);
    else if (this.#segments.at(-1)?.hasOlderFormat) this.startFrom(options.now(), true);
  }

  /** Why nothing can be written now. */
  get trouble(): NodeJS.ErrnoException | undefined {
    return this.#trouble;
  }

  append(entry: Entry): void {
    this.#appended++;
    this.#queue.push(entry);
    this.#run();
  }

  startFrom(image: Image, joins: boolean, past?: Past): void {
    const upTo = this.#appended;
    this.#start =
      past && !(joins && this.#canJoin(image))
        ? { image: past.base, entries: past.entries, joins: false, upTo }
        : { image, joins, upTo };
    this.#queue = [];
    this.#run();
  }

  /**
   * Whether the segments lead to this moment. Each rewind adds one with the whole state, so after a few it is time to write the
   * history again as one.
   */
  #canJoin({ seq }: Image): boolean {
    const isWritten = !this.#start && (this.#queue[0]?.seq ?? Infinity) > seq;
    return isWritten && this.#segments.length - this.#firstNeeded() < SEGMENTS_KEPT;
  }

  /** The index of the segment in which the history begins. */
  #firstNeeded(): number {
    const oldestSeq = this.#options.oldestSeq();
    const index = this.#segments.findLastIndex(({ joinsAt }) => joinsAt === undefined || joinsAt <= oldestSeq);
    return Math.max(0, index);
  }

  /** Resolves when all that was appended so far is on the disk. Rejects with what the disk says while it refuses. */
  async whenSafe(): Promise<void> {
    if (this.#safe === this.#appended && !this.#start) return;
    // A new beginning finds out for itself whether the disk still refuses.
    if (this.#trouble && !this.#start) throw this.#trouble;
    await new Promise<void>((resolve, reject) => {
      this.#waiting.push({ upTo: this.#appended, resolve, reject });
      this.#hurry?.();
    });
  }

  /** Writes what is left, if the disk takes it. */
  async close(): Promise<void> {
    this.#closing.abort();
    this.#hurry?.();
    await this.#running;
    if (this.#hasWork) await this.#write();
    await this.#file?.close();
    this.#file = undefined;
  }

  #run(): void {
    this.#running ??= this.#write().finally(() => {
      this.#running = undefined;
      // Something came between the last look and now.
      if (this.#hasWork && !this.#closing.signal.aborted) this.#run();
    });
  }

  get #hasWork(): boolean {
    return this.#queue.length > 0 || this.#start !== undefined;
  }

  async #write(): Promise<void> {
    const { signal } = this.#closing;
    while (this.#hasWork) {
      if (this.#waiting.length === 0 && this.#queue.length < GROUP && !signal.aborted) await this.#wait(GATHER_MS);
      try {
        await this.#turn();
        this.#tell(undefined);
      } catch (error) {
        this.#tell(error as NodeJS.ErrnoException);
        for (const { reject } of this.#waiting.splice(0)) reject(error);
        await this.#file?.truncate(this.#size).catch(() => {});
        if (signal.aborted) return;
        await this.#wait(RETRY_MS);
      }
    }
  }

  /** Until somebody is in a hurry, or a while has passed. */
  async #wait(ms: number): Promise<void> {
    await new Promise<void>((resolve) => {
      const timer = this.#options.clock.schedule(ms, resolve);
      this.#hurry = () => (timer.dispose(), resolve());
    });
    this.#hurry = undefined;
  }

  /** One group, or a new beginning. */
  async #turn(): Promise<void> {
    const start = this.#start;
    if (start) {
      await this.#begin(start);
      if (this.#start === start) this.#start = undefined;
      return this.#madeSafe(start.upTo);
    }
    this.#file ??= await this.#reopen();
    const queue = this.#queue;
    const { stateBytes } = this.#segments.at(-1)!;
    const isFull = (): boolean =>
      this.#size - stateBytes > Math.max(stateBytes, this.#options.segmentBytes ?? SEGMENT_BYTES);
    if (!(await this.#writeGroup(queue, GROUP)) || !isFull()) return;
    // The disk lags behind the whole history: the current state replaces what is queued.
    if (queue[0] && queue[0].seq <= this.#options.oldestSeq()) return this.startFrom(this.#options.now(), true);
    // The history must lead to the next segment's state without a gap, however many entries come meanwhile.
    const image = this.#options.now();
    for (let left = queue.length; left > 0; left -= GROUP)
      if (!(await this.#writeGroup(queue, Math.min(left, GROUP)))) return;
    await this.#begin({ image, joins: true });
  }

  /** False if the line was bent meanwhile: then these entries are of the past that was left. */
  async #writeGroup(queue: Entry[], count: number): Promise<boolean> {
    const group = queue.slice(0, count);
    await this.#append(encodeEntries(group));
    await this.#file!.datasync();
    this.#notePosition(group.at(-1)!.revision);
    if (this.#queue !== queue) return false;
    queue.splice(0, group.length);
    this.#madeSafe(this.#safe + group.length);
    return true;
  }

  #notePosition(revision: number): void {
    try {
      writePosition(this.#options.folder, { segment: this.#segments.at(-1)!.number, size: this.#size, revision });
    } catch {
      // The data itself is saved, and a position that lags behind is still true.
    }
  }

  #madeSafe(upTo: number): void {
    this.#safe = Math.max(this.#safe, upTo);
    const waiting = this.#waiting;
    this.#waiting = waiting.filter((one) => one.upTo > this.#safe);
    for (const one of waiting) if (one.upTo <= this.#safe) one.resolve();
  }

  async #reopen(): Promise<FileHandle> {
    const last = this.#segments.at(-1)!;
    this.#size = last.size;
    return this.#open(last.path, 'r+');
  }

  async #append(bytes: Buffer): Promise<void> {
    const file = this.#file!;
    for (let done = 0; done < bytes.length;) {
      const { bytesWritten } = await file.write(bytes, done, bytes.length - done, this.#size + done);
      done += bytesWritten;
    }
    this.#size += bytes.length;
  }

  /** A new segment: the whole state first. The old one stays the newest until this one is complete. */
  async #begin({ image, joins, entries = [] }: Omit<Start, 'upTo'>): Promise<void> {
    const number = (this.#segments.at(-1)?.number ?? 0) + 1;
    const place = path.join(this.#options.folder, segmentName(number));
    const before = { file: this.#file, size: this.#size };
    this.#file = await this.#open(place + UNFINISHED, 'w', 0o600);
    this.#size = 0;
    let stateBytes: number;
    try {
      await this.#append(encodeBegin(image, joins));
      const items = [...image.items];
      for (let at = 0; at < items.length; at += GROUP) await this.#append(encodeItems(items.slice(at, at + GROUP)));
      stateBytes = this.#size;
      for (let at = 0; at < entries.length; at += GROUP)
        await this.#append(encodeEntries(entries.slice(at, at + GROUP)));
      await this.#file.datasync();
      await this.#file.close();
      replacePath(place + UNFINISHED, place);
      syncFolder(this.#options.folder);
    } catch (error) {
      await this.#file.close().catch(() => {});
      for (const file of [place + UNFINISHED, place]) await rm(file, { force: true });
      [this.#file, this.#size] = [before.file, before.size];
      throw error;
    }
    this.#file = undefined;
    this.#segments.push({ number, path: place, size: this.#size, stateBytes, joinsAt: joins ? image.seq : undefined });
    this.#notePosition((entries.at(-1) ?? image).revision);
    await before.file?.close();
    const needless = Math.min(this.#firstNeeded(), this.#segments.length - SEGMENTS_KEPT);
    for (const old of this.#segments.splice(0, Math.max(0, needless))) await rm(old.path, { force: true });
  }

  #tell(trouble: NodeJS.ErrnoException | undefined): void {
    // Not every failure is a system error with a code.
    if ((this.#trouble?.code ?? this.#trouble?.name) === (trouble?.code ?? trouble?.name)) return;
    this.#trouble = trouble;
    this.#options.onTrouble?.(trouble);
  }
}

import { valueSize, type Revision, type WatchBatch } from '../etcd/store.ts';
import type { DiskTimeline, Unsaved } from '../machinery/nodes/hardware-records.ts';
import {
  emptyImage,
  HARDWARE,
  hardwareItem,
  HardwareRecord,
  type CommandMark,
  type Entry,
  type Image,
  type Item,
  type Step,
} from './image.ts';
import { limit } from '../../base/limits/index.ts';
import { logDefect } from '../../shared/defect.ts';

/** A state and what happened since. */
export interface Past {
  readonly base: Image;
  readonly entries: readonly Entry[];
}

/** Keeps what is told to it beyond this process. */
export interface Recorder {
  append(entry: Entry): void;
  /**
   * The line goes on from here; `joins`: from a moment of its own, what came after it is no longer of it.
   * @param past the history that leads to the image
   */
  startFrom(image: Image, joins: boolean, past: Past): void;
  /** Resolves when all that it was told so far will be found again. Rejects while it cannot keep anything. */
  whenSafe(): Promise<void>;
  /** Why it cannot. */
  readonly trouble: Error | undefined;
}

/** How many entries can be gone back over: a day of an idle cluster, some minutes of a very busy one. */
const REMEMBERED = 60_000;

/**
 * All that ever happened to a cluster, as far back as it is remembered, and so every state that it was in.
 *
 * ```
 *   base ── entry ── entry ── entry ── … ── now       imageAt(n) = base with the entries up to n
 *            ▲ etcd's transactions and what happened to the simulated machines, in one order
 * ```
 * Entries share their values with the store, so that the past costs little more than a list.
 */
export class Timeline implements DiskTimeline {
  /** Virtual milliseconds since the epoch: the clock of the cluster whose line this is. */
  now: () => number;
  readonly #remembered: number;
  #base: Map<string, Item>;
  /** The moment of the base. */
  #first: Omit<Image, 'items'>;
  #entries: Entry[];
  /** The size of the values that the entries have replaced or deleted: what forgetting them all would free. */
  #supersededBytes: number;
  readonly #current: Map<string, Item>;
  readonly #unsaved = new Set<Unsaved>();
  /** The command during which the unsaved files changed. */
  #unsavedCommand: CommandMark | undefined;
  /** What could not be saved, with the reason. */
  readonly #failed = new Map<Unsaved, unknown>();
  /** While files are saved: the steps of their entry. */
  #fileSteps: Map<string, Item | undefined> | undefined;
  #revision: Revision;
  #seq: number;
  #markedRevision: Revision | undefined;
  recorder: Recorder | undefined;

  /** @param options.past what is known already */
  constructor(options: { startAt: number; past?: Past; remembered?: number }) {
    const base = options.past?.base ?? emptyImage(options.startAt);
    this.now = () => options.startAt;
    this.#remembered = options.remembered ?? REMEMBERED;
    this.#base = new Map(base.items);
    this.#first = base;
    this.#entries = [...(options.past?.entries ?? [])];
    this.#current = new Map(base.items);
    this.#supersededBytes = replay(this.#current, this.#entries);
    const last = this.#entries.at(-1) ?? base;
    this.#revision = last.revision;
    this.#seq = last.seq;
  }

  /** The oldest moment that can be gone back to. */
  get first(): Omit<Image, 'items'> {
    return this.#first;
  }

  get last(): Omit<Image, 'items'> {
    return { seq: this.#seq, at: this.#entries.at(-1)?.at ?? this.#first.at, revision: this.#revision };
  }

  get entries(): readonly Entry[] {
    return this.#entries;
  }

  /** The revision, as long as it is one that somebody's write has made. */
  get markedRevision(): Revision | undefined {
    return this.#markedRevision;
  }

  /** A transaction of etcd. @param mark what somebody did, if it came of that */
  record({ revision, changes, isRestore }: WatchBatch, mark?: string): void {
    // An empty revision is made for the unsaved files, so they belong to it.
    const positions = changes.length > 0 || isRestore ? this.#saveBeforeEntry() : [];
    this.#revision = revision;
    this.#markedRevision = mark === undefined ? undefined : revision;
    // A key written with etcdctl must not replace the simulator's own records.
    const steps = changes
      .filter(({ key }) => !key.startsWith(HARDWARE))
      .map(({ key, current }): Step => [key, current]);
    this.#append(positions.length > 0 ? [...steps, ...positions] : steps, { mark });
  }

  put(key: string, record: object): void {
    this.#change(key, hardwareItem(record));
  }

  delete(key: string): void {
    if (this.#current.has(key) || this.#fileSteps?.has(key)) this.#change(key, undefined);
  }

  saveBeforeNextEntry(unsaved: Unsaved): void {
    this.#unsaved.add(unsaved);
  }

  markUnsaved(command: CommandMark): void {
    // Saving a disk reports changes too.
    if (!this.#fileSteps) this.#unsavedCommand = command;
  }

  /** Stores all that has changed in files since the last entry, as one entry. A disk that fails is left for {@link whenSafe}. */
  saveFiles(): void {
    const positions = this.#saveBeforeEntry();
    if (positions.length > 0) this.#append(positions);
  }

  /** @returns the steps for the next entry, if only the positions of processes have changed */
  #saveBeforeEntry(): readonly Step[] {
    if (this.#unsaved.size === 0 || this.#fileSteps) return [];
    const steps = (this.#fileSteps = new Map<string, Item | undefined>());
    let needsEntry = false;
    for (const unsaved of this.#unsaved) {
      const stepsBefore = steps.size;
      try {
        unsaved.save();
        this.#failed.delete(unsaved);
      } catch (error) {
        if (!this.#failed.has(unsaved)) logDefect(error);
        this.#failed.set(unsaved, error);
      }
      needsEntry ||= unsaved.kind !== 'position' && steps.size > stepsBefore;
    }
    const command = this.#unsavedCommand;
    this.#unsaved.clear();
    this.#unsavedCommand = undefined;
    this.#fileSteps = undefined;
    if (!needsEntry) return [...steps];
    this.#append([...steps], command && { command });
    return [];
  }

  /** Resolves when all entries and files will be found again. Rejects while nothing can be saved. */
  async whenSafe(): Promise<void> {
    for (const unsaved of this.#failed.keys()) this.#unsaved.add(unsaved);
    this.saveFiles();
    await this.recorder?.whenSafe();
    for (const error of this.#failed.values()) throw error;
  }

  get<T>(key: string): T | undefined {
    const item = this.#current.get(key);
    return item && (HardwareRecord.of(item.value) as T);
  }

  list<T>(prefix: string): (readonly [string, T])[] {
    const found: (readonly [string, T])[] = [];
    for (const key of this.#current.keys()) if (key.startsWith(prefix)) found.push([key, this.get<T>(key)!]);
    return found;
  }

  /** The state now, or as it was after an entry. Throws RangeError for what is not remembered. */
  imageAt(seq = this.#seq): Image {
    if (seq < this.#first.seq || seq > this.#seq) throw new RangeError(`moment ${seq} is not in the history`);
    if (seq === this.#seq) return { ...this.last, items: new Map(this.#current) };
    const items = new Map(this.#base);
    let moment = this.#first;
    for (const entry of this.#entries) {
      if (entry.seq > seq) break;
      apply(items, entry);
      moment = entry;
    }
    return { seq, at: moment.at, revision: moment.revision, items };
  }

  /** The last moment at which etcd had this revision; undefined: not remembered, or not yet. */
  atRevision(revision: Revision): number | undefined {
    // Not in order everywhere: a backup of etcd brings an older revision back.
    return (
      this.#entries.findLast((entry) => entry.revision === revision)?.seq ??
      (this.#first.revision === revision ? this.#first.seq : undefined)
    );
  }

  /** The last moment not after this virtual time; undefined: not remembered. */
  atTime(at: number): number | undefined {
    return at < this.#first.at ? undefined : this.#lastWhere((entry) => entry.at <= at);
  }

  /** Goes on from an earlier moment: what came after it is forgotten. */
  goBackTo(seq: number): Image {
    const image = this.imageAt(seq);
    this.#entries = this.#entries.filter((entry) => entry.seq <= seq);
    this.#become(image, true);
    return image;
  }

  /** Goes on from any state. @param past how it came to it, if that is known: the way further back */
  startFrom(image: Image, past: Past = { base: image, entries: [] }): void {
    this.#entries = [...past.entries];
    this.#base = new Map(past.base.items);
    this.#first = past.base;
    this.#become(image, false);
  }

  /** All that is known now, for {@link startFrom}. */
  get past(): Past {
    return { base: { ...this.#first, items: new Map(this.#base) }, entries: [...this.#entries] };
  }

  #become(image: Image, joins: boolean): void {
    this.#supersededBytes = replay(new Map(this.#base), this.#entries);
    this.#unsaved.clear();
    this.#failed.clear();
    this.#unsavedCommand = undefined;
    this.#markedRevision = undefined;
    this.#current.clear();
    for (const [key, item] of image.items) this.#current.set(key, item);
    this.#revision = image.revision;
    this.#seq = image.seq;
    this.recorder?.startFrom(image, joins, this.past);
  }

  #lastWhere(holds: (entry: Entry) => boolean): number {
    return this.#entries[this.#indexAfter(holds) - 1]?.seq ?? this.#first.seq;
  }

  /** Entries are in order: the index of the first for which it no longer holds. */
  #indexAfter(holds: (entry: Entry) => boolean): number {
    let low = 0;
    let high = this.#entries.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (holds(this.#entries[middle]!)) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #change(key: string, item: Item | undefined): void {
    if (this.#fileSteps) return void this.#fileSteps.set(key, item);
    this.#append([[key, item], ...this.#saveBeforeEntry()]);
  }

  #append(steps: readonly Step[], marks?: Pick<Entry, 'mark' | 'command'>): void {
    const entry: Entry = {
      seq: ++this.#seq,
      at: this.now(),
      revision: this.#revision,
      steps,
      mark: marks?.mark,
      command: marks?.command,
    };
    this.#entries.push(entry);
    this.#supersededBytes += supersede(this.#current, entry);
    // Not one by one, and not so many that others wait for it.
    if (this.#entries.length > this.#remembered * 1.01 || this.#supersededBytes > limit('history'))
      this.#forget(this.#remembered, limit('history') * 0.99);
    this.recorder?.append(entry);
  }

  /** Moves the oldest entries into the base, until the rest is within both limits. */
  #forget(keptEntries: number, keptBytes: number): void {
    const entries = this.#entries;
    let count = 0;
    while (count < entries.length && (entries.length - count > keptEntries || this.#supersededBytes > keptBytes)) {
      const entry = entries[count++]!;
      this.#supersededBytes -= supersede(this.#base, entry);
      this.#first = entry;
    }
    entries.splice(0, count);
  }
}

/** Applies an entry, and returns the size of the values that it replaced or deleted. */
function supersede(items: Map<string, Item>, entry: Entry): number {
  let bytes = 0;
  for (const [key] of entry.steps) bytes += valueSize(items.get(key)?.value);
  apply(items, entry);
  return bytes;
}

function replay(items: Map<string, Item>, entries: readonly Entry[]): number {
  return entries.reduce((bytes, entry) => bytes + supersede(items, entry), 0);
}

function apply(items: Map<string, Item>, { steps }: Entry): void {
  for (const [key, item] of steps) {
    if (item) items.set(key, item);
    else items.delete(key);
  }
}

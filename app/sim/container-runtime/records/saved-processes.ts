// How the processes of running containers stand in the timeline, below /sim/NODE/processes/:
//
//   CONTAINER           their record as a text, and its moment
//   CONTAINER/change    the part of the text that has been replaced since, and the latest moment
//   CONTAINER/N         a large value to which the record refers
//
// A loop that comes to the same place after each round is not stored again, because its moment foretells the later ones.
import type { Deadline } from '../../linux/processes/deadline.ts';
import { withoutBilling } from '../../linux/processes/step-budget.ts';
import type { Kept } from '../../userland/shell/saved/tables.ts';
import { deadlineRecord, isForetold, restoreDeadline, type DeadlineRecord } from './deadline-record.ts';
import type { NodeRecords } from './node-records.ts';
import { SavedValues } from './saved-values.ts';
import { applySplice, spliceBetween, type Splice } from './text-splice.ts';

type Birth = readonly [pid: number, startedAt: number];

export type StoreValue = <T>(value: T) => Kept<T>;

/** What differs in each round of a loop stands beside the record, which refers to it by its place. */
export interface ProcessesNow<Record> {
  readonly record: Record;
  readonly deadlines: readonly Deadline[];
  /** One for each process. */
  readonly births: readonly Birth[];
  readonly lastPid: number;
}

export interface EarlierProcesses<Record> extends ProcessesNow<Record> {
  value<T>(kept: Kept<T>): T;
}

type Moment = readonly [deadlines: readonly DeadlineRecord[], births: readonly Birth[], lastPid: number];

interface Whole {
  /** A change fits only the text for which it was made, and a damaged log may lack that. */
  readonly version: number;
  readonly text: string;
  readonly moment: Moment;
}

type Change = readonly [version: number, splice: Splice, moment: Moment];

type Records = Pick<NodeRecords, 'put' | 'delete' | 'list' | 'saveBeforeNextEntry'>;

/** The cluster's clock, and for how long the simulator was closed or the cluster left. That time ends no wait. */
export interface RunningTime {
  now(): number;
  readonly stoodStillMs: number;
}

/** As crictl shows it. Keys are written often, so they are short. */
const shortId = (containerId: string): string => containerId.slice(0, 13);
/** A shorter text is stored whole. */
const SHORTEST_SPLICED = 200;

/** The processes of one container. */
export class SavedProcessTree {
  readonly kind = 'position';
  readonly #records: Records;
  readonly #key: string;
  readonly #time: RunningTime;
  readonly #values: SavedValues;
  #capture: ((storeValue: StoreValue) => ProcessesNow<object>) | undefined;
  #whole: Whole | undefined;
  #change: Change | undefined;
  /** With the change applied. */
  #text = '';
  /** The characters of all changes since the text was stored whole. */
  #changedLength = 0;
  #isUnsaved = false;

  constructor(records: Records, id: string, time: RunningTime) {
    this.#records = records;
    this.#key = `processes/${id}`;
    this.#time = time;
    this.#values = new SavedValues(records, this.#key);
  }

  addStored(part: string | undefined, record: object): void {
    if (part === undefined) this.#whole = record as Whole;
    else if (part === 'change') this.#change = record as Change;
    else this.#values.addStored(Number(part), record);
  }

  /** Undefined if an earlier release saved the container, or if a damaged log lacks a part of it. */
  readEarlier<Record>(): EarlierProcesses<Record> | undefined {
    const whole = this.#whole;
    const change = this.#change;
    if (!whole || (change && change[0] !== whole.version)) return undefined;
    const text = change ? applySplice(whole.text, change[1]) : whole.text;
    if (!this.#values.hasAllOf(text)) return undefined;
    this.#text = text;
    const [deadlines, births, lastPid] = this.#moment!;
    return {
      record: JSON.parse(text) as Record,
      deadlines: deadlines.map((deadline) => restoreDeadline(deadline, this.#time)),
      births,
      lastPid,
      value: (kept) => this.#values.read(kept),
    };
  }

  attach(capture: (storeValue: StoreValue) => ProcessesNow<object>): void {
    this.#capture = capture;
    this.noteProgress();
  }

  readonly noteProgress = (): void => {
    if (this.#isUnsaved) return;
    this.#isUnsaved = true;
    this.#records.saveBeforeNextEntry(this);
  };

  remove(): void {
    this.#capture = undefined;
    this.noteProgress();
  }

  save(): void {
    this.#isUnsaved = false;
    const capture = this.#capture;
    if (!capture) return this.#deleteRecords();
    // The time of a save depends on the computer, so no process may pay for it.
    const { record, deadlines, births, lastPid } = withoutBilling(() => capture(this.#values.store));
    this.#values.dropUnused();
    const text = JSON.stringify(record);
    const before = text === this.#text ? this.#moment?.[0] : undefined;
    if (before && deadlines.every((deadline, place) => isForetold(deadline, before[place]!, this.#time))) return;
    const times = deadlines.map((deadline, place) => deadlineRecord(deadline, before?.[place], this.#time));
    this.#store(text, [times, births, lastPid]);
  }

  get #moment(): Moment | undefined {
    return this.#change?.[2] ?? this.#whole?.moment;
  }

  #store(text: string, moment: Moment): void {
    const whole = this.#whole;
    this.#text = text;
    if (whole && text.length >= SHORTEST_SPLICED) {
      const splice = spliceBetween(whole.text, text);
      this.#changedLength += splice[2].length;
      if (this.#changedLength < text.length) {
        this.#change = [whole.version, splice, moment];
        return this.#records.put(`${this.#key}/change`, this.#change);
      }
    }
    this.#whole = { version: (whole?.version ?? 0) + 1, text, moment };
    this.#changedLength = 0;
    this.#records.put(this.#key, this.#whole);
    this.#deleteChange();
  }

  #deleteChange(): void {
    if (this.#change) this.#records.delete(`${this.#key}/change`);
    this.#change = undefined;
  }

  #deleteRecords(): void {
    if (this.#whole) this.#records.delete(this.#key);
    this.#whole = undefined;
    this.#deleteChange();
    this.#values.dropUnused();
  }
}

/** The processes of the containers on one node. */
export class SavedProcesses {
  readonly #records: Records;
  readonly #time: RunningTime;
  readonly #trees = new Map<string, SavedProcessTree>();

  constructor(records: Records, time: RunningTime) {
    this.#records = records;
    this.#time = time;
  }

  /** Reads what the timeline has, and drops the processes of all containers but these. */
  resume(runningContainerIds: ReadonlySet<string>): void {
    for (const [key, record] of this.#records.list<object>('processes')) {
      const [id = '', part] = key.split('/');
      this.of(id).addStored(part, record);
    }
    const running = new Set([...runningContainerIds].map(shortId));
    for (const id of this.#trees.keys()) if (!running.has(id)) this.remove(id);
  }

  of(containerId: string): SavedProcessTree {
    const id = shortId(containerId);
    const tree = this.#trees.get(id) ?? new SavedProcessTree(this.#records, id, this.#time);
    this.#trees.set(id, tree);
    return tree;
  }

  remove(containerId: string): void {
    this.#trees.get(shortId(containerId))?.remove();
    this.#trees.delete(shortId(containerId));
  }
}

// How the memory of running programs stands in the timeline, below /sim/NODE/:
//
//   memory/CONTAINER/PROGRAM/0    the whole state
//   memory/CONTAINER/PROGRAM/N    the changes after it, in pages
import type { ContainerMemory, EarlierMemory, KeptMemory } from '../../linux/processes/kept-memory.ts';
import type { Process } from '../../linux/processes/process.ts';
import type { NodeRecords } from './node-records.ts';

/** The state is stored again when its changes are larger than both this and the state itself. */
const CHANGE_BYTES = 16 * 1024;
/** What a key costs beside its value. */
const PAGE_OVERHEAD_BYTES = 256;

interface PageRecord {
  /** JSON: the state, or a list of changes. */
  readonly bytes: Uint8Array;
}

type Records = Pick<NodeRecords, 'put' | 'delete' | 'list' | 'saveBeforeNextEntry'>;

const parse = (page: PageRecord): unknown => JSON.parse(Buffer.from(page.bytes).toString());

/** One program's memory. It notes what changes, and stores that before the timeline's next entry. */
class ProgramMemory {
  readonly kind = 'files';
  readonly #records: Records;
  readonly #key: string;
  /** By their numbers, until a process takes them. */
  readonly #storedPages = new Map<number, PageRecord>();
  #pageCount = 0;
  /** Undefined until there is a state. */
  #stateBytes: number | undefined;
  #changeBytes = 0;
  #unsavedState: string | undefined;
  #unsavedChanges: string[] = [];
  #isRemoved = false;
  owner: Process | undefined;

  constructor(records: Records, key: string) {
    this.#records = records;
    this.#key = key;
  }

  addStoredPage(number: number, page: PageRecord): void {
    this.#storedPages.set(number, page);
    this.#pageCount = Math.max(this.#pageCount, number + 1);
  }

  takeEarlier<State, Change>(): EarlierMemory<State, Change> | undefined {
    const pages: PageRecord[] = [];
    // In a damaged log a page may be missing, and the changes after it would not fit.
    while (this.#storedPages.has(pages.length)) pages.push(this.#storedPages.get(pages.length)!);
    this.#storedPages.clear();
    const [state, ...changes] = pages;
    if (!state) return undefined;
    if (pages.length === this.#pageCount) this.#stateBytes = state.bytes.length;
    this.#changeBytes = changes.reduce((sum, { bytes }) => sum + bytes.length + PAGE_OVERHEAD_BYTES, 0);
    return { state: parse(state) as State, changes: changes.flatMap((page) => parse(page) as Change[]) };
  }

  get needsState(): boolean {
    return this.#stateBytes === undefined || this.#changeBytes > Math.max(CHANGE_BYTES, this.#stateBytes);
  }

  setState(state: unknown): void {
    this.#unsavedState = JSON.stringify(state ?? null);
    this.#unsavedChanges = [];
    this.#stateBytes = this.#unsavedState.length;
    this.#changeBytes = 0;
    this.#isRemoved = false;
    this.#records.saveBeforeNextEntry(this);
  }

  addChange(change: unknown): void {
    const text = JSON.stringify(change);
    this.#unsavedChanges.push(text);
    this.#changeBytes += text.length;
    this.#records.saveBeforeNextEntry(this);
  }

  remove(): void {
    const isEmpty = this.#pageCount === 0 && this.#unsavedState === undefined;
    this.owner = undefined;
    this.#storedPages.clear();
    this.#stateBytes = undefined;
    this.#unsavedState = undefined;
    this.#unsavedChanges = [];
    if (isEmpty) return;
    this.#isRemoved = true;
    this.#records.saveBeforeNextEntry(this);
  }

  save(): void {
    if (this.#isRemoved || this.#unsavedState !== undefined) {
      while (this.#pageCount > 0) this.#records.delete(`${this.#key}/${--this.#pageCount}`);
    }
    if (this.#unsavedState !== undefined) this.#addPage(this.#unsavedState);
    if (this.#unsavedChanges.length > 0) {
      this.#addPage(`[${this.#unsavedChanges.join(',')}]`);
      this.#changeBytes += PAGE_OVERHEAD_BYTES;
    }
    this.#unsavedState = undefined;
    this.#unsavedChanges = [];
    this.#isRemoved = false;
  }

  #addPage(json: string): void {
    this.#records.put(`${this.#key}/${this.#pageCount++}`, {
      bytes: new TextEncoder().encode(json),
    } satisfies PageRecord);
  }
}

/** The memory of the programs on one node. */
export class SavedMemory {
  readonly #records: Records;
  /** By container, and then by the program's encoded name. */
  readonly #containers = new Map<string, Map<string, ProgramMemory>>();

  constructor(records: Records) {
    this.#records = records;
  }

  /** Reads what the timeline has, and drops the memory of all containers but these. */
  resume(runningContainerIds: ReadonlySet<string>): void {
    for (const [key, page] of this.#records.list<PageRecord>('memory')) {
      const [containerId = '', program = '', number] = key.split('/');
      this.#program(containerId, program).addStoredPage(Number(number), page);
    }
    for (const id of this.#containers.keys()) if (!runningContainerIds.has(id)) this.remove(id);
  }

  of(containerId: string): ContainerMemory {
    return { open: (process, name, currentState) => this.#open(containerId, process, name, currentState) };
  }

  remove(containerId: string): void {
    for (const memory of this.#containers.get(containerId)?.values() ?? []) memory.remove();
    this.#containers.delete(containerId);
  }

  #open<State, Change>(
    containerId: string,
    process: Process,
    name: string,
    currentState: () => State,
  ): KeptMemory<State, Change> {
    const memory = this.#program(containerId, encodeURIComponent(name));
    if (memory.owner?.ended) memory.remove();
    // A second server on the same port is about to fail, and must leave the first one's data alone.
    memory.owner ??= process;
    const isOwner = (): boolean => memory.owner === process;
    void process.exited.then(() => isOwner() && memory.remove());
    return {
      earlier: memory.takeEarlier(),
      saveState() {
        if (isOwner() && !process.ended) memory.setState(currentState());
      },
      saveChange(change) {
        if (!isOwner() || process.ended) return;
        if (memory.needsState) memory.setState(currentState());
        else memory.addChange(change);
      },
    };
  }

  #program(containerId: string, name: string): ProgramMemory {
    const programs = this.#containers.get(containerId) ?? new Map<string, ProgramMemory>();
    this.#containers.set(containerId, programs);
    const memory = programs.get(name) ?? new ProgramMemory(this.#records, `memory/${containerId}/${name}`);
    programs.set(name, memory);
    return memory;
  }
}

import { rfc3339 } from '../../base/clock/index.ts';
import { OrreryError } from '../../base/errors/index.ts';
import { Emitter, type Disposable } from '../../base/lifecycle/index.ts';
import type {
  Destination,
  Moment,
  NamedMoment,
  SearchView,
  SnapshotsCapability,
  SnapshotView,
} from '../../cluster/cluster.ts';
import type { Write } from '../../cluster/past/write.ts';
import type { MachineFaults } from '../../contracts/ipc/map.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { logDefect } from '../../shared/defect.ts';
import { KEYS } from '../durability/cluster-keys.ts';
import { withoutKeys } from '../durability/exported-image.ts';
import { etcdContent, HardwareRecord, type Entry, type Image, type Item } from '../durability/image.ts';
import { marksIn, momentsOfRevision, restoreTest } from '../durability/history.ts';
import { faultsIn } from '../durability/machine-faults.ts';
import { reachedApart } from '../durability/rewind.ts';
import { readImage, writeImage, type SnapshotShelf } from '../durability/snapshot-shelf.ts';
import { STOPPED, type Stopped } from '../durability/stopped-parts.ts';
import type { Timeline } from '../durability/timeline.ts';
import { loggedWrites, startWriteLog } from '../durability/write-log.ts';
import { openBytes } from '../machinery/credentials/sealed-bytes.ts';
import { StoredObject } from '../apiserver/registry/stored-object.ts';
import { markImported } from '../durability/imported-image.ts';
import { SimRewinds, type Target } from './sim-rewinds.ts';

export interface SimSnapshotsOptions {
  readonly timeline: () => Timeline;
  readonly shelf: SnapshotShelf;
  /** Real milliseconds since the epoch. */
  readonly now: () => number;
  /** Writes down what only runs. */
  readonly settle: () => void;
  /** Switches the cluster off; `bend` gives the timeline another present; then the cluster is switched on there, even if `bend` fails. */
  readonly replace: (message: string, bend: () => Promise<void>, signal: AbortSignal) => Promise<void>;
}

const NOTES = '/sim/notes/';

/** The past of the simulated cluster, from its timeline and the snapshots beside it. */
export class SimSnapshots implements SnapshotsCapability, Disposable {
  readonly #options: SimSnapshotsOptions;
  readonly #onDidChange = new Emitter<void>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #onDidGo = new Emitter<Moment>();
  readonly onDidGo = this.#onDidGo.event;
  readonly #rewinds: SimRewinds;
  /** One picture of the past asks about its moment several times. */
  #lastSeen: { readonly entry: Entry; readonly image: Image } | undefined;

  constructor(options: SimSnapshotsOptions) {
    this.#options = options;
    this.#rewinds = new SimRewinds(options.timeline, options.shelf);
  }

  get span(): SnapshotsCapability['span'] {
    const { first, last } = this.#options.timeline();
    return {
      first: momentOf(first),
      last: { ...momentOf(last), at: Math.max(last.at, this.#options.timeline().now()) },
    };
  }

  get search(): SearchView | undefined {
    const { search } = this.#rewinds;
    if (!search) return undefined;
    const { line, arrivalSeq } = search;
    const timeline = this.#options.timeline();
    return {
      span: { first: momentOf(line.first), last: momentOf(line.last) },
      arrival: momentOf(timeline.imageAt(arrivalSeq)),
      hasPassed: (revision) => reachedApart(timeline, line, revision),
      recall: (name) => line.get(NOTES + name),
    };
  }

  get undo(): SnapshotView | undefined {
    return this.#rewinds.undo;
  }

  leftWith(revision: number): ReturnType<SnapshotsCapability['leftWith']> {
    return this.#rewinds.leftWith(revision);
  }

  marks(): ReturnType<SnapshotsCapability['marks']> {
    // A command that still runs may have changed files since the last entry.
    this.#options.timeline().saveFiles();
    return marksIn(this.#rewinds.listed.past);
  }

  momentsOfRevision(revision: number): readonly NamedMoment[] {
    return momentsOfRevision(this.#rewinds.listed.past, revision);
  }

  withOwnRevision<T extends Moment>(moments: readonly T[]): T[] {
    const isUndoneByRestore = restoreTest(this.#rewinds.listed.past);
    return moments.filter((moment) => !isUndoneByRestore(moment));
  }

  list(): readonly SnapshotView[] {
    return this.#options.shelf.list();
  }

  momentOf(destination: Destination): Moment {
    return momentOf(this.#image(destination));
  }

  look(destination: Destination): readonly KubeObject[] {
    return etcdContent(this.#image(destination)).items.flatMap(({ value }) => objectIn(value) ?? []);
  }

  stoppedAt(destination: Destination): readonly string[] {
    const item = this.#image(destination).items.get(STOPPED);
    return item ? (HardwareRecord.of(item.value) as Stopped).parts : [];
  }

  faultsAt(destination: Destination): MachineFaults {
    return faultsIn(this.#image(destination).items);
  }

  async goTo(destination: Destination, signal: AbortSignal): Promise<Moment> {
    const { timeline, now, replace } = this.#options;
    // Before anything is switched off: it may not be there.
    const target = this.#find(destination);
    const moment = this.momentOf(destination);
    const name = `before going to revision ${moment.revision}`;
    const bend = () => this.#rewinds.goTo(target, { name, savedAt: now() });
    await replace(`Going to revision ${moment.revision}`, bend, signal);
    this.#onDidGo.fire(moment);
    this.#onDidChange.fire();
    // A disk that refuses has a notice of its own, and is tried again.
    await timeline().recorder?.whenSafe().catch(logDefect);
    return moment;
  }

  async save(name: string): Promise<SnapshotView> {
    if (name.trim() === '' || /^\d+$/.test(name) || name.length > 100)
      throw new OrreryError('bad-name', 'A snapshot needs a name of at most 100 characters that is not a number.');
    const saved = await this.#options.shelf.save(this.#present(), {
      name: name.trim(),
      savedAt: this.#options.now(),
      automatic: false,
    });
    this.#onDidChange.fire();
    return saved;
  }

  async remove(id: string): Promise<void> {
    await this.#options.shelf.remove(this.#options.shelf.find(id).id);
    this.#onDidChange.fire();
  }

  async exportTo(file: string, snapshot?: string): Promise<void> {
    const { shelf, now } = this.#options;
    const known = snapshot === undefined ? undefined : shelf.find(snapshot);
    const image = known ? shelf.image(known.id) : this.#present();
    await writeImage(
      file,
      withoutKeys(image),
      known ?? { name: `revision ${image.revision}`, savedAt: now(), automatic: false },
    );
  }

  async importFrom(file: string): Promise<SnapshotView> {
    const {
      image,
      label: { name, savedAt },
    } = readImage(file);
    const saved = await this.#options.shelf.save(markImported(image), { name, savedAt, automatic: false });
    this.#onDidChange.fire();
    return saved;
  }

  recall<T extends object>(name: string): T | undefined {
    for (const [key, note] of this.#options.timeline().list<T>(NOTES)) if (key === NOTES + name) return note;
    return undefined;
  }

  remember(name: string, note: object): void {
    // Going back to a note must find the journals and caches as they were when it was written.
    this.#options.settle();
    this.#options.timeline().put(NOTES + name, note);
  }

  recordWrites(): void {
    startWriteLog(this.#options.timeline());
  }

  writes(): readonly Write[] {
    return loggedWrites(this.#options.timeline());
  }

  async flush(): Promise<void> {
    this.#options.settle();
    await this.#options.timeline().recorder?.whenSafe();
  }

  dispose(): void {
    this.#onDidChange.dispose();
    this.#onDidGo.dispose();
  }

  #present(): Image {
    this.#options.settle();
    return this.#options.timeline().imageAt();
  }

  #image(destination: Destination): Image {
    const target = this.#find(destination);
    if (!('seq' in target)) return target.image;
    const { line } = target;
    const entry = line.entries.findLast(({ seq }) => seq === target.seq);
    if (!entry) return line.imageAt(target.seq);
    if (this.#lastSeen?.entry !== entry) this.#lastSeen = { entry, image: line.imageAt(target.seq) };
    return this.#lastSeen.image;
  }

  #find(destination: Destination): Target {
    const { shelf } = this.#options;
    if ('snapshot' in destination) {
      const { id } = shelf.find(destination.snapshot);
      const image = shelf.image(id);
      // Version 0.1.0 did not mark what it imported, but only an exported file lacks the keys.
      return { snapshot: id, image: image.items.has(KEYS) ? image : markImported(image) };
    }
    if ('entry' in destination) return { line: this.#rewinds.listed, seq: destination.entry };
    const lines = this.#linesFor(destination);
    for (const line of lines) {
      const seq = 'revision' in destination ? line.atRevision(destination.revision) : line.atTime(destination.at);
      if (seq !== undefined) return { line, seq };
    }
    const { first, last } = lines[0]!;
    throw new OrreryError(
      'unknown-moment',
      'revision' in destination
        ? `Revision ${destination.revision} is not in the history.`
        : `${rfc3339(destination.at)} is not in the history.`,
      { remedy: `The history covers revision ${first.revision} (${rfc3339(first.at)}) to ${last.revision}.` },
    );
  }

  /** The histories in which to look for a moment, in order. */
  #linesFor(destination: Extract<Destination, { revision: number } | { at: number }>): Timeline[] {
    const present = this.#options.timeline();
    // A time counts from the present, whose history is empty after going to a snapshot.
    if ('at' in destination) return [present, this.#rewinds.listed];
    return destination.isListed ? [this.#rewinds.listed, present] : [present];
  }
}

const momentOf = ({ at, revision }: Moment): Moment => ({ at, revision });

/** Values that were read from the disk, parsed once: a replay looks at the same ones hop after hop. */
const parsed = new WeakMap<Item['value'], KubeObject | undefined>();

/** Undefined for what is no object, such as a key written with etcdctl. */
export function objectIn(value: Item['value']): KubeObject | undefined {
  if (value instanceof StoredObject) return value.object;
  if (!parsed.has(value)) parsed.set(value, parseObject(value.encode()));
  return parsed.get(value);
}

function parseObject(bytes: Uint8Array): KubeObject | undefined {
  try {
    const object = JSON.parse(openBytes(bytes).plain.toString()) as KubeObject | null;
    return object?.kind && object.metadata ? object : undefined;
  } catch {
    return undefined;
  }
}

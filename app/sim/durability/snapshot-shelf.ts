import { closeSync, existsSync, mkdirSync, openSync, readdirSync, readFileSync, readSync, statSync } from 'node:fs';
import { mkdir, open, rm } from 'node:fs/promises';
import path from 'node:path';
import { OrreryError } from '../../base/errors/index.ts';
import { markEarlierFormat } from './earlier-format.ts';
import { encodeBegin, encodeEntries, encodeItems, isReadable, readFrames, type Begin, type Label } from './frames.ts';
import type { Image, Item } from './image.ts';
import { hasWholeBase, readSegment } from './log-segment.ts';
import type { Past } from './timeline.ts';
import { replacePath } from '../../base/files/replace.ts';
import { syncFolder } from '../../base/files/sync-folder.ts';
import { limit, limitMessage } from '../../base/limits/index.ts';
import { valueSize } from '../etcd/store.ts';

export interface Snapshot extends Label {
  readonly id: string;
  readonly at: number;
  readonly revision: number;
}

/** So many presents that were left are kept. */
const AUTOMATIC = 5;
/** So many keep their history, which is as large as a log. They do not count among the others once they are older. */
const HISTORIES = 2;
const ENDING = '.orrery';
const HISTORY_ENDING = '.history';
const GROUP = 256;
/** The first frame is shorter than this. */
const HEAD_BYTES = 4_096;

/** States of a cluster that were kept by name, each a file that can be given to others; without a folder they live in memory. */
export class SnapshotShelf {
  readonly #folder: string | undefined;
  readonly #known = new Map<string, { readonly snapshot: Snapshot; readonly image?: Image }>();
  /** By their snapshots' ids. Undefined: it is in a file. */
  readonly #histories = new Map<string, Past | undefined>();
  #next = 1;
  /** Files that are damaged or from a newer version. They are not listed, and never changed. */
  readonly unreadable: string[] = [];

  constructor(folder?: string) {
    this.#folder = folder;
    if (folder === undefined) return;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    for (const name of readdirSync(folder)) {
      const id = name.slice(0, -ENDING.length);
      if (!name.endsWith(ENDING) || !/^\d+$/.test(id)) continue;
      this.#next = Math.max(this.#next, Number(id) + 1);
      const file = path.join(folder, name);
      const begin = readHead(file);
      if (!begin?.label || !isReadable(begin)) this.unreadable.push(file);
      else this.#known.set(id, { snapshot: { id, ...begin.label, at: begin.at, revision: begin.revision } });
      if (this.#known.has(id) && existsSync(this.#fileOf(id, HISTORY_ENDING)!)) this.#histories.set(id, undefined);
    }
  }

  /** Oldest first. */
  list(): readonly Snapshot[] {
    return [...this.#known.values()].map(({ snapshot }) => snapshot).sort((a, b) => Number(a.id) - Number(b.id));
  }

  /** By name, the newest of that name, or by number. */
  find(wanted: string): Snapshot {
    const all = this.list();
    const found = all.findLast(({ name }) => name === wanted) ?? all.find(({ id }) => id === wanted);
    if (found) return found;
    throw new OrreryError('unknown-snapshot', `There is no snapshot called ${wanted}.`, {
      remedy: all.length > 0 ? `There are: ${all.map(({ name }) => name).join(', ')}.` : 'None was saved yet.',
    });
  }

  /** @param history what leads to the image */
  async save(image: Image, label: Label, history?: Past): Promise<Snapshot> {
    // Automatic ones are few, and going back must work at the limit too.
    if (!label.automatic) this.#checkRoom(image);
    const id = String(this.#next++);
    const snapshot: Snapshot = { id, ...label, at: image.at, revision: image.revision };
    if (this.#folder !== undefined) await this.#write(id, image, label, history);
    this.#known.set(id, { snapshot, ...(this.#folder === undefined ? { image } : {}) });
    if (history) this.#histories.set(id, this.#folder === undefined ? history : undefined);
    const automatic = this.list().filter((one) => one.automatic);
    for (const one of automatic.filter((one) => this.hasHistory(one.id)).slice(0, -HISTORIES))
      await this.#removeHistory(one.id);
    for (const one of automatic.slice(0, -AUTOMATIC)) if (!this.hasHistory(one.id)) await this.remove(one.id);
    return snapshot;
  }

  image(id: string): Image {
    return this.#known.get(id)?.image ?? readImage(this.#fileOf(id)!).image;
  }

  hasHistory(id: string): boolean {
    return this.#histories.has(id);
  }

  /** What leads to a snapshot. Undefined if that was not kept, or its file is damaged. */
  history(id: string): Past | undefined {
    const file = this.#fileOf(id, HISTORY_ENDING);
    if (file === undefined || !this.hasHistory(id)) return this.#histories.get(id);
    const history = readHistory(file, this.#known.get(id)!.snapshot);
    if (!history) this.#histories.delete(id);
    return history;
  }

  async remove(id: string): Promise<void> {
    this.#known.delete(id);
    await this.#removeHistory(id);
    const file = this.#fileOf(id);
    if (file !== undefined) await rm(file, { force: true });
  }

  async #removeHistory(id: string): Promise<void> {
    this.#histories.delete(id);
    const file = this.#fileOf(id, HISTORY_ENDING);
    if (file !== undefined) await rm(file, { force: true });
  }

  async #write(id: string, image: Image, label: Label, history: Past | undefined): Promise<void> {
    await writeImage(this.#fileOf(id)!, image, label);
    if (!history) return;
    try {
      await writeFrames(this.#fileOf(id, HISTORY_ENDING)!, framesOf(history));
    } catch (error) {
      await rm(this.#fileOf(id)!, { force: true });
      throw error;
    }
  }

  #checkRoom(added: Image): void {
    let total = imageSize(added);
    for (const [id, { image }] of this.#known)
      total += image ? imageSize(image) : (statSync(this.#fileOf(id)!, { throwIfNoEntry: false })?.size ?? 0);
    if (total <= limit('snapshots')) return;
    throw new OrreryError('limit', `The snapshot was not saved: ${limitMessage('snapshots')}.`, {
      remedy: 'Remove one with: lab snapshot remove NAME',
    });
  }

  #fileOf(id: string, ending = ENDING): string | undefined {
    return this.#folder === undefined ? undefined : path.join(this.#folder, `${id}${ending}`);
  }
}

function imageSize({ items }: Image): number {
  return [...items.values()].reduce((sum, { value }) => sum + valueSize(value), 0);
}

/** One state as a file: complete under its name, or not there. */
export function writeImage(file: string, image: Image, label: Label): Promise<void> {
  return writeFrames(file, framesOf({ base: image, entries: [] }, label));
}

function* framesOf({ base, entries }: Past, label?: Label): Generator<Buffer> {
  yield encodeBegin(base, false, label);
  const items = [...base.items];
  for (let at = 0; at < items.length; at += GROUP) yield encodeItems(items.slice(at, at + GROUP));
  for (let at = 0; at < entries.length; at += GROUP) yield encodeEntries(entries.slice(at, at + GROUP));
}

async function writeFrames(file: string, frames: Iterable<Buffer>): Promise<void> {
  await mkdir(path.dirname(file), { recursive: true, mode: 0o700 });
  const part = `${file}.part`;
  const handle = await open(part, 'w', 0o600);
  try {
    for (const frame of frames) await handle.writeFile(frame);
    await handle.datasync();
  } catch (error) {
    await handle.close();
    await rm(part, { force: true });
    throw error;
  }
  await handle.close();
  replacePath(part, file);
  syncFolder(path.dirname(file));
}

/** Throws an OrreryError for what is no whole snapshot of ours. */
export function readImage(file: string): { readonly image: Image; readonly label: Label } {
  const bytes = readFileSync(file);
  let begin: Begin | undefined;
  const items = new Map<string, Item>();
  const refuse = (what: string): OrreryError =>
    new OrreryError('bad-snapshot', `${file} ${what}.`, { remedy: 'Ask for the file again, or choose another one.' });
  try {
    readFrames(bytes, (frame) => {
      if (frame.type === 'begin') begin = frame;
      else if (frame.type === 'items') for (const [key, item] of frame.items) items.set(key, item);
    });
  } catch {
    throw refuse('is damaged, or is not a cluster snapshot');
  }
  if (!begin?.label) throw refuse('is not a cluster snapshot');
  if (!isReadable(begin)) throw refuse(`was written by another version of Orrery (format ${begin.format})`);
  if (items.size !== begin.items) throw refuse('is incomplete');
  const { seq, at, revision, label, format } = begin;
  return { image: markEarlierFormat({ seq, at, revision, items }, format), label };
}

/** Undefined unless the file is whole and ends at the snapshot. */
function readHistory(file: string, end: Snapshot): Past | undefined {
  if (!existsSync(file)) return undefined;
  const content = readSegment(file);
  const { begin, items, entries, damagedAt, tornBytes } = content;
  if (!begin || !hasWholeBase(content) || damagedAt.length > 0 || tornBytes > 0) return undefined;
  const last = entries.at(-1) ?? begin;
  if (last.at !== end.at || last.revision !== end.revision) return undefined;
  const { seq, at, revision, format } = begin;
  return { base: markEarlierFormat({ seq, at, revision, items }, format), entries };
}

function readHead(file: string): Begin | undefined {
  const bytes = Buffer.alloc(HEAD_BYTES);
  const descriptor = openSync(file, 'r');
  const length = readSync(descriptor, bytes, 0, HEAD_BYTES, 0);
  closeSync(descriptor);
  let begin: Begin | undefined;
  try {
    readFrames(bytes.subarray(0, length), (frame) => void (frame.type === 'begin' && (begin = frame)));
  } catch {
    // Damage after the first frame is reported when the snapshot is opened.
  }
  return begin;
}

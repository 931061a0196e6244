import type { FileTree, TreeObserver } from '../../linux/filesystem/file-tree.ts';
import { DirectoryNode, type Inode } from '../../linux/filesystem/inode.ts';
import { restoreDirectory } from '../../linux/filesystem/tree-record.ts';
import type { DiskRecord, StoredDisk } from './disk-records.ts';
import type { NodeRecords } from './node-records.ts';
import { restoreTree } from './restore-tree.ts';
import type { ByteRange } from './saved-content.ts';
import { SavedInodes } from './saved-inodes.ts';

export interface DiskOptions {
  readonly kind?: DiskRecord['kind'];
  /** It is saved even if nothing in it changes. */
  readonly isSavedAtOnce?: boolean;
  /** Called before each save. */
  readonly willSave?: () => void;
}

/** One file tree in the timeline. It notes what changes, and stores that before the timeline's next entry. */
export class SavedDisk implements TreeObserver {
  readonly kind = 'files';
  readonly #records: NodeRecords;
  readonly #key: string;
  readonly #name: string;
  readonly #options: DiskOptions;
  /** Until the tree is attached. */
  #stored: StoredDisk | undefined;
  #record: DiskRecord | undefined;
  #hasWholeRecord: boolean;
  #tree: FileTree | undefined;
  /** Absent until the first save: most trees of containers never change. */
  #inodes: SavedInodes | undefined;
  #changedNodes: Map<Inode, ByteRange[]> | undefined;
  #changedEntries: Map<DirectoryNode, Set<string>> | undefined;
  #isRemoved = false;

  constructor(records: NodeRecords, number: number, name: string, options: DiskOptions, stored?: StoredDisk) {
    this.#records = records;
    this.#key = `disks/${number}`;
    this.#name = name;
    this.#options = options;
    this.#stored = stored;
    this.#hasWholeRecord = stored?.whole !== undefined;
    this.#record = this.#hasWholeRecord ? undefined : stored?.record;
  }

  /** Makes the tree what it was, if it was saved, and saves its changes from now on. */
  attach(tree: FileTree): void {
    const stored = this.#stored;
    this.#stored = undefined;
    this.#tree = tree;
    if (stored) {
      tree.limit = undefined;
      if (stored.whole) restoreDirectory(tree.root, stored.whole);
      else restoreTree(tree, stored, (this.#inodes = new SavedInodes(this.#records, this.#key, tree)));
      tree.limit = stored.record?.limitBytes;
    }
    tree.observer = this;
    if (this.#hasWholeRecord || (!stored && this.#options.isSavedAtOnce)) this.#records.saveBeforeNextEntry(this);
  }

  nodeChanged(node: Inode, bytes?: ByteRange): void {
    const changed = (this.#changedNodes ??= new Map<Inode, ByteRange[]>());
    const ranges = changed.get(node) ?? [];
    changed.set(node, ranges);
    const last = ranges.at(-1);
    if (last && bytes && bytes[0] >= last[0] && bytes[0] <= last[1])
      ranges[ranges.length - 1] = [last[0], Math.max(last[1], bytes[1])];
    else if (bytes) ranges.push(bytes);
    this.#records.saveBeforeNextEntry(this);
  }

  entryChanged(directory: DirectoryNode, name: string): void {
    const changed = (this.#changedEntries ??= new Map<DirectoryNode, Set<string>>());
    changed.set(directory, (changed.get(directory) ?? new Set<string>()).add(name));
    this.#records.saveBeforeNextEntry(this);
  }

  remove(): void {
    this.#isRemoved = true;
    this.#records.saveBeforeNextEntry(this);
  }

  save(): void {
    const hadWholeRecord = this.#hasWholeRecord;
    if (hadWholeRecord) this.#records.delete(this.#name);
    this.#hasWholeRecord = false;
    if (this.#isRemoved) return this.#deleteRecords();
    const tree = this.#tree!;
    this.#options.willSave?.();
    if (!this.#record || this.#record.limitBytes !== tree.limit) {
      this.#record = { name: this.#name, kind: this.#options.kind, limitBytes: tree.limit };
      this.#records.put(this.#key, this.#record);
    }
    if (!this.#inodes) {
      this.#inodes = new SavedInodes(this.#records, this.#key, tree);
      this.nodeChanged(tree.root);
      // Otherwise it began as its image, and each change since then has been noted.
      if (hadWholeRecord || this.#options.isSavedAtOnce || !tree.root.lower) this.#noteAllChanges(tree.root);
    }
    this.#inodes.save(this.#changedEntries ?? new Map(), this.#changedNodes ?? new Map());
    this.#changedEntries = undefined;
    this.#changedNodes = undefined;
  }

  /** All in which a directory differs from the image's. */
  #noteAllChanges(directory: DirectoryNode): void {
    const { lower, mode, uid, gid, gone } = directory;
    if (lower?.mode !== mode || lower.uid !== uid || lower.gid !== gid || gone.length > 0) this.nodeChanged(directory);
    for (const [name, entry] of directory.ownEntries) {
      if (entry instanceof DirectoryNode && entry.lower) this.#noteAllChanges(entry);
      else this.entryChanged(directory, name);
    }
  }

  #deleteRecords(): void {
    const { inodes = [], pieces = [] } = this.#stored ?? {};
    for (const [inode] of inodes) this.#records.delete(`${this.#key}/${inode}`);
    for (const [inode, offsets] of pieces)
      for (const [offset] of offsets) this.#records.delete(`${this.#key}/${inode}/${offset}`);
    this.#inodes?.removeAll();
    this.#records.delete(this.#key);
    // A process may still write to a file that it has open.
    if (this.#tree) this.#tree.observer = undefined;
  }
}

import type { FileTree } from '../../linux/filesystem/file-tree.ts';
import { DirectoryNode, FileNode, LinkNode, type Inode } from '../../linux/filesystem/inode.ts';
import { ROOT_INODE, type InodeDetails, type SavedInodeRecord } from './disk-records.ts';
import type { NodeRecords } from './node-records.ts';
import { programName } from './program-names.ts';
import { SavedContent, type ByteRange } from './saved-content.ts';

/** An inode as the timeline has it. */
export interface SavedInode {
  readonly number: number;
  readonly node: Inode;
  places: SavedInodeRecord[5];
  /** Of a directory. */
  entries?: Map<string, SavedInode>;
  /** Of a file. */
  content?: SavedContent;
}

const ALL_BYTES: readonly ByteRange[] = [[0, Infinity]];

/** The inodes of one tree as they were last saved, and the records that bring them up to date. */
export class SavedInodes {
  readonly #records: NodeRecords;
  readonly #key: string;
  readonly #tree: FileTree;
  readonly #saved = new Map<Inode, SavedInode>();
  /** Those whose records are out of date. */
  readonly #outdated = new Set<SavedInode>();
  #nextNumber = ROOT_INODE;

  constructor(records: NodeRecords, key: string, tree: FileTree) {
    this.#records = records;
    this.#key = key;
    this.#tree = tree;
  }

  newContent(number: number): SavedContent {
    return new SavedContent(this.#records, `${this.#key}/${number}`);
  }

  /** For an inode that was read from its record. */
  adopt(saved: SavedInode): SavedInode {
    this.#saved.set(saved.node, saved);
    this.#nextNumber = Math.max(this.#nextNumber, saved.number + 1);
    return saved;
  }

  /** For an inode that no directory leads to, which only a damaged log has. */
  discard(number: number, offsets: Iterable<number> = []): void {
    this.#records.delete(`${this.#key}/${number}`);
    for (const offset of offsets) this.#records.delete(`${this.#key}/${number}/${offset}`);
  }

  save(
    entries: ReadonlyMap<DirectoryNode, ReadonlySet<string>>,
    nodes: ReadonlyMap<Inode, readonly ByteRange[]>,
  ): void {
    const { root } = this.#tree;
    if (!this.#saved.has(root)) this.#outdated.add(this.adopt({ number: ROOT_INODE, node: root, places: [] }));
    for (const [node, ranges] of nodes) {
      if (node instanceof FileNode) this.#saved.get(node)?.content?.save(node.content, ranges);
    }
    for (const [directory, names] of entries) {
      const saved = this.#directory(directory);
      if (saved) for (const name of names) this.#updateEntry(saved, name);
    }
    for (const node of nodes.keys()) {
      const saved = node instanceof DirectoryNode ? this.#directory(node) : this.#saved.get(node);
      if (saved) this.#outdated.add(saved);
    }
    // Only now, because a file that has lost its name may have got another one.
    for (const saved of this.#outdated) this.#removeIfUnnamed(saved);
    for (const saved of this.#outdated)
      if (this.#saved.has(saved.node)) this.#records.put(`${this.#key}/${saved.number}`, this.#recordOf(saved));
    this.#outdated.clear();
  }

  removeAll(): void {
    for (const saved of this.#saved.values()) this.#remove(saved);
  }

  /** A directory of the image is saved only when something in it changes. Undefined: it is not in the tree. */
  #directory(directory: DirectoryNode): SavedInode | undefined {
    const known = this.#saved.get(directory);
    const { parent, name } = directory;
    if (known || parent?.ownEntry(name) !== directory) return known;
    const savedParent = this.#directory(parent);
    if (savedParent) this.#updateEntry(savedParent, name);
    return this.#saved.get(directory);
  }

  #updateEntry(directory: SavedInode, name: string): void {
    const node = (directory.node as DirectoryNode).ownEntry(name);
    const before = directory.entries?.get(name);
    if (before?.node === node) return;
    if (before) this.#unlink(directory, name, before);
    if (!node?.isSaved) return;
    const saved = this.#saved.get(node) ?? this.#add(node);
    saved.places = [...saved.places, [directory.number, name]];
    (directory.entries ??= new Map()).set(name, saved);
    this.#outdated.add(saved);
  }

  #add(node: Inode): SavedInode {
    const saved = this.adopt({ number: this.#nextNumber, node, places: [] });
    if (node instanceof FileNode) {
      saved.content = this.newContent(saved.number);
      saved.content.save(node.content, ALL_BYTES);
    }
    if (node instanceof DirectoryNode && !node.lower)
      for (const [name] of node.ownEntries) this.#updateEntry(saved, name);
    return saved;
  }

  #unlink(directory: SavedInode, name: string, entry: SavedInode): void {
    directory.entries!.delete(name);
    entry.places = entry.places.filter((place) => place[0] !== directory.number || place[1] !== name);
    this.#outdated.add(entry);
  }

  #removeIfUnnamed(saved: SavedInode): void {
    if (saved.places.length > 0 || saved.number === ROOT_INODE || !this.#saved.has(saved.node)) return;
    this.#remove(saved);
    for (const [name, entry] of saved.entries ?? []) {
      this.#unlink(saved, name, entry);
      this.#removeIfUnnamed(entry);
    }
  }

  #remove({ node, number, content }: SavedInode): void {
    this.#saved.delete(node);
    this.#records.delete(`${this.#key}/${number}`);
    content?.remove();
  }

  #recordOf(saved: SavedInode): SavedInodeRecord {
    const { type, mode, uid, gid, mtime } = saved.node;
    return [type, mode, uid, gid, mtime, saved.places, this.#detailsOf(saved)];
  }

  #detailsOf({ node, content }: SavedInode): InodeDetails {
    if (node instanceof LinkNode) return { target: node.target };
    if (node instanceof DirectoryNode) return node.lower ? { gone: node.gone } : {};
    const program = node instanceof FileNode && node.program;
    return program ? { ...content?.record, program: programName(this.#tree, program) } : (content?.record ?? {});
  }
}

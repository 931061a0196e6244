import type { FileTree } from '../../linux/filesystem/file-tree.ts';
import { DirectoryNode, FileNode, LinkNode, SocketNode, type Inode } from '../../linux/filesystem/inode.ts';
import { entriesByDirectory, ROOT_INODE, type StoredDisk } from './disk-records.ts';
import { programNamed } from './program-names.ts';
import type { SavedInode, SavedInodes } from './saved-inodes.ts';

/** Makes a tree what it was. What a new machine has and the records lack is removed; devices and made-up folders stay. */
export function restoreTree(tree: FileTree, stored: StoredDisk, inodes: SavedInodes): void {
  const entriesOf = entriesByDirectory(stored);
  const restored = new Map<number, SavedInode>();

  function adopt(number: number, node: Inode, content?: SavedInode['content']): SavedInode {
    const saved = inodes.adopt({ number, node, content, places: stored.inodes.get(number)?.[5] ?? [] });
    restored.set(number, saved);
    return saved;
  }

  function restoreDirectory(directory: DirectoryNode, number: number): SavedInode {
    const saved = adopt(number, directory);
    const entries = entriesOf.get(number) ?? new Map<string, number>();
    const record = stored.inodes.get(number);
    removeOthers(directory, entries);
    for (const name of record?.[6].gone ?? []) if (directory.get(name)) directory.delete(name);
    for (const [name, inode] of entries) {
      const entry = restoreEntry(directory, name, inode);
      if (entry) (saved.entries ??= new Map()).set(name, entry);
    }
    if (record) [, directory.mode, directory.uid, directory.gid, directory.mtime] = record;
    return saved;
  }

  function restoreEntry(directory: DirectoryNode, name: string, number: number): SavedInode | undefined {
    const [type, mode, uid, gid, mtime, , details] = stored.inodes.get(number)!;
    const attributes = { mode, uid, gid, mtime };
    const known = restored.get(number);
    if (type === 'directory') {
      // Only a damaged log gives a directory two names.
      if (known) return undefined;
      const present = directory.get(name);
      const fits = present instanceof DirectoryNode && present.isSaved && (details.gone || !present.lower);
      const node = fits ? present : new DirectoryNode(tree, attributes);
      if (!fits) directory.set(name, node);
      return restoreDirectory(node, number);
    }
    if (directory.ownEntry(name)) directory.delete(name);
    if (known) known.node.links++;
    const saved = known ?? restoreFile();
    directory.set(name, saved.node);
    return saved;

    function restoreFile(): SavedInode {
      if (type === 'link') return adopt(number, new LinkNode(tree, attributes, details.target!));
      if (type !== 'file') return adopt(number, new SocketNode(tree, attributes, type === 'pipe' ? type : 'socket'));
      const savedContent = inodes.newContent(number);
      const content = savedContent.restore(details, stored.pieces.get(number));
      const program = details.program === undefined ? undefined : programNamed(tree, details.program);
      tree.account(content.size);
      return adopt(number, new FileNode(tree, attributes, content, program), savedContent);
    }
  }

  restoreDirectory(tree.root, ROOT_INODE);
  for (const number of new Set([...stored.inodes.keys(), ...stored.pieces.keys()]))
    if (!restored.has(number)) inodes.discard(number, stored.pieces.get(number)?.keys());
}

function removeOthers(directory: DirectoryNode, wanted: ReadonlyMap<string, number>): void {
  for (const [name, entry] of directory.ownEntries) {
    if (wanted.has(name) || !entry.isSaved) continue;
    // A directory of the image has no record while it is unchanged. Deleting it would hide the image's files.
    if (entry instanceof DirectoryNode && entry.lower) removeOthers(entry, new Map());
    else directory.delete(name);
  }
}

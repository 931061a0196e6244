import { Content, isZeros, zeros } from './content.ts';
import type { FileTree } from './file-tree.ts';
import {
  DirectoryNode,
  FileNode,
  LinkNode,
  SocketNode,
  VirtualDirectory,
  type Attributes,
  type Inode,
} from './inode.ts';

/** Bytes, or how many zeros. */
type Chunk = Uint8Array | number;

/** A whole tree as plain data: an image's layer, or a disk in formats 1 to 4. Bytes are shared with the files: those never change them, only replace them. */
export type InodeRecord = Attributes &
  (
    | {
        readonly type: 'directory';
        readonly entries: readonly (readonly [name: string, InodeRecord])[];
        readonly gone?: readonly string[];
      }
    | { readonly type: 'file'; readonly content: readonly Chunk[] }
    | { readonly type: 'link'; readonly target: string }
    | { readonly type: 'socket' | 'pipe' }
  );

/** Undefined: it is not of the disk (devices, programs of the image), or only a lower layer's. */
export function recordInode(node: Inode): InodeRecord | undefined {
  const { mode, uid, gid, mtime } = node;
  const attributes = { mode, uid, gid, mtime };
  if (node instanceof VirtualDirectory) return undefined;
  if (node instanceof DirectoryNode) {
    const entries = node.ownEntries.flatMap(([name, entry]) => {
      const record = recordInode(entry);
      return record ? [[name, record] as const] : [];
    });
    const { lower } = node;
    // A directory that was removed and made again must not get its old entries back.
    const remade = node.ownEntries.filter(
      ([name, entry]) =>
        entry instanceof DirectoryNode &&
        !entry.lower &&
        !(entry instanceof VirtualDirectory) &&
        lower?.get(name) instanceof DirectoryNode,
    );
    const gone = [...node.gone, ...remade.map(([name]) => name)];
    if (
      lower &&
      entries.length === 0 &&
      gone.length === 0 &&
      lower.mode === mode &&
      lower.uid === uid &&
      lower.gid === gid
    )
      return undefined;
    return { type: 'directory', ...attributes, entries, ...(gone.length > 0 ? { gone } : {}) };
  }
  if (node instanceof FileNode)
    return node.program
      ? undefined
      : {
          type: 'file',
          ...attributes,
          content: node.content.chunks().map((chunk) => (isZeros(chunk) ? chunk.length : chunk)),
        };
  if (node instanceof LinkNode) return { type: 'link', ...attributes, target: node.target };
  return node instanceof SocketNode ? { type: node.type, ...attributes } : undefined;
}

/** The same without what lies at some paths. */
export function without(record: InodeRecord, isLeftOut: (path: string) => boolean, path = ''): InodeRecord {
  if (record.type !== 'directory') return record;
  return {
    ...record,
    entries: record.entries.flatMap(([name, entry]) =>
      isLeftOut(`${path}/${name}`) ? [] : [[name, without(entry, isLeftOut, `${path}/${name}`)] as const],
    ),
  };
}

/** Makes a directory what it was: entries come back, what was not there goes; devices and programs stay as they are. */
export function restoreDirectory(directory: DirectoryNode, record: InodeRecord): void {
  if (record.type !== 'directory') return;
  const wanted = new Set(record.entries.map(([name]) => name));
  for (const [name, entry] of directory.ownEntries) {
    if (wanted.has(name) || !recordInode(entry)) continue;
    // A directory of the lower layer has no record while it is unchanged. Deleting it would hide that layer's files.
    if (entry instanceof DirectoryNode && entry.lower) {
      const { mode, uid, gid, mtime } = entry.lower;
      restoreDirectory(entry, { type: 'directory', mode, uid, gid, mtime, entries: [] });
    } else directory.delete(name);
  }
  for (const name of record.gone ?? []) if (directory.get(name)) directory.delete(name);
  for (const [name, entry] of record.entries) {
    const known = entry.type === 'directory' ? directory.get(name) : undefined;
    if (known instanceof DirectoryNode) restoreDirectory(known, entry);
    else directory.set(name, restoreInode(directory.tree, entry));
  }
  const { mode, uid, gid, mtime } = record;
  Object.assign(directory, { mode, uid, gid, mtime });
}

function restoreInode(tree: FileTree, record: InodeRecord): Inode {
  if (record.type === 'directory') {
    const directory = new DirectoryNode(tree, record);
    restoreDirectory(directory, record);
    return directory;
  }
  if (record.type === 'link') return new LinkNode(tree, record, record.target);
  if (record.type !== 'file') return new SocketNode(tree, record, record.type);
  const content = new Content();
  for (const chunk of record.content)
    for (const part of typeof chunk === 'number' ? zeros(chunk) : [chunk]) content.append(part);
  tree.account(content.size);
  return new FileNode(tree, record, content);
}

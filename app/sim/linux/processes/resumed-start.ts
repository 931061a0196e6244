// Reopening a cluster or going back runs each container's command again. What a script writes before its first wait, it has
// written before, and the file may have changed since.
import type { OpenFile } from '../filesystem/filesystem.ts';
import type { Inode } from '../filesystem/inode.ts';
import type { Process } from './process.ts';

/** The files that a repeated start had to create. It goes on writing to those. */
const created = new WeakSet<Inode>();

/** Opens a file for a shell or a tool. While a resumed command repeats its start, a file that exists stays as it is. */
export function openUnlessRepeated({ world }: Process, path: string, how: 'truncate' | 'append' | 'keep'): OpenFile {
  const { files, isRepeatingStart } = world;
  if (!isRepeatingStart?.()) return files.openForWrite(path, how);
  const known = files.find(path);
  if (known?.type !== 'file' || created.has(known)) {
    const file = files.openForWrite(path, how);
    created.add(file.node);
    return file;
  }
  // A server whose output goes to this file keeps writing to it afterwards.
  const file = files.openForWrite(path, how === 'keep' ? how : 'append');
  file.isMuted = isRepeatingStart;
  return file;
}

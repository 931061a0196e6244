// A script that came with a chapter or a snapshot must not run real programs, so files remember whether a login wrote them.
import { FileNode } from '../filesystem/inode.ts';
import type { OpenFile } from '../filesystem/filesystem.ts';
import type { Process } from './process.ts';
import { openUnlessRepeated } from './repeated-start.ts';

/** Opens a file for a process, so that what a login writes into it counts as the learner's. */
export function openToWrite(process: Process, path: string, how: 'truncate' | 'append' | 'keep'): OpenFile {
  const file = openUnlessRepeated(process, path, how);
  file.isLearners = process.login !== undefined;
  return file;
}

export function isLearnersFile(process: Process, path: string): boolean {
  const node = process.world.files.find(path);
  return node instanceof FileNode && node.isLearners;
}

export function disown(process: Process, path: string): void {
  const node = process.world.files.find(path);
  if (node instanceof FileNode) node.isLearners = false;
}

/** Text that is neither the learner's nor the system's own, such as /etc/os-release. */
function isForeign(process: Process, path: string): boolean {
  const { files, image, machine } = process.world;
  const node = files.find(path);
  if (!(node instanceof FileNode) || node.isLearners || node.size === 0) return false;
  // Only a node's image is always ours: a container's may have been built by a chapter.
  const original = machine.kernel && Object.hasOwn(image.files, path) ? image.files[path] : undefined;
  return original?.length !== node.size || original !== files.readText(path);
}

const foreignReads = new WeakMap<Process, number>();

/** How many of somebody else's files this process and its descendants have opened. */
export const foreignReadsOf = (process: Process): number => foreignReads.get(process) ?? 0;

/** Call when a process opens a file to read it. */
export function noteRead(process: Process, path: string): void {
  if (!process.login || !isForeign(process, path)) return;
  for (let one: Process | undefined = process; one; one = one.parent) foreignReads.set(one, foreignReadsOf(one) + 1);
}

/** Call before a shell runs a script. After somebody else's, the shell's functions and traps are theirs too. */
export function beforeScript(process: Process, path: string, text: string): void {
  const isPlainFile = process.world.files.find(path) instanceof FileNode;
  noteRead(process, path);
  if (text !== '' && (!isPlainFile || isForeign(process, path))) process.login = undefined;
}

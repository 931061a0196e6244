// Which running server has a data directory open. Like a kernel's lock it is never saved, and ends with its process.
import { ROOT } from '../../linux/filesystem/filesystem.ts';
import type { Inode } from '../../linux/filesystem/inode.ts';
import type { Process } from '../../linux/processes/process.ts';

const servers = new WeakMap<Inode, Set<Process>>();

const nodeAt = ({ world }: Process, folder: string): Inode | undefined => world.files.as(ROOT).find(folder);

/** Another server that has this folder open, and whose lock this one would see. */
export function otherServerIn(process: Process, folder: string): Process | undefined {
  const node = nodeAt(process, folder);
  if (!node) return undefined;
  // Only a formatted disk has a size. Its locks stay on the machine from which it was detached; those of NFS reach all.
  const isSeen = ({ world }: Process): boolean =>
    world.machine === process.world.machine || node.tree.limit === undefined;
  return [...(servers.get(node) ?? [])].find((other) => other !== process && !other.ended && isSeen(other));
}

/** Until the process ends, whoever else has it open. */
export function openDataDirectory(process: Process, folder: string): void {
  const node = nodeAt(process, folder);
  if (!node) return;
  const open = servers.get(node) ?? new Set();
  servers.set(node, open.add(process));
  void process.exited.then(() => open.delete(process));
}

/** @returns whether the process now has the folder to itself */
export function tryLock(process: Process, folder: string): boolean {
  if (otherServerIn(process, folder)) return false;
  openDataDirectory(process, folder);
  return true;
}

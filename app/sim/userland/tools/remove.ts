import { FileError, join } from '../../linux/filesystem/filesystem.ts';
import type { Process } from '../../linux/processes/process.ts';
import { agrees, guarded, lastOf, missing, there } from './file-operation.ts';
import { isBusybox, resolvePath } from './input.ts';
import { tool } from './options.ts';

interface Removal {
  readonly process: Process;
  readonly asks: boolean;
  readonly isVerbose: boolean;
}

export const rm = tool(
  'rRfiv',
  async (process, { flags, rest }) => {
    const isForced = lastOf(flags, 'fi') === 'f';
    if (rest.length === 0) return isForced ? 0 : missing(process);
    const removal = { process, asks: lastOf(flags, 'fi') === 'i', isVerbose: flags.has('v') };
    let status = 0;
    for (const name of rest) {
      const path = resolvePath(process, name);
      if (isForced && !there(process, path)) continue;
      const refusal = refusalOf(process, path, name, flags.has('r') || flags.has('R'));
      if (refusal) process.error(`rm: ${refusal}\n`);
      status |= refusal ? 1 : await removeAll(removal, path, name);
    }
    return status;
  },
  { recursive: 'r', force: 'f', verbose: 'v', interactive: 'i' },
);

const isRealDirectory = (process: Process, path: string): boolean =>
  there(process, path) && process.world.files.lstat(path).type === 'directory';

function refusalOf(process: Process, path: string, name: string, isRecursive: boolean): string | undefined {
  if (['.', '..'].includes(name.replace(/\/+$/, '').split('/').pop()!))
    return isBusybox(process)
      ? "can't remove '.' or '..'"
      : `refusing to remove '.' or '..' directory: skipping '${name}'`;
  if (isRecursive || !isRealDirectory(process, path)) return undefined;
  return isBusybox(process) ? `'${name}' is a directory` : `cannot remove '${name}': Is a directory`;
}

function question(process: Process, path: string, name: string): string {
  const { type, size } = process.world.files.lstat(path);
  if (type === 'directory') return `remove directory '${name}'`;
  if (isBusybox(process)) return `remove '${name}'`;
  return `remove ${type === 'link' ? 'symbolic link' : `regular ${size === 0 ? 'empty ' : ''}file`} '${name}'`;
}

function readableEntries(process: Process, path: string): string[] {
  try {
    return process.world.files.list(path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return [];
  }
}

/** Removes what can be removed and complains about the rest. */
async function removeAll(removal: Removal, path: string, name: string): Promise<number> {
  const { process, asks, isVerbose } = removal;
  const { files } = process.world;
  const isDirectory = isRealDirectory(process, path);
  const entries = isDirectory ? readableEntries(process, path) : [];
  if (asks && entries.length > 0 && !(await agrees(process, `descend into directory '${name}'`))) return 0;
  let status = 0;
  for (const entry of entries) status |= await removeAll(removal, join(path, entry), join(name, entry));
  if (status !== 0) return status;
  if (asks && there(process, path) && !(await agrees(process, question(process, path, name)))) return 0;
  const remove = (): void => {
    if (isDirectory) files.removeDirectory(path);
    else files.removeFile(path);
    if (isVerbose)
      process.print(`removed ${isDirectory ? `directory${isBusybox(process) ? ':' : ''} ` : ''}'${name}'\n`);
  };
  return guarded(process, name, `cannot remove '${name}'`, remove, `can't remove '${name}'`);
}

import { posix } from 'node:path';
import { pathPattern } from '../../../base/files/path-pattern.ts';
import type { ContextFile } from '../../../cluster/own-images.ts';
import type { FileSystem } from '../../linux/filesystem/filesystem.ts';
import { DirectoryNode, FileNode } from '../../linux/filesystem/inode.ts';
import { matchesWhole } from '../../../base/text/go-regexp.ts';
import { idOf } from '../../userland/tools/accounts.ts';
import type { Variables } from './dockerfile.ts';

export interface Selected {
  readonly file: ContextFile;
  /** Its path below the directory that the source named. Absent: the source named the file. */
  readonly below?: string;
}

/** The files that one source of COPY names. `..` cannot leave the context. */
export function selectFiles(files: readonly ContextFile[], source: string): Selected[] {
  const relative = posix.resolve('/', source).slice(1);
  const depth = relative === '' ? 0 : relative.split('/').length;
  const pattern = pathPattern(relative);
  return files.flatMap((file): Selected[] => {
    const parts = file.path.split('/');
    if (!matchesWhole(pattern, parts.slice(0, depth).join('/'))) return [];
    return [parts.length > depth ? { file, below: parts.slice(depth).join('/') } : { file }];
  });
}

/** The regular files of another stage, for COPY --from. */
export function filesBelow(directory: DirectoryNode, prefix = ''): ContextFile[] {
  return directory.names().flatMap((name) => {
    const node = directory.get(name);
    if (node instanceof DirectoryNode) return filesBelow(node, `${prefix}${name}/`);
    if (!(node instanceof FileNode)) return [];
    const read = (): Promise<Uint8Array> => Promise.resolve(node.program ? ELF_HEADER : node.bytes());
    return [{ path: prefix + name, mode: node.mode, sizeBytes: node.size, read }];
  });
}

const ELF_HEADER = Buffer.from('\x7fELF\0');

/**
 * @param destination absolute; a directory if it ends in a slash
 * @returns whether a compiled program was copied, which the simulator cannot run
 */
export async function copyFiles(
  files: FileSystem,
  selected: readonly Selected[],
  destination: string,
  { chown, chmod }: Variables,
): Promise<boolean> {
  const isDirectory = destination.endsWith('/') || files.isDirectory(destination);
  if (!isDirectory && selected.filter(({ below }) => !below).length > 1)
    throw new Error(
      'When using COPY with more than one source file, the destination must be a directory and end with a /',
    );
  const [uid, gid] = ownerOf(files, chown);
  const makeParents = (path: string): void => {
    const parent = posix.dirname(path);
    if (files.exists(parent)) return;
    makeParents(parent);
    files.makeDirectory(parent);
    files.changeOwner(parent, uid, gid);
  };
  let hasBinary = false;
  for (const { file, below } of selected) {
    const path = posix.join(destination, below ?? (isDirectory ? posix.basename(file.path) : ''));
    makeParents(path);
    // Writing over a simulated program would leave the program in place.
    if (files.isFile(path)) files.removeFile(path);
    files.mountOf('/').root.tree.checkRoom(file.sizeBytes);
    const bytes = new Uint8Array(await file.read());
    hasBinary ||= ELF_HEADER.subarray(0, 4).equals(bytes.subarray(0, 4));
    files.write(path, bytes);
    files.changeMode(path, chmod ? parseInt(chmod, 8) : file.mode);
    files.changeOwner(path, uid, gid);
  }
  return hasBinary;
}

function ownerOf(files: FileSystem, chown = '0'): [uid: number, gid: number] {
  const [user = '', group] = chown.split(':');
  const uid = idOf(files, '/etc/passwd', user);
  const gid = group === undefined ? uid : idOf(files, '/etc/group', group);
  if (uid === undefined || gid === undefined) throw new Error(`--chown=${chown}: no such user or group`);
  return [uid, gid];
}

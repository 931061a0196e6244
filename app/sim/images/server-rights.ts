import { FileError } from '../linux/filesystem/errors.ts';
import { ROOT, type FileSystem } from '../linux/filesystem/filesystem.ts';
import type { Process } from '../linux/processes/process.ts';

/** The user and group of the server in the official images of PostgreSQL and MySQL, except on Alpine. */
export const SERVER_ID = 999;
const LIST = 0o5;

export function serverIdOf({ world: { image } }: Process): number {
  return image.userland === 'busybox' ? (image.idOnAlpine?.to ?? SERVER_ID) : SERVER_ID;
}

/** An entry point that starts as root changes to the server's user, which needs capabilities. models tianon/gosu */
export function userSwitchRefusal({ world: { user, capabilities } }: Process, name: string): string | undefined {
  if (user.uid !== 0 || (capabilities.has('SETUID') && capabilities.has('SETGID'))) return undefined;
  return `error: failed switching to '${name}': operation not permitted`;
}

/** Servers write sockets and lock files outside of their data directory, which a read-only root file system forbids. */
export function isReadOnly({ world: { files } }: Process, folder: string): boolean {
  return files.isDirectory(folder) && files.mountOf(folder).readOnly;
}

/**
 * Gives the folders to the server's user, as an entry point that runs as root does at every start.
 * models `find FOLDER ! -user NAME -exec chown NAME {} +`
 * @param mayFail the entry point goes on when it cannot change an owner
 * @returns the error with which the entry point ends
 */
export function handOver(process: Process, folders: readonly string[], mayFail = false): string | undefined {
  const { files, capabilities, isResumed } = process.world;
  const all = files.as(ROOT);
  const id = serverIdOf(process);
  // A resumed container passed this when it started, and may have lost its access to the folders by doing so.
  const mayList = (path: string): boolean => isResumed || capabilities.has('DAC_READ_SEARCH') || files.may(path, LIST);
  const paths = folders.filter((folder) => all.exists(folder)).flatMap((folder) => walk(all, folder));
  const closed = paths.find((path) => all.lstat(path).type === 'directory' && !mayList(path));
  if (closed) return `find: ‘${closed}’: Permission denied`;
  for (const path of paths.filter((one) => all.lstat(one).uid !== id)) {
    try {
      all.as({ ...ROOT, chown: capabilities.has('CHOWN') }).changeOwner(path, id, undefined, false);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (!isResumed && !mayFail) return `chown: changing ownership of '${path}': ${error.message}`;
    }
  }
  return undefined;
}

export function walk(files: FileSystem, path: string): string[] {
  const names = files.lstat(path).type === 'directory' ? files.list(path) : [];
  return [path, ...names.flatMap((name) => walk(files, `${path}/${name}`))];
}

/** Goes on as the server's user. @returns gosu's error */
export function switchUser(process: Process, name: string): string | undefined {
  const refusal = userSwitchRefusal(process, name);
  const id = serverIdOf(process);
  if (!refusal) process.actAs({ uid: id, gid: id, groups: [id] });
  return refusal;
}

/** Releases up to 0.11.0 checked a database's rights only at its first start, and left its files to root. */
export const keepsEarlierRights = ({ world }: Process): boolean => world.machine.earlierRelease !== undefined;

/**
 * What the server refuses to start with. In a cluster of an earlier release, one that has its data starts all the same.
 * @param refusal the error of a real database
 */
export function unlessExcused(process: Process, refusal: string | undefined): string | undefined {
  if (refusal === undefined || !keepsEarlierRights(process)) return refusal;
  const message =
    'This cluster was saved by an earlier version of Orrery, so a database that already has data starts whatever its securityContext says. On a real cluster it needs its rights at every start.';
  process.error(`Orrery: ${message}\n`);
  process.world.machine.earlierRelease?.announce({
    id: 'earlier-database-rights',
    title: 'A database runs without the rights that it needs',
    message,
    remedy: 'Try the manifest in a new playground, which checks them.',
  });
  return undefined;
}

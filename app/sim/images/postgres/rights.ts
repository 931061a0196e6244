// What the Pod's security context keeps the official image from doing. Bitnami's is built to run as any user.
import { FileError } from '../../linux/filesystem/errors.ts';
import { ROOT } from '../../linux/filesystem/filesystem.ts';
import type { Process } from '../../linux/processes/process.ts';
import {
  handOver,
  isReadOnly,
  keepsEarlierRights,
  SERVER_ID,
  serverIdOf,
  switchUser,
  userSwitchRefusal,
  walk,
} from '../server-rights.ts';
import { controlFile, dataDirectoryOf } from './data-directory.ts';

export const SOCKETS = '/var/run/postgresql';
const LIST = 0o5;

const isBitnami = ({ world }: Process): boolean => 'BITNAMI_APP_NAME' in world.image.env;

/**
 * Releases up to 0.12.0 ran Alpine's server as user 999 too. Their data goes to the user who really would have written it,
 * whatever rights the Pod has. A Pod that asks for user 999 keeps it as it is.
 */
export function renumberEarlierData(process: Process): void {
  const { files, user } = process.world;
  const all = files.as(ROOT);
  const id = serverIdOf(process);
  const [folder, control] = [dataDirectoryOf(process), controlFile(process)];
  if (id === SERVER_ID || ![0, id].includes(user.uid) || isReadOnly(process, folder)) return;
  if (!all.isFile(control) || all.readText(control).includes('"uid"')) return;
  for (const path of walk(all, folder)) {
    const { uid, gid } = all.lstat(path);
    if (uid === SERVER_ID) all.changeOwner(path, id, gid === SERVER_ID ? id : undefined, false);
  }
}

/**
 * Runs at every start, before the entry point looks for a database.
 * models docker-library/postgres: docker_create_db_directories, and the gosu after it
 * @returns the error with which the entry point ends
 */
export function prepareDirectories(process: Process): string | undefined {
  if (isBitnami(process) || keepsEarlierRights(process)) return undefined;
  const { files, user, capabilities } = process.world;
  const all = files.as(ROOT);
  const folder = dataDirectoryOf(process);
  try {
    if (!all.isDirectory(folder)) files.makeDirectories(folder);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return `mkdir: cannot create directory ‘${folder}’: ${error.message}`;
  }
  const mayChangeMode = all.stat(folder).uid === user.uid || (user.uid === 0 && capabilities.has('FOWNER'));
  if (mayChangeMode && !isReadOnly(process, folder)) all.changeMode(folder, 0o700);
  if (user.uid !== 0) return undefined;
  return handOver(process, [folder, SOCKETS]) ?? switchUser(process, 'postgres');
}

/** initdb needs a name for its user. The entry point makes one up, in a temporary file. */
export function unknownUserRefusal(process: Process): string | undefined {
  const { files, user } = process.world;
  if (isBitnami(process) || !isReadOnly(process, '/tmp') || files.readText('/etc/passwd').includes(`:x:${user.uid}:`))
    return undefined;
  return 'mktemp: failed to create file via template ‘/tmp/tmp.XXXXXXXXXX’: Read-only file system';
}

/** models src/bin/initdb/initdb.c: create_data_directory */
export function accessRefusal(process: Process): string | undefined {
  const folder = dataDirectoryOf(process);
  if (process.world.files.may(folder, LIST)) return undefined;
  return `initdb: error: could not access directory "${folder}": Permission denied`;
}

/** Why initdb, or the server that runs the init scripts, fails. */
export function firstStartRefusal(process: Process): string | undefined {
  if (isBitnami(process) || isOwner(process)) return startRefusal(process);
  return `initdb: error: could not change permissions of directory "${dataDirectoryOf(process)}": Operation not permitted`;
}

/** models src/backend/utils/init/miscinit.c: checkDataDir, CreateSocketLockFile */
export function startRefusal(process: Process): string | undefined {
  if (isBitnami(process)) return undefined;
  // Only in a cluster of an earlier release is the server still root here.
  const noSwitch = userSwitchRefusal(process, 'postgres');
  if (noSwitch) return noSwitch;
  if (!keepsEarlierRights(process) && !isOwner(process))
    return `FATAL:  data directory "${dataDirectoryOf(process)}" has wrong ownership\nHINT:  The server must be started by the user that owns the data directory.`;
  if (!isReadOnly(process, SOCKETS)) return undefined;
  return `FATAL:  could not create lock file "${SOCKETS}/.s.PGSQL.5432.lock": Read-only file system`;
}

function isOwner(process: Process): boolean {
  const { files, user } = process.world;
  return user.uid === 0 || files.stat(dataDirectoryOf(process)).uid === user.uid;
}

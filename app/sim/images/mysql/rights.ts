// What the Pod's security context keeps MySQL and MariaDB from doing.
import type { Process } from '../../linux/processes/process.ts';
import { handOver, isReadOnly, keepsEarlierRights, switchUser } from '../server-rights.ts';
import { settingsOf } from './settings.ts';
import { DATA, isMariaDb } from './users.ts';

export const SOCKETS = '/var/run/mysqld';
/** The server closes each database's folder to others. Here this one stands for them all, and is empty. */
const SYSTEM_DATABASE = `${DATA}/mysql`;
const USE = 0o7;

/**
 * Runs at every start, before the entry point looks for a database.
 * models docker-library/mysql: docker_create_db_directories, and the gosu after it
 * @returns the error with which the entry point ends
 */
export function prepareDirectories(process: Process, note: (text: string) => void): string | undefined {
  if (process.world.user.uid !== 0 || keepsEarlierRights(process)) return undefined;
  const refusal = handOver(process, settingsOf(process).has('socket') ? [DATA] : [DATA, SOCKETS], isMariaDb(process));
  if (refusal) return refusal;
  note("Switching to dedicated user 'mysql'");
  return switchUser(process, 'mysql');
}

export function createSystemDatabase({ world: { files } }: Process): void {
  files.makeDirectories(SYSTEM_DATABASE, 0o750);
}

/** Why the server cannot write its files. */
export function writeRefusal(process: Process): string | undefined {
  const { files } = process.world;
  const settings = settingsOf(process);
  const folders = [settings.get('tmpdir') ?? '/tmp', ...(settings.has('socket') ? [] : [SOCKETS])];
  const readOnly = folders.find((path) => isReadOnly(process, path));
  if (readOnly) return `Can't create/write to file '${readOnly}/' (OS errno 30 - Read-only file system)`;
  if (!files.isDirectory(SYSTEM_DATABASE) || files.may(SYSTEM_DATABASE, USE)) return undefined;
  const reason = isReadOnly(process, DATA) ? '30 - Read-only file system' : '13 - Permission denied';
  return `Can't create/write to file '${DATA}/' (OS errno ${reason})`;
}

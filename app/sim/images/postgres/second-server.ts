import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { openDataDirectory, otherServerIn } from '../sql/data-lock.ts';
import { dataDirectoryOf } from './data-directory.ts';

/**
 * PostgreSQL's lock is a file with a process id, which means nothing in another container. So a second server starts there.
 * models src/backend/utils/init/miscinit.c: CreateLockFile
 * @returns the error with which the server ends
 */
export function claimDataDirectory(process: Process): string | undefined {
  const folder = dataDirectoryOf(process);
  const other = otherServerIn(process, folder);
  if (other?.world.pids === process.world.pids)
    return `FATAL:  lock file "postmaster.pid" already exists\nHINT:  Is another postmaster (PID ${other.pid}) running in data directory "${folder}"?`;
  openDataDirectory(process, folder);
  if (!other) return undefined;
  const what = 'a second PostgreSQL server on the same data directory';
  const remedy =
    'Here both show the same rows, but real servers are no replicas of each other, and would damage the data. Run one server for each volume, with the strategy Recreate.';
  process.error(`Orrery: ${reportNotSimulated(process, { kind: 'limit', what, remedy })}\n`);
  return undefined;
}

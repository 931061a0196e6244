// What a server does when another one has its data directory. The logs are abridged.
import type { Process } from '../../linux/processes/process.ts';
import { dateParts } from '../../userland/dates.ts';
import { tryLock } from '../sql/data-lock.ts';
import { versionOf } from './session.ts';
import { DATA, isMariaDb } from './users.ts';

interface LockWait {
  /** It tries once a second. */
  readonly seconds: number;
  readonly first: string;
  readonly eachTry?: string;
  readonly last: readonly string[];
}

/** models storage/innobase/os/os0file.cc: os_file_create_func with OS_FILE_OPEN_RETRY */
const innoDb = (refusal: string, last: readonly string[]): LockWait => ({
  seconds: 100,
  first: refusal,
  eachTry: refusal,
  last,
});

const MYSQL = innoDb('[MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11', [
  "[MY-012596] [InnoDB] Error number 11 means 'Resource temporarily unavailable'",
  "[MY-012215] [InnoDB] Cannot open datafile './ibdata1'",
  '[MY-012930] [InnoDB] Plugin initialization aborted with error Cannot open a file.',
  '[MY-010119] [Server] Aborting',
]);

const MYSQL_5 = innoDb('InnoDB: Unable to lock ./ibdata1 error: 11', [
  "Plugin 'InnoDB' init function returned error.",
  'Aborting',
]);

/** Aria starts before InnoDB, and does the waiting. */
const MARIADB: LockWait = {
  seconds: 30,
  first: `mariadbd: Can't lock aria control file '${DATA}/aria_log_control' for exclusive use, error: 11. Will retry for 30 seconds`,
  last: [
    "Plugin 'Aria' registration as a STORAGE ENGINE failed.",
    'InnoDB: Unable to lock ./ibdata1 error: 11',
    "Plugin 'InnoDB' registration as a STORAGE ENGINE failed.",
    'Aborting',
  ],
};

/** @returns whether the other server ended in time */
export async function waitForLock(process: Process): Promise<boolean> {
  const mysql = parseInt(versionOf(process)) >= 8 ? MYSQL : MYSQL_5;
  const { seconds, first, eachTry, last } = isMariaDb(process) ? MARIADB : mysql;
  logError(process, first);
  for (let second = 0; second < seconds; second++) {
    await process.sleep(1_000);
    if (tryLock(process, DATA)) return true;
    if (eachTry) logError(process, eachTry);
  }
  for (const line of last) logError(process, line);
  return false;
}

function logError(process: Process, text: string): void {
  const { year, month, day, time } = dateParts(process.world.clock.now());
  const when = isMariaDb(process) ? ` ${time}` : `T${time}.000000Z`;
  // InnoDB starts in a thread of its own.
  const thread = text.includes('[InnoDB]') ? 1 : 0;
  process.error(`${year}-${month}-${day}${when} ${thread} [ERROR] ${text}\n`);
}

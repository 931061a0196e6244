import { closeSync, ftruncateSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync, writeSync } from 'node:fs';
import path from 'node:path';
import { OrreryError } from '../../base/errors/index.ts';
import { RealClock } from '../../base/clock/index.ts';
import { openExclusive } from '../../base/files/open-exclusive.ts';
import { startedAfter } from '../../base/files/process-start.ts';
import { replacePath } from '../../base/files/replace.ts';

interface FolderLock {
  release(): void;
}

/**
 * One process at a time works in a folder. On Windows and macOS, the operating system holds the lock. Elsewhere the
 * file names its holder by pid and start time, because pids are reused.
 */
export function lockFolder(folder: string, open = openExclusive): FolderLock {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const file = path.join(folder, 'lock');
  const mine = { pid: process.pid, began: beganAt(process.pid), lockedAt: new RealClock().now() };
  const descriptor = open(file);
  if (descriptor === 'unsupported') return lockByPid(file, JSON.stringify(mine));
  if (descriptor === 'busy') {
    throw new OrreryError('data-in-use', `Another Orrery is using the cluster in ${folder}.`, {
      remedy: 'Close it first, or choose another folder.',
    });
  }
  return keepExclusive(file, descriptor, JSON.stringify({ ...mine, isExclusive: true }));
}

function keepExclusive(file: string, descriptor: number, mine: string): FolderLock {
  try {
    const holder = read(file, descriptor);
    // Version 0.1 holds a folder by its pid alone.
    if (holder && !holder.isExclusive && isAlive(holder)) throw heldBy(holder, file);
    ftruncateSync(descriptor);
    writeSync(descriptor, mine, 0);
  } catch (error) {
    closeSync(descriptor);
    throw error;
  }
  let isHeld = true;
  return {
    // The file stays: deleting it could remove the lock of the next holder.
    release() {
      if (!isHeld) return;
      isHeld = false;
      ftruncateSync(descriptor);
      closeSync(descriptor);
    },
  };
}

function lockByPid(file: string, mine: string): FolderLock {
  for (let attempt = 0; attempt < 5; attempt++) {
    try {
      writeFileSync(file, mine, { flag: 'wx', mode: 0o600 });
      return { release: () => rmSync(file, { force: true }) };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
    const holder = read(file);
    if (holder && isAlive(holder)) throw heldBy(holder, file);
    // Taken away under a name of its own: of two who see a dead holder, one gets here first.
    const old = `${file}.${process.pid}`;
    try {
      replacePath(file, old);
      rmSync(old, { force: true });
    } catch {
      // The other one was faster.
    }
  }
  throw new OrreryError('data-in-use', `Another process is opening the cluster in ${path.dirname(file)}.`, {
    remedy: 'Try again.',
  });
}

function heldBy({ pid }: Holder, file: string): OrreryError {
  return new OrreryError(
    'data-in-use',
    `Another Orrery (process ${pid}) is using the cluster in ${path.dirname(file)}.`,
    {
      remedy: `Close it first, or choose another folder. If no Orrery is running, delete ${file}.`,
    },
  );
}

interface Holder {
  readonly pid: number;
  readonly began: string;
  /** Absent in locks of earlier versions: the file's own time stands in. */
  readonly lockedAt: number;
  /** The holder had the operating system's lock, so it is gone once another process gets that lock. */
  readonly isExclusive?: boolean;
}

function read(file: string, source: string | number = file): Holder | undefined {
  try {
    const holder = { lockedAt: statSync(file).mtimeMs, ...JSON.parse(readFileSync(source, 'utf8')) } as Holder;
    return Number.isInteger(holder.pid) && holder.pid > 0 ? holder : undefined;
  } catch {
    return undefined;
  }
}

function isAlive({ pid, began, lockedAt }: Holder): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
  }
  return process.platform === 'linux' ? beganAt(pid) === began : !startedAfter(pid, lockedAt);
}

/** Ticks from the start of the machine, and which start it was; '' where the system does not say, and of a process that only waits to be buried. */
function beganAt(pid: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return fields[0] === 'Z' ? '' : `${fields[19]} ${readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()}`;
  } catch {
    return '';
  }
}

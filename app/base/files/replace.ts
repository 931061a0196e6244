// The only place that renames a file or folder of the computer.
import fs from 'node:fs';
import path from 'node:path';

/** A virus scanner, an indexer or a backup has a file open for a moment. Shared drives bring this to every system. */
const BUSY_CODES = new Set(['EPERM', 'EACCES', 'EBUSY']);
const FILE_DELAYS_MS = [10, 20, 40, 80, 160, 320];
/** A folder is busy for as long as any of its files. */
const FOLDER_DELAYS_MS = [...FILE_DELAYS_MS, 640, 1280];

export type Move = readonly [from: string, to: string];

/**
 * Puts each file or folder in the place of whatever is at its target: all of them or, after an error, none. What they
 * replace is deleted last. A file never replaces a folder.
 */
export function replacePaths(moves: readonly Move[]): void {
  const done: Move[] = [];
  const replaced: string[] = [];
  const move = (from: string, to: string): void => {
    renameWithRetry(from, to);
    done.push([from, to]);
  };
  try {
    for (const [index, [from, to]] of moves.entries()) {
      if (mustStepAside(from, to, index === moves.length - 1)) {
        const aside = asideOf(to);
        discard(aside);
        move(to, aside);
        replaced.push(aside);
      }
      move(from, to);
    }
  } catch (error) {
    for (const [from, to] of done.reverse()) renameWithRetry(to, from);
    throw error;
  }
  for (const aside of replaced) discard(aside);
}

/** Where a file or folder waits while it is being replaced. A kill leaves it there. */
export const asideOf = (target: string): string =>
  path.join(path.dirname(target), `.${path.basename(target)}.replaced`);

export const isAside = (file: string): boolean => /^\..+\.replaced$/.test(path.basename(file));

export const replacePath = (from: string, to: string): void => replacePaths([[from, to]]);

/** Deletes what is no longer needed. If it is busy, it stays for the next time, because the work itself is done. */
export function discard(leftover: string): void {
  const remove = (): void => fs.rmSync(leftover, { recursive: true, force: true, maxRetries: 3 });
  try {
    remove();
  } catch {
    try {
      // Some versions of Electron cannot delete read-only files on Windows, and Git's objects are read-only.
      for (const entry of fs.readdirSync(leftover, { recursive: true, withFileTypes: true }))
        if (entry.isFile()) fs.chmodSync(path.join(entry.parentPath, entry.name), 0o600);
      remove();
    } catch {
      // It only takes room.
    }
  }
}

/** One rename replaces a file without a gap, but cannot be taken back. So only the last move may do that. */
function mustStepAside(from: string, to: string, isLast: boolean): boolean {
  const source = fs.lstatSync(from);
  const target = fs.lstatSync(to, { throwIfNoEntry: false });
  // On macOS and Windows, a name in another case finds the source itself.
  if (!target || (from.toLowerCase() === to.toLowerCase() && source.ino === target.ino)) return false;
  return source.isDirectory() || (!isLast && !target.isDirectory());
}

function renameWithRetry(from: string, to: string): void {
  for (const delay of fs.lstatSync(from).isDirectory() ? FOLDER_DELAYS_MS : FILE_DELAYS_MS) {
    try {
      return fs.renameSync(from, to);
    } catch (error) {
      if (!BUSY_CODES.has((error as NodeJS.ErrnoException).code ?? '')) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delay);
    }
  }
  fs.renameSync(from, to);
}

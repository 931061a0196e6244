// What the images with Apache's HTTP server share.
import { FileError } from '../linux/filesystem/errors.ts';
import { parentOf } from '../linux/filesystem/filesystem.ts';
import type { Process } from '../linux/processes/process.ts';
import { errorDate } from '../userland/dates.ts';

const NUMBERS: Partial<Record<FileError['code'], number>> = { ENOENT: 2, EACCES: 13, EROFS: 30 };

/** False: Apache has logged why it cannot, and ends. models server/log.c: ap_log_pid */
export function writesPidFile(process: Process, program: string, path: string): boolean {
  const { files, clock } = process.world;
  try {
    // It is written beside its place and then moved there, so the rights of the folder count.
    if (files.isFile(path) && files.may(parentOf(path), 2)) files.removeFile(path);
    files.write(path, `${process.pid}\n`);
    return true;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const start = `[${errorDate(clock.now())}] [core:error] [pid ${process.pid}:tid ${process.pid}]`;
    process.error(`${start} (${NUMBERS[error.code] ?? 5})${error.message}: AH00099: could not create ${path}\n`);
    process.error(`${start} AH00100: ${program}: could not log pid to file ${path}\n`);
    return false;
  }
}

import { closeSync, fsyncSync, openSync } from 'node:fs';

/** Some network and shared file systems cannot flush a folder, and a folder may be writable but not readable. */
const UNSUPPORTED_CODES = new Set(['EINVAL', 'ENOTSUP', 'EBADF', 'EACCES', 'EPERM']);

/** Makes a new or renamed file's name survive a power cut. Windows has no such call. */
export function syncFolder(folder: string): void {
  if (process.platform === 'win32') return;
  let descriptor: number | undefined;
  try {
    descriptor = openSync(folder, 'r');
    fsyncSync(descriptor);
  } catch (error) {
    if (!UNSUPPORTED_CODES.has((error as NodeJS.ErrnoException).code ?? '')) throw error;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

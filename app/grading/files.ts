import { readFileSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';

const MAX_FILE_BYTES = 2 * 1024 * 1024;

/** A text file of a chapter, with LF line ends and no byte order mark. @throws when the path or a link leaves the folder */
export function readInside(folder: string, name: string, { replacesBadBytes = false } = {}): string {
  const file = realpathSync(path.join(folder, name));
  if (!file.startsWith(realpathSync(folder) + path.sep)) throw new Error(`${name} is outside the chapter's folder`);
  const stats = statSync(file);
  if (!stats.isFile() || stats.size > MAX_FILE_BYTES) throw new Error(`${name} must be a file of at most 2 MiB`);
  const bytes = readFileSync(file);
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: !replacesBadBytes }).decode(bytes).replaceAll(/\r\n?/g, '\n');
  } catch (cause) {
    throw new Error(`${name} is not UTF-8 text; save it as UTF-8`, { cause });
  }
}

function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

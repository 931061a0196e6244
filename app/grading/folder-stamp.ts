import { lstatSync, readdirSync } from 'node:fs';
import path from 'node:path';

/** Tools fill these with thousands of files, and no check is about one of them. */
const TOOL_FOLDERS = new Set(['.git', 'node_modules', 'site-packages']);

function* stampsOf(file: string): Generator<string> {
  try {
    const stats = lstatSync(file);
    if (!stats.isDirectory()) return yield `${file} ${stats.mtimeMs} ${stats.size}`;
    for (const name of readdirSync(file)) if (!TOOL_FOLDERS.has(name)) yield* stampsOf(path.join(file, name));
  } catch {
    // It may not be read, or was removed just now.
  }
}

/** Changes whenever a file in the learner's folder is written, added or removed. It reads none of them. */
export function folderStamp(folder: string): string {
  return [...stampsOf(folder)].join('\n');
}

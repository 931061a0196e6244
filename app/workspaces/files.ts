import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { lstat, readdir } from 'node:fs/promises';
import path from 'node:path';
import { asideOf, discard, replacePaths, type Move } from '../base/files/replace.ts';
import { logDefect } from '../shared/defect.ts';

/** The regular files below a folder, as relative paths with forward slashes. Links are not followed. */
export function listFiles(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.isDirectory()) return listFiles(path.join(folder, entry.name)).map((name) => `${entry.name}/${name}`);
    return entry.isFile() ? [entry.name] : [];
  });
}

/** What is missing, or is deleted while it is being measured, counts as empty. */
export async function folderBytes(...paths: readonly string[]): Promise<number> {
  let total = 0;
  for (const entry of paths) {
    const stats = await lstat(entry).catch(logDefect);
    if (stats?.isFile()) total += stats.size;
    if (!stats?.isDirectory()) continue;
    for (const name of await readdir(entry).catch(() => [])) total += await folderBytes(path.join(entry, name));
  }
  return total;
}

/** Makes all moves or none. One whose source is missing is left out, so the call can be repeated after a kill. */
export function moveOver(moves: readonly Move[]): void {
  const possible = moves.filter(([from]) => existsSync(from));
  for (const [, to] of possible) mkdirSync(path.dirname(to), { recursive: true, mode: 0o700 });
  replacePaths(possible);
  for (const [, to] of moves) if (existsSync(to)) discard(asideOf(to));
}

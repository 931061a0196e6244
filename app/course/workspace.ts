import { existsSync, lstatSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { writeWhole } from '../base/files/index.ts';
import { folderWithin } from '../base/files/within.ts';
import { withVersions } from '../grading/version-variables.ts';

/** With the versions filled in. Latin-1 keeps every other byte, whatever the file holds. */
export const shippedBytes = (file: string): Buffer => Buffer.from(withVersions(readFileSync(file, 'latin1')), 'latin1');

/**
 * Lays a chapter's files out in the folder where the learner works. What the learner changed stays, unless `fresh`. Each file
 * is written whole: after a disk was full, none stands there half and is then taken for the learner's own.
 * A link in the place of a folder is refused: nothing is written outside. Shipped links are not followed.
 * @param kept folders at the top in which the learner's changes stay even so
 */
export function layOutFiles(shipped: string, workspace: string, fresh: boolean, kept: readonly string[] = []): void {
  folderWithin(path.dirname(workspace), path.basename(workspace));
  if (!lstatSync(shipped, { throwIfNoEntry: false })?.isDirectory()) return;
  for (const entry of readdirSync(shipped, { withFileTypes: true })) {
    const [from, to] = [path.join(shipped, entry.name), path.join(workspace, entry.name)];
    if (entry.isDirectory()) layOutFiles(from, to, fresh && !kept.includes(entry.name));
    else if (entry.isFile() && (fresh || !existsSync(to))) writeWhole(to, shippedBytes(from), { mode: 0o644 });
  }
}

/** Whether a file or folder is exactly as it was shipped. */
export function isUntouched(shipped: string, own: string): boolean {
  const both = [shipped, own].map((file) => lstatSync(file, { throwIfNoEntry: false }));
  if (both.every((one) => one?.isFile())) return readFileSync(own).equals(shippedBytes(shipped));
  if (!both.every((one) => one?.isDirectory())) return false;
  const names = new Set([...readdirSync(shipped), ...readdirSync(own)]);
  return [...names].every((name) => isUntouched(path.join(shipped, name), path.join(own, name)));
}

/** Gives each shipped file that the learner has not changed its content from `solved`. Links are not followed. */
export function updateUntouched(shipped: string, solved: string, workspace: string): void {
  const all = [shipped, solved, workspace].map((file) => lstatSync(file, { throwIfNoEntry: false }));
  if (all.every((one) => one?.isDirectory())) {
    for (const name of readdirSync(shipped))
      updateUntouched(path.join(shipped, name), path.join(solved, name), path.join(workspace, name));
  } else if (all.every((one) => one?.isFile()) && isUntouched(shipped, workspace) && !isUntouched(shipped, solved)) {
    writeWhole(workspace, readFileSync(solved), { mode: 0o644 });
  }
}

/** Like {@link layOutFiles}, for texts by relative path. */
export function layOutTexts(texts: Readonly<Record<string, string>>, workspace: string, fresh: boolean): void {
  for (const [name, text] of Object.entries(texts)) {
    const folders = name.split('/').slice(0, -1);
    const file = path.join(
      folders.reduce((parent, folder) => folderWithin(parent, folder), workspace),
      path.basename(name),
    );
    if (fresh || !existsSync(file)) writeWhole(file, text, { mode: 0o644 });
  }
}

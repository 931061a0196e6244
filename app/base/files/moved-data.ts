// The data folder can be moved or copied, so a stored path may name the place where it used to be.
import { existsSync } from 'node:fs';
import path from 'node:path';

/** A folder that has all of these is a data folder. */
const AREAS = ['workspaces', 'state', 'terminals'];

/** A path as it is stored: relative, if it is inside the data folder. */
export function toStoredPath(file: string, data: string): string {
  const relative = path.relative(data, file);
  const parts = relative.split(path.sep);
  return parts[0] === '..' || path.isAbsolute(relative) ? file : parts.join('/') || '.';
}

/** Where a path into an earlier place of the data folder leads now. Any other path is the learner's, and stays. */
export function followDataFolder(stored: string, data: string): string {
  // Windows' rule also accepts the paths of other systems, from which the folder may have come.
  if (!path.win32.isAbsolute(stored)) return stored;
  const parts = stored.split(/[\\/]/);
  for (let depth = parts.length; depth > 1; depth--) {
    const root = parts.slice(0, depth).join('/');
    const here = path.join(data, ...parts.slice(depth));
    const isManaged = depth === parts.length || AREAS.includes(parts[depth]!);
    const wasCopied = AREAS.every((area) => existsSync(path.join(root, area)));
    const wasMoved = depth < parts.length && !existsSync(stored) && existsSync(here);
    if (isManaged && (wasCopied || wasMoved)) return here;
  }
  return stored;
}

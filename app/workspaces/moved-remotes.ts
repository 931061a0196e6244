import { existsSync } from 'node:fs';
import path from 'node:path';
import { REMOTES } from './git-undo.ts';
import type { WorkspaceFolders } from './store.ts';

/** Otherwise `git push` in a copy of the data folder would go to the original. */
export async function followMovedRemotes({ root, files }: WorkspaceFolders): Promise<void> {
  const remotes = path.join(root, REMOTES);
  // A workspace without a repository never loads the library.
  if (existsSync(remotes)) await (await import('../cluster/git/remote-address.ts')).followRemotes(files, remotes);
}

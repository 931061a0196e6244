// How a working copy names a repository that Orrery keeps.
import fs from 'node:fs';
import path from 'node:path';
import git from 'isomorphic-git';
import { readSetting } from './settings.ts';

/** `/state/ID/cluster/git/NAME.git` */
const PLACE_IN_DATA = /\/state\/[^/]+\/cluster\/git\/[^/]+\.git(?=\/?$)/;
/** How deep below a workspace's folder the learner's clones are looked for. */
const CLONE_DEPTH = 3;

const withSlashes = (file: string): string => file.replaceAll('\\', '/');
const placeInData = (file: string): string | undefined => PLACE_IN_DATA.exec(withSlashes(file))?.[0];

/** Relative, so that it holds wherever the data folder is. Git reads it from the top of the working copy. */
export const addressOf = (remote: string, dir: string): string =>
  withSlashes(path.relative(fs.realpathSync(dir), fs.realpathSync(remote)));

export function leadsTo(url: string, remote: string, dir: string): boolean {
  const target = path.resolve(fs.realpathSync(dir), url.replace(/^file:\/\//, ''));
  return fs.existsSync(target) && fs.realpathSync(target) === fs.realpathSync(remote);
}

/** Points the addresses that name `remote` by its full path, in this or an earlier data folder, at `remote`. */
export async function followRemote(dir: string, remote: string): Promise<void> {
  const gitdir = path.join(dir, '.git');
  const place = placeInData(remote);
  for (const { remote: name } of await git.listRemotes({ fs, gitdir })) {
    for (const setting of [`remote.${name}.url`, `remote.${name}.pushurl`]) {
      const url = (await readSetting(gitdir, setting)) ?? '';
      const isFullPath = path.win32.isAbsolute(url) || url.startsWith('file://');
      if (isFullPath && place && placeInData(url) === place)
        await git.setConfig({ fs, gitdir, path: setting, value: addressOf(remote, dir) });
    }
  }
}

/** Does so for each working copy in a workspace's files, and each repository in its folder of remotes. */
export async function followRemotes(files: string, remotes: string): Promise<void> {
  for (const dir of workingCopiesIn(files, CLONE_DEPTH))
    for (const name of fs.readdirSync(remotes)) await followRemote(dir, path.join(remotes, name));
}

/** Links are not followed: they lead to the learner's own folders. */
function workingCopiesIn(folder: string, depth: number): string[] {
  if (depth < 0 || !fs.existsSync(folder)) return [];
  return fs
    .readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'node_modules')
    .flatMap(({ name }) => (name === '.git' ? [folder] : workingCopiesIn(path.join(folder, name), depth - 1)));
}

// Makes a chapter's folder the working copy of its repository, whatever has happened to `.git`.
import fs from 'node:fs';
import path from 'node:path';
import git from 'isomorphic-git';
import { OrreryError } from '../../base/errors/index.ts';
import { addressOf, followRemote, leadsTo } from './remote-address.ts';
import { copyObjects, initialize, readRefs } from './repository.ts';
import {
  addMissingSettings,
  MAIN,
  PUSH_TO_ORIGIN,
  PUSHED_MAIN,
  readSetting,
  REPOSITORY_SETTING,
  WORKING_COPY_SETTINGS,
} from './settings.ts';

const ORIGIN = 'remote.origin.url';
/** The address that Orrery last gave to origin. Another one is the learner's choice. */
const GIVEN_ORIGIN = 'orrery.origin';

/** It can be repeated, and changes none of the learner's files. */
export async function connect(dir: string, name: string, remote: string): Promise<void> {
  const gitdir = path.join(dir, '.git');
  // A file or a link in this place leads to a repository somewhere else.
  if (fs.lstatSync(gitdir, { throwIfNoEntry: false })?.isDirectory() === false) throw learnersRepository();
  await initialize(gitdir, { bare: false });
  await followRemote(dir, remote);
  const given = await readSetting(gitdir, GIVEN_ORIGIN);
  const remotes = await git.listRemotes({ fs, gitdir });
  const hasOwnRemote = remotes.some(({ url }) => url && url !== given && !leadsTo(url, remote, dir));
  if (!(await readSetting(gitdir, REPOSITORY_SETTING))) {
    if (hasOwnRemote || (await hasNewerFormat(gitdir))) throw learnersRepository();
    await takeHistory(dir, remote);
  }
  const origin = await readSetting(gitdir, ORIGIN);
  const value = addressOf(remote, dir);
  if (origin !== value && (origin === undefined || origin === given))
    for (const setting of [ORIGIN, GIVEN_ORIGIN]) await git.setConfig({ fs, gitdir, path: setting, value });
  await addMissingSettings(gitdir, {
    ...WORKING_COPY_SETTINGS,
    ...(!hasOwnRemote && PUSH_TO_ORIGIN),
    [REPOSITORY_SETTING]: name,
  });
}

/** @throws unless both `git push` and `git push origin` go to `remote`, and nowhere else */
export async function checkPushTarget(dir: string, remote: string): Promise<void> {
  const all = async (setting: string) => (await git.getConfigAll({ fs, dir, path: setting })) as string[];
  const chosen = await Promise.all(['branch.main.remote', 'remote.pushDefault', 'branch.main.pushRemote'].map(all));
  const name = chosen.flat().at(-1) ?? 'origin';
  if (name !== 'origin') throw pushesElsewhere(name, 'git config branch.main.pushRemote origin');
  const pushUrls = await all('remote.origin.pushurl');
  const other = (pushUrls.length > 0 ? pushUrls : await all(ORIGIN)).find((url) => !leadsTo(url, remote, dir));
  if (other) throw pushesElsewhere('origin', 'git remote rename origin mine; git config branch.main.pushRemote origin');
}

/** A repository without commits goes on from the last push, as a clone would. */
async function takeHistory(dir: string, remote: string): Promise<void> {
  const copy = { fs, dir };
  if ((await git.listBranches(copy)).length > 0) return;
  await git.writeRef({ ...copy, ref: 'HEAD', value: MAIN, symbolic: true, force: true });
  const value = (await readRefs(remote))[MAIN];
  if (!value) return;
  copyObjects(remote, path.join(dir, '.git'));
  fs.rmSync(path.join(dir, '.git/index'), { force: true });
  for (const filepath of await git.listFiles({ ...copy, ref: value }))
    await git.resetIndex({ ...copy, filepath, ref: value });
  for (const ref of [PUSHED_MAIN, MAIN]) await git.writeRef({ ...copy, ref, value, force: true });
}

/** The library reads neither SHA-256 nor reftable. */
async function hasNewerFormat(gitdir: string): Promise<boolean> {
  return Number(await readSetting(gitdir, 'core.repositoryformatversion')) > 0;
}

function learnersRepository(): OrreryError {
  return new OrreryError(
    'own-repository',
    "The chapter's folder holds a Git repository of your own, which Orrery leaves alone. " +
      'Move .git out of the folder, and open the chapter again.',
  );
}

function pushesElsewhere(name: string, cure: string): OrreryError {
  return new OrreryError(
    'own-remote',
    `The solutions would push to your own remote "${name}". To push to the chapter's repository again, run: ${cure}`,
  );
}

// The learner's side of a chapter's repository.
import fs from 'node:fs';
import path from 'node:path';
import git from 'isomorphic-git';
import { writeWhole } from '../../base/files/index.ts';
import { logDefect } from '../../shared/defect.ts';
import type { WorkingFiles } from '../git.ts';
import { copyObjects } from './repository.ts';
import { AUTHOR, MAIN, PUSHED_MAIN, REPOSITORY_SETTING } from './settings.ts';

const MAX_SAVED_BYTES = 1024 * 1024;
/** What `.git` holds during a merge, rebase, revert, cherry-pick or bisection, and after a command was killed. */
const UNFINISHED =
  /^(rebase-|sequencer$|MERGE_|AUTO_MERGE$|SQUASH_MSG$|BISECT_|(REBASE|REVERT|CHERRY_PICK)_HEAD$)|\.lock$/;
/** Each names a commit with the edits that `--autostash` has put away. */
const AUTOSTASHES = ['MERGE_AUTOSTASH', 'rebase-merge/autostash', 'rebase-apply/autostash'];

/**
 * Checks out what the remote has again. The learner's work, committed or not, stays in a branch `before-reset-N`.
 * @returns the files whose last contents are safe in Git
 */
export async function resetTo(
  dir: string,
  name: string,
  remote: string,
  refs: Readonly<Record<string, string>>,
): Promise<string[]> {
  const copy = { fs, dir };
  if ((await git.getConfig({ ...copy, path: REPOSITORY_SETTING })) !== name) return [];
  const value = refs[MAIN];
  // After a forced push and git gc, only the remote has the commit.
  if (value) copyObjects(remote, path.join(dir, '.git'));
  await commitChanges(dir, value);
  // Before the first commit, neither exists.
  const [head, main] = await Promise.all(
    ['HEAD', MAIN].map((ref) => git.resolveRef({ ...copy, ref }).catch(logDefect)),
  );
  for (const commit of new Set([head, main])) if (commit && commit !== value) await keepInBranch(dir, commit);
  for (const ref of [MAIN, PUSHED_MAIN])
    await (value ? git.writeRef({ ...copy, ref, value, force: true }) : git.deleteRef({ ...copy, ref }));
  if (value) await git.checkout({ ...copy, ref: 'main', force: true });
  else await git.writeRef({ ...copy, ref: 'HEAD', value: MAIN, symbolic: true, force: true });
  if (!value) removeFromGit(dir, 'index');
  await endUnfinished(dir);
  return head ? git.listFiles({ ...copy, ref: head }) : [];
}

/** It leaves the index alone, which the learner's Git may be writing. */
export async function saveFiles(dir: string): Promise<WorkingFiles> {
  const saved: [file: string, oid: string][] = [];
  for (const file of await pushedFiles(dir))
    saved.push([file, await git.writeBlob({ fs, dir, blob: fs.readFileSync(path.join(dir, file)) })]);
  return Object.fromEntries(saved);
}

export async function restoreFiles(dir: string, saved: WorkingFiles): Promise<void> {
  for (const file of (await pushedFiles(dir)).filter((one) => Object.hasOwn(saved, one))) {
    // No commit holds an uncommitted version, so git gc may have removed it. The pushed one then stays.
    const found = await git.readBlob({ fs, dir, oid: saved[file]! }).catch(logDefect);
    const target = path.join(dir, file);
    if (found) writeWhole(target, found.blob, { mode: fs.statSync(target).mode });
  }
}

/** The small, plain files of the last push. None before the first, or in a repository of the learner's own. */
async function pushedFiles(dir: string): Promise<string[]> {
  if (!(await git.getConfig({ fs, dir, path: REPOSITORY_SETTING }))) return [];
  const files = await git.listFiles({ fs, dir, ref: PUSHED_MAIN }).catch(() => []);
  return files.filter((file) => {
    const found = fs.lstatSync(path.join(dir, file), { throwIfNoEntry: false });
    return found?.isFile() && found.size <= MAX_SAVED_BYTES;
  });
}

/** Untracked files are left alone, unless checking out `target` would replace them. */
async function commitChanges(dir: string, target: string | undefined): Promise<void> {
  const copy = { fs, dir };
  // HEAD may have no commit yet, and the index may be damaged.
  const inHead = await git.listFiles({ ...copy, ref: 'HEAD' }).catch(() => []);
  const staged = await git.listFiles(copy).catch(() => []);
  const restored = target ? await git.listFiles({ ...copy, ref: target }) : [];
  const filepath = [...new Set([...inHead, ...staged, ...restored])].filter((file) => isFile(path.join(dir, file)));
  // An index that is built from the files has no conflicts.
  removeFromGit(dir, 'index');
  await git.add({ ...copy, filepath, force: true });
  const hasChanged = (await git.statusMatrix(copy)).some(([, head, , stage]) => head !== stage);
  if (hasChanged) await git.commit({ ...copy, author: AUTHOR, message: 'Keep the work from before a reset' });
}

async function endUnfinished(dir: string): Promise<void> {
  const gitdir = path.join(dir, '.git');
  for (const file of AUTOSTASHES.map((name) => path.join(gitdir, name)).filter(isFile))
    await keepInBranch(dir, fs.readFileSync(file, 'utf8').trim());
  for (const name of fs.readdirSync(gitdir)) if (UNFINISHED.test(name)) removeFromGit(dir, name);
}

function removeFromGit(dir: string, name: string): void {
  fs.rmSync(path.join(dir, '.git', name), { recursive: true, force: true, maxRetries: 3 });
}

const isFile = (file: string): boolean => fs.existsSync(file) && !fs.lstatSync(file).isDirectory();

async function keepInBranch(dir: string, commit: string): Promise<void> {
  const branches = await git.listBranches({ fs, dir });
  let number = 1;
  while (branches.includes(`before-reset-${number}`)) number++;
  await git.branch({ fs, dir, ref: `before-reset-${number}`, object: commit });
}

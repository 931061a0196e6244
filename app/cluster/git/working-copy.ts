// The learner's side of a chapter's repository.
import fs from 'node:fs';
import path from 'node:path';
import git from 'isomorphic-git';
import type { WorkingFiles } from '../git.ts';

const AUTHOR = { name: 'Learner', email: 'learner@orrery.internal' };
const MAIN = 'refs/heads/main';
const PUSHED_MAIN = 'refs/remotes/origin/main';
const REPOSITORY_SETTING = 'orrery.repository';
const MAX_SAVED_BYTES = 1024 * 1024;

/** They override the learner's global settings, which may sign commits or run an employer's hooks. */
const SETTINGS = {
  'user.name': AUTHOR.name,
  'user.email': AUTHOR.email,
  'commit.gpgsign': 'false',
  'tag.gpgsign': 'false',
  'push.gpgsign': 'false',
  'push.default': 'current',
  'core.hooksPath': '.git/hooks',
  'core.excludesFile': '.git/info/exclude',
  'core.autocrlf': 'false',
  'core.pager': 'cat',
  // The only version that the library reads.
  'index.version': '2',
  'index.skipHash': 'false',
  'remote.origin.fetch': '+refs/heads/*:refs/remotes/origin/*',
  'branch.main.remote': 'origin',
  'branch.main.merge': MAIN,
};

export async function connect(dir: string, name: string, remote: string): Promise<void> {
  await git.init({ fs, dir, defaultBranch: 'main' });
  const settings = { ...SETTINGS, [REPOSITORY_SETTING]: name, 'remote.origin.url': remote };
  for (const [setting, value] of Object.entries(settings)) await git.setConfig({ fs, dir, path: setting, value });
}

/**
 * Checks out what the remote has again. The learner's work, committed or not, stays in a branch `before-reset-N`.
 * @returns the files whose last contents are safe in Git
 */
export async function resetTo(dir: string, name: string, refs: Readonly<Record<string, string>>): Promise<string[]> {
  const copy = { fs, dir };
  if ((await git.getConfig({ ...copy, path: REPOSITORY_SETTING })) !== name) return [];
  const value = refs[MAIN];
  await commitChanges(dir, value);
  // Before the first commit, neither exists.
  const [head, main] = await Promise.all(
    ['HEAD', MAIN].map((ref) => git.resolveRef({ ...copy, ref }).catch(() => undefined)),
  );
  for (const commit of new Set([head, main])) if (commit && commit !== value) await keepInBranch(dir, commit);
  for (const ref of [MAIN, PUSHED_MAIN])
    await (value ? git.writeRef({ ...copy, ref, value, force: true }) : git.deleteRef({ ...copy, ref }));
  if (value) await git.checkout({ ...copy, ref: 'main', force: true });
  else await git.writeRef({ ...copy, ref: 'HEAD', value: MAIN, symbolic: true, force: true });
  for (const file of ['REVERT_HEAD', 'MERGE_HEAD', 'MERGE_MSG', ...(value ? [] : ['index'])])
    fs.rmSync(path.join(dir, '.git', file), { force: true });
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
    const found = await git.readBlob({ fs, dir, oid: saved[file]! }).catch(() => undefined);
    if (found) fs.writeFileSync(path.join(dir, file), found.blob);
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
  const restored = new Set(target ? await git.listFiles({ ...copy, ref: target }) : []);
  const changed = (await git.statusMatrix(copy))
    .filter(([filepath, inHead, , staged]) => inHead || staged || restored.has(filepath))
    .filter(([, ...states]) => states.some((state) => state !== 1));
  for (const [filepath, , onDisk] of changed)
    await (onDisk ? git.add({ ...copy, filepath, force: true }) : git.remove({ ...copy, filepath }));
  if (changed.length > 0) await git.commit({ ...copy, author: AUTHOR, message: 'Keep the work from before a reset' });
}

async function keepInBranch(dir: string, commit: string): Promise<void> {
  const branches = await git.listBranches({ fs, dir });
  let number = 1;
  while (branches.includes(`before-reset-${number}`)) number++;
  await git.branch({ fs, dir, ref: `before-reset-${number}`, object: commit });
}

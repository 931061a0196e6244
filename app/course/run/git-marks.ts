// Git is outside the cluster's timeline, so a chapter takes it back itself.
import { existsSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { Cluster } from '../../cluster/cluster.ts';
import type { GitCapability, GitRefs, WorkingFiles } from '../../cluster/git.ts';
import type { Chapter } from '../../contracts/lab/index.ts';
import { layOutFiles } from '../workspace.ts';

const refsNote = (step: string): string => `git-refs/${step}`;
const filesNote = (step: string): string => `git-files/${step}`;

export const repositoryOf = ({ setup }: Pick<Chapter, 'setup'>): string | undefined =>
  setup.find((action) => action['git.create'])?.['git.create'];

/** The learner may have deleted `.git` since the set-up. */
export async function reconnectGit(cluster: Cluster, chapter: Chapter, files: string): Promise<void> {
  const name = repositoryOf(chapter);
  if (name) await cluster.capability('git')?.connect(name, files);
}

export async function markGit(cluster: Cluster, step: string, files: string | undefined): Promise<void> {
  const git = cluster.capability('git');
  const snapshots = cluster.capability('snapshots');
  if (!git?.names().length) return;
  snapshots?.remember(refsNote(step), await git.refs());
  // An earlier step may have left work that is not pushed.
  if (files) snapshots?.remember(filesNote(step), await git.saveFiles(files));
}

/** Goes back to where a step began, if that was marked. */
export async function restoreGit(cluster: Cluster, step: string, files: string | undefined): Promise<void> {
  const git = cluster.capability('git');
  const snapshots = cluster.capability('snapshots');
  const refs = snapshots?.recall<GitRefs>(refsNote(step));
  if (!git || !refs) return;
  await git.restore(refs, files);
  if (files) await git.restoreFiles(files, snapshots?.recall<WorkingFiles>(filesNote(step)) ?? {});
}

/** Goes back to an empty repository and the shipped files. A file that Git does not have is never replaced. */
export async function restartGit(git: GitCapability, name: string, files: string, shipped: string): Promise<void> {
  const saved = await git.restore({ [name]: {} }, files);
  for (const file of saved) if (existsSync(path.join(shipped, file))) rmSync(path.join(files, file), { force: true });
  layOutFiles(shipped, files, false);
}

// The Git repositories' share of a workspace's undo copy.
import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { isAside, type Move } from '../base/files/replace.ts';
import type { WorkspaceFolders } from './store.ts';

export const REMOTES = 'cluster/git';
const WORKING_COPY = 'working-copy';
const WHOLE = { recursive: true, verbatimSymlinks: true, filter: (file: string) => !isAside(file) };

/** A repository that the learner made in the folder has no such section, and is left alone. */
function isChaptersWorkingCopy(files: string): boolean {
  const config = path.join(files, '.git/config');
  return existsSync(config) && readFileSync(config, 'utf8').includes('[orrery]');
}

export function saveGit({ root, files }: WorkspaceFolders, copy: string): void {
  if (existsSync(path.join(root, REMOTES))) cpSync(path.join(root, REMOTES), path.join(copy, REMOTES), WHOLE);
  if (isChaptersWorkingCopy(files)) cpSync(files, path.join(copy, WORKING_COPY), WHOLE);
}

/** Only once the undo copy has the files that belong to it. */
export function historyToUndo({ files, undo }: WorkspaceFolders): Move[] {
  const saved = path.join(undo, WORKING_COPY);
  return existsSync(saved) && isChaptersWorkingCopy(files) ? [historyMove(files, saved)] : [];
}

export function historyFromUndo({ files, undo }: WorkspaceFolders): Move[] {
  const isLearners = existsSync(path.join(files, '.git')) && !isChaptersWorkingCopy(files);
  return isLearners ? [] : [historyMove(path.join(undo, WORKING_COPY), files)];
}

const historyMove = (from: string, to: string): Move => [path.join(from, '.git'), path.join(to, '.git')];

export function restoreWorkingFiles({ files, undo }: WorkspaceFolders): void {
  const saved = path.join(undo, WORKING_COPY);
  const names = existsSync(saved) ? readdirSync(saved).filter((name) => name !== '.git') : [];
  for (const name of names) cpSync(path.join(saved, name), path.join(files, name), WHOLE);
}

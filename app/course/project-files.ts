// A chapter that continues another has an example of the folders that carry on.
import { existsSync, lstatSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { replacePath } from '../base/files/replace.ts';
import type { LoadedChapter } from './loader/loader.ts';
import { layOutFiles } from './workspace.ts';

export type Project = Pick<LoadedChapter, 'folder'> & { readonly chapter: { readonly continues?: string | undefined } };

export const exampleOf = ({ folder }: Project): string => path.join(folder, 'files', 'example');
export const isFolder = (file: string): boolean => lstatSync(file, { throwIfNoEntry: false })?.isDirectory() ?? false;

/** The names of the folders that carry on. */
export function projectFolders(project: Project): string[] {
  const example = exampleOf(project);
  if (!project.chapter.continues || !isFolder(path.dirname(example)) || !isFolder(example)) return [];
  return readdirSync(example).filter((name) => isFolder(path.join(example, name)));
}

/** Copies each missing folder whole from the example. */
export function layOutProject(project: Project, workspace: string): void {
  for (const name of projectFolders(project)) {
    const target = path.join(workspace, name);
    if (existsSync(target)) continue;
    const draft = path.join(workspace, `.${name}.copying`);
    rmSync(draft, { recursive: true, force: true });
    layOutFiles(path.join(exampleOf(project), name), draft, true);
    replacePath(draft, target);
  }
}

/** The folders that a chapter takes over or hands on. They are the learner's work, so a reset keeps them. */
export function keptFolders(id: string, chapters: readonly LoadedChapter[]): string[] {
  const related = chapters.filter(({ chapter }) => chapter.id === id || chapter.continues === id);
  return [...new Set(related.flatMap(projectFolders))];
}

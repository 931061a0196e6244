// Brings the learner's files and unsaved drafts to a chapter that was split off another.
import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { writeWhole } from '../../base/files/index.ts';
import { folderWithin } from '../../base/files/within.ts';
import type { EditorSession } from '../../contracts/ipc/editor.ts';
import { readSession, sessionFileIn } from '../../workspaces/editor-session.ts';
import { listFiles } from '../../workspaces/files.ts';
import type { WorkspaceStore } from '../../workspaces/store.ts';
import type { LoadedChapter } from '../loader/loader.ts';
import { shippedBytes } from '../workspace.ts';

/** `own`: it came with neither half, so nothing tells which one the learner wrote it for. */
type Owner = 'earlier' | 'later' | 'own';

const ships = ({ folder }: LoadedChapter, name: string): boolean => existsSync(path.join(folder, 'files', name));

function withFiles({ active }: EditorSession, files: EditorSession['files']): string {
  return JSON.stringify({ files, active: (files.find((file) => file.path === active) ?? files[0])?.path });
}

export interface Halves {
  readonly earlier: LoadedChapter;
  readonly later: LoadedChapter;
}

function ownerOf(name: string, { earlier, later }: Halves): Owner {
  if (ships(later, name)) return 'later';
  return ships(earlier, name.split('/')[0]!) ? 'earlier' : 'own';
}

function copyFile(name: string, { earlier, later }: Halves, store: WorkspaceStore): void {
  const { id } = later.chapter;
  const parents = [id, ...name.split('/').slice(0, -1)];
  const folder = parents.reduce((parent, child) => folderWithin(parent, child), path.dirname(store.folders(id).files));
  const target = path.join(folder, path.basename(name));
  const isAsShipped = (): boolean =>
    ships(later, name) && readFileSync(target).equals(shippedBytes(path.join(later.folder, 'files', name)));
  if (existsSync(target) && !isAsShipped()) return;
  const source = path.join(store.folders(earlier.chapter.id).files, name);
  writeWhole(target, readFileSync(source), { mode: statSync(source).mode & 0o777 });
}

function carryDrafts(halves: Halves, store: WorkspaceStore): void {
  const { earlier, later } = halves;
  const editorOf = ({ chapter }: LoadedChapter): string => sessionFileIn(store.folders(chapter.id).root);
  const from = readSession(editorOf(earlier));
  const to = readSession(editorOf(later)) ?? { files: [] };
  // With `folder`, the paths are those of the learner's own folder.
  if (!from || from.folder !== undefined || to.folder !== undefined) return;
  const hasNewerDraft = (name: string): boolean => to.files.some((file) => file.path === name && file.draft);
  const carried = from.files.filter((file) => ownerOf(file.path, halves) !== 'earlier' && !hasNewerDraft(file.path));
  if (carried.length === 0) return;
  const others = to.files.filter((file) => !carried.some((one) => one.path === file.path));
  const moved = carried.filter((file) => ships(later, file.path) && !ships(earlier, file.path));
  const kept = from.files.filter((file) => !moved.includes(file));
  store.update(later.chapter.id, { kind: 'chapter', title: later.chapter.title });
  writeWhole(editorOf(later), withFiles(to.active ? to : from, [...others, ...carried]));
  writeWhole(editorOf(earlier), withFiles(from, kept));
}

/** Replaces nothing that the learner wrote, so it can be repeated after a kill, or after work in the later half. */
export function carrySplitFiles(halves: Halves, store: WorkspaceStore): void {
  for (const name of listFiles(store.folders(halves.earlier.chapter.id).files)) {
    if (ownerOf(name, halves) !== 'earlier') copyFile(name, halves, store);
  }
  carryDrafts(halves, store);
}

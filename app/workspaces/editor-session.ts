// The editor's open files and unsaved drafts, which the terminals' process stores at every keystroke.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { EditorSession } from '../contracts/ipc/editor.ts';
import { editorSession } from '../contracts/ipc/terminal-validators.ts';

/** @param root the folder of the workspace's state */
export const sessionFileIn = (root: string): string => path.join(root, 'editor.json');

/** Undefined if the file is missing or damaged. */
export function readSession(file: string): EditorSession | undefined {
  try {
    return editorSession.parse(JSON.parse(readFileSync(file, 'utf8'))) as EditorSession;
  } catch {
    return undefined;
  }
}

/** The unsaved texts by their paths in the workspace's folder. */
export function draftsIn(root: string): Map<string, string> {
  const { files = [], folder } = readSession(sessionFileIn(root)) ?? {};
  // With `folder`, the paths are those of the learner's own folder.
  return new Map(files.flatMap((file) => (file.draft && folder === undefined ? [[file.path, file.draft.text]] : [])));
}

// The editor's open files and unsaved drafts, which the terminals' process stores at every keystroke.
import { readFileSync, statSync } from 'node:fs';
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

/** Reads the unsaved texts by their paths in the workspace's folder, and whether `kubectl edit` waits for the editor. */
export function draftReader(root: string): () => { texts: Map<string, string>; isEditWaiting: boolean } {
  const file = sessionFileIn(root);
  const storedAt = (): number | undefined => statSync(file, { throwIfNoEntry: false })?.mtimeMs;
  // A command that waited when the workspace was last open has ended with its terminal.
  const leftAt = storedAt();
  return () => {
    const { files = [], folder, isEditWaiting = false } = readSession(file) ?? {};
    // With `folder`, the paths are those of the learner's own folder.
    const own = folder === undefined ? files : [];
    const texts = new Map(own.flatMap((one) => (one.draft ? [[one.path, one.draft.text]] : [])));
    return { texts, isEditWaiting: isEditWaiting && storedAt() !== leftAt };
  };
}

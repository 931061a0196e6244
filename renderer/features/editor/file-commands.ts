import type { Command } from '../../state/commands.svelte.ts';
import { dialogs } from '../../state/dialogs.svelte.ts';
import { notices } from '../../state/notices.svelte.ts';
import type { Editor } from './editor.ts';
import { isAbsolute } from './paths.ts';

export const openFileCommand: Command = {
  id: 'editor.open',
  group: 'Editor',
  title: 'Open file…',
  shortcut: 'Mod+P',
  // In a terminal Ctrl+P belongs to the shell.
  enabled: () => !document.activeElement?.closest('.xterm'),
  run: () => dialogs.open({ name: 'open-file' }),
};

/** One palette entry for each file of the open workspace, including those that are not saved yet. */
export async function fileCommands(editor: Editor): Promise<Command[]> {
  const workspace = await editor.workspace();
  await workspace.refresh();
  const openPaths = workspace.files.map(({ ref }) => ref.path).filter((path) => !isAbsolute(path));
  return [...new Set([...openPaths, ...workspace.listing.paths])].map((path) => ({
    id: `file.${path}`,
    group: 'Files',
    title: path,
    run: () => notices.attempt(() => editor.open(path), 'The file could not be opened'),
  }));
}

import path from 'node:path';
import { app, dialog, type BrowserWindow } from 'electron';
import type { PathChoice } from '../../contracts/ipc/index.ts';

/** From version 43, Electron starts every dialog in Downloads unless it is given a folder. */
let lastFolder: string | undefined;

/** Shows the system's file dialog. Undefined: it was cancelled. */
export async function choosePath(window: BrowserWindow, choice: PathChoice): Promise<string | undefined> {
  const chosen = await showDialog(window, choice, lastFolder ?? firstFolder());
  if (chosen) lastFolder = path.dirname(chosen);
  return chosen;
}

function firstFolder(): string {
  try {
    return app.getPath('documents');
  } catch {
    // On Windows, it may be on a drive that is not connected.
    return app.getPath('home');
  }
}

async function showDialog(window: BrowserWindow, choice: PathChoice, folder: string): Promise<string | undefined> {
  const { mode, title, extension, suggestedName = '' } = choice;
  const filters = extension ? [{ name: `${extension.toUpperCase()} files`, extensions: [extension] }] : [];
  if (mode === 'save') {
    const { canceled, filePath } = await dialog.showSaveDialog(window, {
      title,
      filters,
      defaultPath: path.join(folder, suggestedName),
      properties: ['createDirectory', 'showOverwriteConfirmation'],
    });
    return canceled ? undefined : filePath;
  }
  const { filePaths } = await dialog.showOpenDialog(window, {
    title,
    filters,
    defaultPath: folder,
    properties: mode === 'folder' ? ['openDirectory', 'createDirectory'] : ['openFile'],
  });
  return filePaths[0];
}

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { app, dialog, type BrowserWindow } from 'electron';
import type { Notice } from '../../contracts/ipc/index.ts';
import { Updates, type Updater } from './updates.ts';

/** Undefined: this app was built without a feed, or is not installed. */
export function updatesOf(
  root: string,
  { window, notify }: { readonly window: () => BrowserWindow | undefined; readonly notify: (notice: Notice) => void },
): Updates | undefined {
  if (!app.isPackaged || !existsSync(path.join(process.resourcesPath, 'app-update.yml'))) return undefined;
  return new Updates({
    version: app.getVersion(),
    environment: process.env,
    isOutsideApplications: process.platform === 'darwin' && !app.isInApplicationsFolder(),
    notify,
    async updater() {
      const file = path.join(root, 'out/main/updates.cjs');
      return (createRequire(file)(file) as { autoUpdater: Updater }).autoUpdater;
    },
    async ask({ message, detail, yes, no }) {
      const options = { type: 'question' as const, message, detail, buttons: [yes, no], defaultId: 0, cancelId: 1 };
      const parent = window();
      const { response } = await (parent ? dialog.showMessageBox(parent, options) : dialog.showMessageBox(options));
      return response === 0;
    },
  });
}

import { existsSync } from 'node:fs';
import path from 'node:path';
import { app, BrowserWindow, dialog } from 'electron';
import { Application, type Development } from './application.ts';
import { logFailures } from './log/app-log.ts';
import { dataFolderProblem } from './start/data-folder.ts';
import { openArgument } from './start/open-argument.ts';
import { runSubcommand } from './start/subcommand.ts';
import { saveStart } from './start/switches.ts';
import { registerScheme } from './window/protocol.ts';

export function launch(development?: Development): void {
  const data = process.env['ORRERY_DATA'];
  if (data) app.setPath('userData', path.resolve(data));
  if (app.isPackaged) {
    const folders = { root: app.getAppPath(), resources: process.resourcesPath, data: app.getPath('userData') };
    const code = runSubcommand(process.argv.slice(1), folders);
    if (code !== undefined) process.exit(code);
  }
  registerScheme();
  saveStart(app.commandLine, process.platform, existsSync);
  // The window collects garbage when a workspace closes.
  app.commandLine.appendSwitch('js-flags', `${app.commandLine.getSwitchValue('js-flags')} --expose-gc`.trim());
  // As root (tests in containers) Chromium's sandbox cannot be made; everywhere else every renderer has one, whatever made it.
  if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox();

  const open = openArgument(process.argv);
  // Chromium reorders the arguments of a second instance, so the id travels beside them.
  if (!app.requestSingleInstanceLock({ open })) void endWithoutLock();
  else {
    logFailures();
    const application = new Application(app.getAppPath(), development);
    application.requestOpen(open);
    app.on('second-instance', (_event, _argv, _folder, second) => {
      application.focus();
      application.requestOpen((second as { open?: string } | null)?.open);
    });
    app.on('window-all-closed', () => app.quit());
    app.on('before-quit', (event) => {
      if (application.stopped || !application.quitGuard.allows(event, () => app.quit())) return;
      event.preventDefault();
      void application.stop().finally(() => app.quit());
    });
    void app.whenReady().then(() => {
      application.start();
      app.on('activate', () => BrowserWindow.getAllWindows().length === 0 && application.openWindow());
    });
  }
}

/** Either another Orrery has the lock and has been told to come forward, or the lock file could not be written. */
async function endWithoutLock(): Promise<void> {
  const problem = dataFolderProblem(app.getPath('userData'));
  if (!problem) return app.quit();
  console.error(problem);
  // On Linux, there are no dialogs before that.
  await app.whenReady();
  dialog.showErrorBox('Orrery cannot write to its data folder', problem);
  app.exit(1);
}

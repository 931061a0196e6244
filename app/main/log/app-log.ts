import { release } from 'node:os';
import path from 'node:path';
import { app, clipboard, shell, type MenuItemConstructorOptions } from 'electron';
import { logUnhandled } from '../../base/log/unhandled.ts';
import { openLogFile, type LogFile } from './log-file.ts';

const DIAGNOSTIC_LINES = 200;
/** How Electron before version 35 numbers `console.error`. */
const CONSOLE_ERROR = 3;

let opened: LogFile | undefined;

/** The one log of all processes. Only the main process writes it. */
export function appLog(): LogFile {
  return (opened ??= openLogFile(path.join(app.getPath('userData'), 'logs')));
}

/** Logs the failures of the main process and the window. Utility processes report on standard error. */
export function logFailures(): void {
  const log = appLog();
  log.info(`Starting ${versions()}`);
  logUnhandled(log);
  app.on('render-process-gone', (_event, _contents, { reason }) => log.error(`The window's process ended: ${reason}`));
  app.on('web-contents-created', (_event, contents) => {
    // Chromium reports a page's uncaught exceptions and rejections as console errors.
    // Older Electrons pass the details as arguments. Newer ones warn about a listener that declares those.
    contents.on('console-message', (event, ...[level, message]) => {
      const text = event.message ?? message;
      const isError = event.level === 'error' || level === CONSOLE_ERROR;
      if (isError) log.error(`Window: ${text}`);
    });
  });
}

export async function copyDiagnostics(): Promise<void> {
  await clipboard.writeText(`${versions()}\n\n${appLog().tail(DIAGNOSTIC_LINES)}\n`);
}

export const diagnosticsMenuItems: readonly MenuItemConstructorOptions[] = [
  { id: 'copy-diagnostics', label: 'Copy diagnostics', click: () => void copyDiagnostics() },
  { label: 'Show log file', click: () => shell.showItemInFolder(appLog().file) },
];

export const systemName = (): string => `${process.platform} ${release()} ${process.arch}`;

function versions(): string {
  return `Orrery ${app.getVersion()}, Electron ${process.versions['electron']}, ${systemName()}`;
}

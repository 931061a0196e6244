// On Windows, Chromium's sandboxed processes must read Electron's files. They cannot if the folder inherits an entry for
// some other AppContainer and none for all of them. build/resources/installer.nsh does the same for the installed app.
import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { capture } from '../run.mjs';

/** "All application packages" and "All restricted application packages", whose names are translated. */
const GRANTS = ['*S-1-15-2-1:(OI)(CI)(RX)', '*S-1-15-2-2:(OI)(CI)(RX)'];

/**
 * Adds the right to read and run the files in Electron's own folder, once. Most computers start without it, so a failure
 * is only a warning.
 * @param {string} executable Electron
 * @returns {Promise<string | undefined>} the warning
 */
export async function allowSandboxToRead(executable, runProgram = capture) {
  const folder = path.dirname(executable);
  const marker = path.join(folder, 'sandbox-may-read');
  if (existsSync(marker)) return undefined;
  const icacls = path.win32.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32/icacls.exe');
  const { code, output } = await runProgram(icacls, [folder, '/grant', ...GRANTS]);
  if (code === 0) return void writeFileSync(marker, '');
  return `The window's sandbox could not be allowed to read ${folder}: ${output.trim()}\nIf no window opens, see docs/troubleshooting.md.`;
}

/** Call it before Electron starts. On other systems it does nothing. @param {string} executable Electron */
export async function prepareWindowsSandbox(executable, platform = process.platform, runProgram = capture) {
  const warning = platform === 'win32' && (await allowSandboxToRead(executable, runProgram));
  if (warning) console.error(warning);
}

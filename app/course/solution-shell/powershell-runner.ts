import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { shownLine } from '../run/solution.ts';
import { launchShell } from '../../terminal/environment.ts';
import { POWERSHELL_QUOTES } from '../../terminal/integration/powershell-quotes.ts';
import { shellFiles, writeShellFiles } from '../../terminal/shell-files.ts';
import type { Shell } from '../../terminal/shell.ts';
import { COMMAND_LIMIT_MS, type ScriptShellOptions } from './script-shell.ts';

const SCRIPT = `${POWERSHELL_QUOTES}
# Solutions edit the files that they save, as UTF-8. Windows PowerShell would write UTF-16.
$PSDefaultParameterValues['Out-File:Encoding'] = 'utf8'
# playLine sends a node's command as: printf FORMAT TEXT | lab shell NODE
function printf($Format, $Text) { $Text }
try { Invoke-Expression (Protect-OrreryQuotes $env:ORRERY_LINE) } catch { exit 1 }
exit $LASTEXITCODE
`;

/** Runs one solution command where there is no bash, without the user's profile. */
export async function runInPowerShell(
  shell: Shell,
  line: string,
  options: ScriptShellOptions,
): Promise<{ code: number; output: string }> {
  const { kubeconfig, socket, cwd } = options;
  const { platform } = process;
  const data = mkdtempSync(path.join(tmpdir(), 'orrery-shell-'));
  const folders = { ...options.folders, data };
  try {
    writeShellFiles(data, shellFiles(folders, platform, []));
    const access = { name: undefined, kubeconfig, socket };
    const launch = launchShell({
      shell,
      folders,
      platform,
      environment: process.env,
      access,
      cwd,
      history: '',
      nonce: '',
    });
    const command = shownLine(line);
    const env = {
      ...launch.environment,
      KUBECONFIG: kubeconfig,
      GIT_CEILING_DIRECTORIES: path.dirname(cwd),
      ORRERY_SCRIPT: SCRIPT,
      // The two shells escape a single quote differently.
      ORRERY_LINE: command.replaceAll(String.raw`'\''`, "''"),
    };
    const args = ['-NoProfile', '-NonInteractive', '-Command', 'Invoke-Expression $env:ORRERY_SCRIPT'];
    // A file, because a process that the line leaves running would keep a pipe open.
    const outputFile = path.join(data, 'output');
    const descriptor = openSync(outputFile, 'w');
    const child = spawn(shell.file, args, {
      cwd,
      env,
      stdio: ['ignore', descriptor, descriptor],
      windowsHide: true,
      timeout: COMMAND_LIMIT_MS,
    });
    closeSync(descriptor);
    const [code] = (await once(child, 'exit')) as [number | null];
    if (code === null) throw new Error(`${command} did not finish`);
    const isMeantToFail = command !== line;
    const output = stripVTControlCharacters(readFileSync(outputFile, 'utf8')).trim();
    return { code: isMeantToFail ? Number(code === 0) : code, output };
  } finally {
    rmSync(data, { recursive: true, force: true, maxRetries: 3 });
  }
}

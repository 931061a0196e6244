import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { missingProgram } from '../base/real-programs/protocol.ts';
import { shellQuote } from '../shared/shell-quote.ts';
import { toolPath, type TerminalFolders } from './environment.ts';
import { bashStartup, nestedBashStartup } from './integration/bash.ts';
import { FISH_STARTUP, NESTED_FISH_STARTUP } from './integration/fish.ts';
import { FISH_DATA_FOLDER } from './integration/guarded.ts';
import { POWERSHELL_CONSTRAINED_STARTUP } from './integration/powershell-constrained.ts';
import { POWERSHELL_STARTUP } from './integration/powershell.ts';
import { ZSH_STARTUP } from './integration/zsh.ts';
import { nestedShellFiles, type NestingPrograms } from './nested-shells.ts';
import { script } from './sh-script.ts';
import type { Shell } from './shell.ts';
import { toolWrapper } from './tool-wrapper.ts';

/** Prepares a script for starting Orrery's runtime. It sets NODE_OPTIONS aside as `withNodeOptionsAside` does. */
const AS_RUNTIME = 'export ELECTRON_RUN_AS_NODE=1 ORRERY_NODE_OPTIONS="${NODE_OPTIONS-}"; unset NODE_OPTIONS';
const BATCH_AS_RUNTIME = [
  '@setlocal',
  '@set ELECTRON_RUN_AS_NODE=1',
  '@set "ORRERY_NODE_OPTIONS=%NODE_OPTIONS%"',
  '@set NODE_OPTIONS=',
].join('\r\n');

const NODE_TESTS = { ssh: '__names-node', scp: '__scp-names-node' };
type SshTool = keyof typeof NODE_TESTS;

/** Reaches the cluster's nodes. Any other host goes to the next program of that name on PATH. */
const sshWrapper = (
  tool: SshTool,
  lab: string,
): string => `if (${AS_RUNTIME}; exec ${lab} ${NODE_TESTS[tool]} "$@" </dev/null); then
  ${AS_RUNTIME}
  exec ${lab} __${tool} "$@"
fi
set -f
IFS=:
for folder in $PATH; do
  # Skips this wrapper, and that of any other Orrery.
  [ -e "$folder/../startup-kubeconfig" ] && continue
  [ -f "$folder/${tool}" ] && [ -x "$folder/${tool}" ] && exec "$folder/${tool}" "$@"
done
echo '${tool}: that is not a node of this cluster, and no other ${tool} is installed' >&2
exit 127`;

const sshBatchFile = (tool: SshTool): string =>
  [
    BATCH_AS_RUNTIME,
    `@"%ORRERY_RUNTIME%" "%ORRERY_LAB_COMMAND%" ${NODE_TESTS[tool]} %* <nul`,
    '@if errorlevel 1 goto other',
    `@"%ORRERY_RUNTIME%" "%ORRERY_LAB_COMMAND%" __${tool} %*`,
    '@exit /b %errorlevel%',
    ':other',
    '@endlocal',
    `@${tool}.exe %*`,
    '',
  ].join('\r\n');

/** With one stream redirected, Electron attaches to no console and the other is lost. `cat` carries it there. */
const labInGitBash = (lab: string): string => `${AS_RUNTIME}
set -o pipefail
if [ -t 2 ] && [ ! -t 1 ]; then
  { ${lab} "$@" 2>&1 >&3 | cat >&2; } 3>&1
elif [ -t 1 ] && [ ! -t 2 ]; then
  ${lab} "$@" | cat
else
  exec ${lab} "$@"
fi`;

/** Start-up scripts and commands, by their path below `shell/` in the app's data. */
export function shellFiles(
  folders: TerminalFolders,
  platform: string,
  shells: readonly Shell[],
  others: Omit<NestingPrograms, 'shells'> = { multiplexers: [], bashFiles: [] },
): Record<string, string> {
  const program = (file: string): string => shellQuote(platform === 'win32' ? file.replaceAll('\\', '/') : file);
  const wrapper = (tool: 'kubectl' | 'helm'): string => toolWrapper(tool, program(toolPath(folders, tool, platform)));
  const files: Record<string, string> = {
    bashrc: bashStartup(platform),
    'nested.bash': nestedBashStartup(platform),
    shrc: `unset ORRERY_STARTING\nKUBECONFIG=$ORRERY_KEEP_KUBECONFIG\nPS1='\${ORRERY_CLUSTER:+$ORRERY_CLUSTER }$ '\n`,
    'startup-kubeconfig': '',
    'config.fish': FISH_STARTUP,
    [`${FISH_DATA_FOLDER}/fish/vendor_conf.d/orrery.fish`]: NESTED_FISH_STARTUP,
    'profile.ps1': POWERSHELL_STARTUP,
    'constrained.ps1': POWERSHELL_CONSTRAINED_STARTUP,
    'bin/kubectl': wrapper('kubectl'),
    'bin/k': wrapper('kubectl'),
    'bin/helm': wrapper('helm'),
    'bin/ssh': script(sshWrapper('ssh', `${program(folders.runtime)} ${program(folders.labCommand)}`)),
    'bin/scp': script(sshWrapper('scp', `${program(folders.runtime)} ${program(folders.labCommand)}`)),
    'bin/lab': script(`${AS_RUNTIME}\nexec ${program(folders.runtime)} ${program(folders.labCommand)} "$@"`),
  };
  for (const [name, text] of Object.entries(ZSH_STARTUP)) files[`zsh/${name}`] = text;
  if (platform === 'win32') {
    // Paths come from variables: cmd.exe reads a batch file in the OEM code page, which garbles accents.
    files['cmd/lab.cmd'] = `${BATCH_AS_RUNTIME}\r\n@"%ORRERY_RUNTIME%" "%ORRERY_LAB_COMMAND%" %*\r\n`;
    files['cmd/diff.cmd'] = files['cmd/lab.cmd'].replace('%*', '__diff %*');
    files['cmd/ssh.cmd'] = sshBatchFile('ssh');
    files['cmd/scp.cmd'] = sshBatchFile('scp');
    files['bin/lab'] = script(labInGitBash(`${program(folders.runtime)} ${program(folders.labCommand)}`));
    // This folder follows the tools on PATH.
    files['missing/helm.cmd'] = `@echo ${missingProgram('helm')} 1>&2\r\n@exit /b 1\r\n`;
    files['cmd/k.cmd'] = '@kubectl.exe %*\r\n';
    return files;
  }
  return { ...files, ...nestedShellFiles(folders, platform, { shells, ...others }) };
}

export function writeShellFiles(data: string, files: Readonly<Record<string, string>>): void {
  // Version 0.1 left links to the tools here, and writing through one would overwrite the tool.
  rmSync(path.join(data, 'shell/bin'), { recursive: true, force: true });
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(data, 'shell', name);
    mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 });
    writeFileSync(file, text, { mode: name.startsWith('bin/') ? 0o700 : 0o600 });
  }
}

import { accessSync, constants } from 'node:fs';
import path from 'node:path';
import type { ShellName } from '../contracts/ipc/index.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

export interface Shell {
  readonly file: string;
  readonly name: ShellName;
  /** Set when it is not the one the learner asked for. */
  readonly remark?: string;
}

export interface ShellSearch {
  readonly environment: Environment;
  readonly platform: string;
  readonly isExecutable?: (file: string) => boolean;
}

const UNIX_SHELLS = ['bash', 'zsh', 'fish', 'pwsh', 'sh'] as const;
const UNIX_FOLDERS = ['/bin', '/usr/bin', '/usr/local/bin', '/opt/homebrew/bin'];

/** The supported shells on this machine, the preferred one first. */
export function installedShells({ environment, platform, isExecutable = canExecute }: ShellSearch): Shell[] {
  const candidates = platform === 'win32' ? windowsCandidates(environment) : unixCandidates(environment);
  const found = new Map<ShellName, Shell>();
  for (const shell of candidates) {
    if (!found.has(shell.name) && isExecutable(shell.file)) found.set(shell.name, shell);
  }
  return [...found.values()];
}

/** The chosen shell, or else the preferred one with a remark. @throws when there is none at all */
export function findShell(search: ShellSearch, chosen?: ShellName): Shell {
  const shells = installedShells(search);
  const shell = shells.find(({ name }) => name === chosen) ?? shells[0];
  if (!shell) throw new Error('No shell was found. Install bash, zsh, fish or PowerShell.');
  if (shell.name === chosen) return shell;
  if (chosen) return { ...shell, remark: `${chosen} is not installed, so this is ${shell.name}.` };
  const own = ownShell(search.environment);
  if (search.platform === 'win32' || !own || own === shell.file) return shell;
  const reason = (search.isExecutable ?? canExecute)(own) ? 'is not supported' : 'could not be started';
  return { ...shell, remark: `Your shell ${own} ${reason}, so this is ${shell.name}.` };
}

/** Where programs are looked for. Started from its own terminal, Orrery must not find its own wrappers. */
export function unixFolders(environment: Environment): string[] {
  const onPath = (environment['PATH'] ?? '').split(':').filter((folder) => folder.startsWith('/'));
  return [...onPath, ...UNIX_FOLDERS].filter((folder) => folder !== environment['ORRERY_BIN']);
}

/** In Orrery's terminal, SHELL may name a wrapper. */
function ownShell({ SHELL = '', ORRERY_BIN, ORRERY_REPORTS }: Environment): string {
  return [ORRERY_BIN, ORRERY_REPORTS].includes(path.posix.dirname(SHELL)) ? '' : SHELL;
}

function unixCandidates(environment: Environment): Shell[] {
  const own = ownShell(environment);
  const ownName = UNIX_SHELLS.find((name) => name === path.posix.basename(own));
  const folders = unixFolders(environment);
  return [
    ...(ownName ? [{ name: ownName, file: own }] : []),
    ...UNIX_SHELLS.flatMap((name) => folders.map((folder) => ({ name, file: path.posix.join(folder, name) }))),
  ];
}

function windowsCandidates(environment: Environment): Shell[] {
  const { join } = path.win32;
  const variable = (name: string) => Object.entries(environment).find(([key]) => key.toUpperCase() === name)?.[1];
  const onPath = (variable('PATH') ?? '').split(';').filter(Boolean);
  const local = variable('LOCALAPPDATA');
  const programs = [variable('PROGRAMFILES'), variable('PROGRAMFILES(X86)'), local && join(local, 'Programs')].filter(
    (folder) => folder !== undefined,
  );
  // Never the bash.exe on PATH: that one starts WSL, which has neither our tools nor our paths.
  const gitFolders = [
    ...programs.map((folder) => join(folder, 'Git')),
    ...onPath.filter((folder) => /\\cmd\\?$/i.test(folder)).map((folder) => join(folder, '..')),
  ];
  const pwshFolders = [...programs.map((folder) => join(folder, 'PowerShell/7')), ...onPath];
  const windows = variable('SYSTEMROOT') ?? 'C:\\Windows';
  const shells: Shell[] = [
    ...gitFolders.map((folder): Shell => ({ name: 'bash', file: join(folder, 'bin/bash.exe') })),
    ...pwshFolders.map((folder): Shell => ({ name: 'pwsh', file: join(folder, 'pwsh.exe') })),
    { name: 'powershell', file: join(windows, 'System32/WindowsPowerShell/v1.0/powershell.exe') },
  ];
  // ConPTY cannot always start the Microsoft Store's PowerShell.
  const isFromStore = ({ file }: Shell): boolean => /\\WindowsApps\\/i.test(file);
  return [...shells.filter((shell) => !isFromStore(shell)), ...shells.filter(isFromStore)];
}

export function canExecute(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

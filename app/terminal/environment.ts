import path from 'node:path';
import { withUsersNodeOptions } from '../base/programs/node-options.ts';
import type { Access } from '../cluster/access.ts';
import type { ShellName } from '../contracts/ipc/index.ts';
import { BASH_HOOK, DEFAULT_DATA_FOLDERS, FISH_DATA_FOLDER, GUARDED_VARIABLES } from './integration/guarded.ts';
import { outsideAppImage } from './outside.ts';
import type { Environment, Shell } from './shell.ts';

export interface TerminalFolders {
  /** The app's private data. */
  readonly data: string;
  /** kubectl and helm. */
  readonly tools: string;
  /** The bundled `lab` command and what runs it. */
  readonly labCommand: string;
  readonly runtime: string;
}

/** How a shell is started: file, arguments, environment. */
export interface Launch {
  readonly file: string;
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
}

export interface LaunchOptions {
  readonly shell: Shell;
  readonly folders: TerminalFolders;
  readonly platform: string;
  readonly environment: Environment;
  readonly access: Access;
  readonly cwd: string;
  /** The history file, without the extension that each shell adds. */
  readonly history: string;
  /** Ends each OSC 633 mark, so that a container's output cannot pass for one. */
  readonly nonce: string;
  /** Where `lab edit` reaches the window's editor. */
  readonly editorSocket?: string;
  /** Where tmux and screen keep their sockets. */
  readonly multiplexerFolder?: string | undefined;
  /** Where each guarded shell reports its prompt. */
  readonly reportsFolder?: string | undefined;
  readonly skipStartupFiles?: boolean;
}

/** Never handed to the learner's shell: they would reach other clusters or the user's own tmux, or belong to Electron. */
const DROPPED = new RegExp(
  `^((${GUARDED_VARIABLES.join('|')}|TMUX|TMUX_PANE|STY)$|BASH_FUNC_(kubectl|k|helm|lab)\\W|ELECTRON_|ORRERY_|CHROME_|npm_)`,
  'i',
);

const pathsOf = (platform: string): typeof path.posix => (platform === 'win32' ? path.win32 : path.posix);

export function toolPath({ tools }: TerminalFolders, tool: string, platform: string): string {
  return pathsOf(platform).join(tools, platform === 'win32' ? `${tool}.exe` : tool);
}

export function shellArguments(
  name: ShellName,
  { data }: TerminalFolders,
  platform: string,
  skipStartupFiles = false,
): string[] {
  switch (name) {
    case 'bash':
      return ['--rcfile', pathsOf(platform).join(data, 'shell/bashrc'), '-i'];
    case 'zsh':
      return ['-l', '-i'];
    case 'sh':
      return ['-i'];
    case 'fish':
      return [
        ...(skipStartupFiles ? ['--no-config'] : []),
        ...(platform === 'darwin' ? ['-l'] : []),
        '-i',
        '-C',
        'source $ORRERY_SHELL_FILES/config.fish',
      ];
    case 'pwsh':
    case 'powershell':
      // Passed as a command, because Windows runs no script files by default.
      return [
        ...(skipStartupFiles ? ['-NoProfile'] : []),
        '-NoLogo',
        '-NoExit',
        '-Command',
        [
          "if ($ExecutionContext.SessionState.LanguageMode -eq 'FullLanguage')",
          "{ . ([scriptblock]::Create([IO.File]::ReadAllText($env:ORRERY_SHELL_FILES + '/profile.ps1'))) }",
          "else { Invoke-Expression (Get-Content -Raw -LiteralPath ($env:ORRERY_SHELL_FILES + '/constrained.ps1')) }",
        ].join(' '),
      ];
  }
}

/** The learner's shell, with the bundled tools first on PATH and the lab's kubeconfig. */
export function launchShell(options: LaunchOptions): Launch {
  const { shell, folders, platform, skipStartupFiles } = options;
  const args = shellArguments(shell.name, folders, platform, skipStartupFiles);
  // Start-up files see a scratch kubeconfig: one that fetches credentials would add its cluster to the lab's.
  const KUBECONFIG = pathsOf(platform).join(folders.data, 'shell/startup-kubeconfig');
  return { file: shell.file, args, environment: { ...environmentFor(options), KUBECONFIG, ORRERY_STARTING: '1' } };
}

/**
 * A shell on a node or in a container, started by a command that the learner could type too.
 * @param place `node/NAME` or `pod/NAMESPACE/NAME/CONTAINER`
 */
export function launchAt(place: string, options: LaunchOptions): Launch {
  const { folders, platform } = options;
  const [kind, first = '', name = '', container = ''] = place.split('/');
  const environment = environmentFor(options);
  if (kind === 'pod') {
    const args = ['exec', '-it', '-n', first, name, '-c', container, '--', 'sh'];
    return { file: toolPath(folders, 'kubectl', platform), args, environment };
  }
  if (platform !== 'win32') return { file: `${environment['ORRERY_BIN']}/lab`, args: ['shell', first], environment };
  // Electron is a windowed program: it gets a console only from a parent that has one.
  return {
    file: environment['COMSPEC'] ?? 'cmd.exe',
    args: ['/d', '/c', 'lab.cmd', 'shell', first],
    environment: { ...environment, NoDefaultCurrentDirectoryInExePath: '1' },
  };
}

function environmentFor(options: LaunchOptions): Record<string, string> {
  const { shell, folders, platform, access, editorSocket } = options;
  const { join, delimiter } = pathsOf(platform);
  const isWindows = platform === 'win32';
  // Windows ignores the case of names; a second spelling (Path beside PATH) would hide ours.
  const entries = Object.entries(withUsersNodeOptions(outsideAppImage(options.environment))).map(
    ([name, value]) => [isWindows ? name.toUpperCase() : name, value] as const,
  );
  const inherited = Object.fromEntries(entries);
  const shellFiles = join(folders.data, 'shell');
  const bin = join(shellFiles, 'bin');
  const ourPath = isWindows
    ? [join(shellFiles, 'cmd'), folders.tools, join(shellFiles, 'missing')].join(delimiter)
    : bin;
  const guarded = {
    KUBECONFIG: access.kubeconfig,
    KUBECACHEDIR: join(folders.data, 'kube-cache'),
    // A kuberc file can add flags to every command.
    KUBERC: 'off',
    // Without a .git in the workspace, Git would use a repository around the data folder.
    GIT_CEILING_DIRECTORIES: [join(folders.data, 'workspaces'), inherited['GIT_CEILING_DIRECTORIES']]
      .filter(Boolean)
      .join(delimiter),
    KUBE_EDITOR: editorSocket ? 'lab edit --wait' : inherited['KUBE_EDITOR'],
    // The advice and the course know only English messages. gettext reads LANGUAGE before LC_ALL, which can stay.
    LANGUAGE: 'en',
    LC_MESSAGES: 'C',
    TMUX_TMPDIR: options.multiplexerFolder,
    SCREENDIR: options.multiplexerFolder,
  };
  const all: Environment = {
    ...Object.fromEntries(entries.filter(([name]) => !DROPPED.test(name))),
    ...guarded,
    ...Object.fromEntries(Object.entries(guarded).map(([name, value]) => [`ORRERY_KEEP_${name}`, value])),
    ...utf8Locale(inherited, platform),
    PATH: [ourPath, inherited['PATH']].filter(Boolean).join(delimiter),
    ORRERY_BIN: bin,
    ORRERY_PATH: ourPath,
    ORRERY_TOOLS: folders.tools,
    ORRERY_SHELL_FILES: shellFiles,
    ORRERY_SOCKET: access.socket,
    ORRERY_CLUSTER: access.name,
    ORRERY_LAB_KUBECONFIG: access.kubeconfig,
    ORRERY_EDITOR_SOCKET: editorSocket,
    ORRERY_STARTUP_EDITOR: inherited['EDITOR'],
    ORRERY_STARTUP_KUBE_EDITOR: inherited['KUBE_EDITOR'],
    ORRERY_START_FOLDER: options.cwd,
    ORRERY_HISTORY: options.history,
    ORRERY_NONCE: options.nonce,
    ORRERY_SKIP_STARTUP: options.skipStartupFiles ? '1' : undefined,
    ORRERY_USER_ZDOTDIR: inherited['ORRERY_USER_ZDOTDIR'] ?? inherited['ZDOTDIR'] ?? '',
    ORRERY_ZDOTDIR: join(shellFiles, 'zsh'),
    ORRERY_REPORTS: options.reportsFolder,
    ZDOTDIR: join(shellFiles, 'zsh'),
    PROMPT_COMMAND: BASH_HOOK,
    // bash expands the value.
    BASH_ENV: inherited['BASH_ENV'] ?? '$ORRERY_SHELL_FILES/script.bash',
    XDG_DATA_DIRS: `${shellFiles}/${FISH_DATA_FOLDER}:${inherited['XDG_DATA_DIRS'] || DEFAULT_DATA_FOLDERS}`,
    TERM: 'xterm-256color',
    COLORTERM: 'truecolor',
    TERM_PROGRAM: 'Orrery',
    BASH_SILENCE_DEPRECATION_WARNING: '1',
    POWERSHELL_UPDATECHECK: 'Off',
    ...(shell.name === 'sh' && { ENV: join(shellFiles, 'shrc') }),
    ...(shell.name === 'powershell' && { PSMODULEPATH: withoutPowerShell7(inherited['PSMODULEPATH']) }),
    ...(isWindows && {
      ORRERY_RUNTIME: folders.runtime,
      ORRERY_LAB_COMMAND: folders.labCommand,
      // Git Bash would turn `kubectl get --raw /readyz` into a Windows path.
      MSYS_NO_PATHCONV: '1',
      MSYS2_ARG_CONV_EXCL: '*',
      CHERE_INVOKING: '1',
    }),
  };
  return Object.fromEntries(Object.entries(all).filter((entry): entry is [string, string] => entry[1] !== undefined));
}

/** PowerShell 7 puts its own folders first, and Windows PowerShell cannot run the modules in them. */
function withoutPowerShell7(modulePath = ''): string | undefined {
  const isOfVersion7 = (folder: string): boolean =>
    /\\(PowerShell(\\\d[^\\]*)?|Microsoft\.PowerShell(Preview)?_[^\\]*)\\Modules\\?$/i.test(folder);
  const folders = modulePath.split(';').filter((folder) => !isOfVersion7(folder));
  return folders.join(';') || undefined;
}

/** The terminal always speaks UTF-8. Older macOS has no C.UTF-8. */
function utf8Locale(inherited: Environment, platform: string): Environment {
  const ifUtf8 = (name: string) => (/utf-?8/i.test(inherited[name] ?? '') ? inherited[name] : undefined);
  return {
    LANG: ifUtf8('LC_ALL') ?? ifUtf8('LANG') ?? (platform === 'darwin' ? 'en_US.UTF-8' : 'C.UTF-8'),
    LC_ALL: ifUtf8('LC_ALL'),
    LC_CTYPE: ifUtf8('LC_CTYPE'),
  };
}

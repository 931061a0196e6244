// An app that the desktop starts lacks what .bashrc or .zshrc exports, and a credential command often depends on that.
import { spawn } from 'node:child_process';
import path from 'node:path';

export type Environment = Readonly<Record<string, string | undefined>>;

/** Start-up files may print anything before the variables. */
const MARK = '__ORRERY_VARIABLES__';
const PRINT_VARIABLES = `echo ${MARK}; /usr/bin/env -0; echo ${MARK}`;
/**
 * A start-up file may start another shell, as with `exec fish`, which never sees `-c` and reads this instead.
 * Without a terminal, zsh skips .zshrc, so it is asked once more as an interactive shell.
 */
const INPUT_FOR_NEXT_SHELL = `test -n "$ZSH_VERSION" && zsh -i -c '${PRINT_VARIABLES}' </dev/null; ${PRINT_VARIABLES}\n`;
/** Node.js would pass that input through a socket, which fish 3.6 refuses to read. */
const START_WITH_INPUT = `exec "$@" <<'END'\n${INPUT_FOR_NEXT_SHELL}END`;
/** Version managers such as nvm take seconds on a slow disk. */
const SHELL_LIMIT_MS = 10_000;

/**
 * The variables that kubectl would have in the user's terminal.
 * If the shell does not tell them, it calls `onSilence` and returns those inherited.
 */
export async function withShellVariables(
  inherited: Environment,
  platform: string,
  signal: AbortSignal,
  onSilence?: () => void,
): Promise<Environment> {
  const shell = inherited['SHELL'];
  // Windows gives every program the user's variables.
  if (platform === 'win32' || !shell) return inherited;
  const exported = await askShell(shell, inherited, AbortSignal.any([signal, AbortSignal.timeout(SHELL_LIMIT_MS)]));
  if (Object.keys(exported).length === 0) onSilence?.();
  // What the user set in the terminal that started Orrery is newer than their start-up files.
  const isFromTerminal = inherited['TERM'] !== undefined;
  const [preferred, other] = isFromTerminal ? [inherited, exported] : [exported, inherited];
  const PATH = [preferred['PATH'], other['PATH']].filter(Boolean).join(path.posix.delimiter);
  return { ...other, ...preferred, PATH };
}

/** shell-env is no help here: it starts bash as a login shell, which skips .bashrc, and cannot end one that hangs. */
function askShell(shell: string, env: Environment, signal: AbortSignal): Promise<Environment> {
  const flags = path.basename(shell) === 'zsh' ? ['-l', '-i'] : ['-i'];
  // Without a session of its own, an interactive shell would take over the terminal that started Orrery.
  const child = spawn('/bin/sh', ['-c', START_WITH_INPUT, 'sh', shell, ...flags, '-c', PRINT_VARIABLES], {
    env,
    stdio: ['ignore', 'pipe', 'ignore'],
    detached: true,
    signal,
    // An interactive shell ignores SIGTERM.
    killSignal: 'SIGKILL',
  });
  return new Promise<Environment>((resolve) => {
    let printed = '';
    // A program that a start-up file leaves running keeps the pipe open, so its end is not waited for.
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      printed += text;
      const [, variables = '', rest] = printed.split(`${MARK}\n`);
      if (rest !== undefined) resolve(parseVariables(variables));
    });
    child.on('error', () => resolve({})).on('close', () => resolve({}));
    signal.addEventListener('abort', () => resolve({}));
  }).finally(() => child.stdout.destroy());
}

function parseVariables(text: string): Environment {
  const entries = text.split('\0').filter((entry) => entry.indexOf('=') > 0);
  return Object.fromEntries(
    entries.map((entry) => [entry.slice(0, entry.indexOf('=')), entry.slice(entry.indexOf('=') + 1)]),
  );
}

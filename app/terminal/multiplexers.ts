// A server of tmux or screen keeps the variables of the shell that started it, and hands them to every later terminal.
// So those that start in Orrery's terminals have a folder of their own for their sockets, and end with the workspace.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Disposable } from '../base/lifecycle/index.ts';
import { canExecute, unixFolders, type ShellSearch } from './shell.ts';

export interface Multiplexer {
  readonly name: string;
  readonly file: string;
  /** Names the folder of its sockets. */
  readonly variable: string;
  /** The arguments that end the server at this path below the folder. Undefined if it is not one of its sockets. */
  readonly quitArguments: (entry: string, folder: string) => string[] | undefined;
}

const KNOWN: readonly Omit<Multiplexer, 'file'>[] = [
  {
    name: 'tmux',
    variable: 'TMUX_TMPDIR',
    quitArguments: (entry, folder) =>
      /^tmux-\d+\//.test(entry) ? ['-S', path.join(folder, entry), 'kill-server'] : undefined,
  },
  {
    name: 'screen',
    variable: 'SCREENDIR',
    quitArguments: (entry) => (/^\d+\./.test(entry) ? ['-S', entry, '-X', 'quit'] : undefined),
  },
];
const QUIT_LIMIT_MS = 500;

export function installedMultiplexers({ environment, platform }: ShellSearch): Multiplexer[] {
  const folders = platform === 'win32' ? [] : unixFolders(environment);
  return KNOWN.flatMap((known) => {
    const file = folders.map((folder) => path.join(folder, known.name)).find(canExecute);
    return file ? [{ ...known, file }] : [];
  });
}

/** The folder of one workspace's shells. It is not in the data folder, because a socket's path must be short. */
export class MultiplexerFolder implements Disposable {
  readonly path = mkdtempSync(path.join(tmpdir(), 'orrery-mux-'));
  readonly #search: ShellSearch;

  constructor(search: ShellSearch) {
    this.#search = search;
  }

  /** Ends the servers that were started in it. */
  dispose(): void {
    const entries = existsSync(this.path) ? readdirSync(this.path, { recursive: true, encoding: 'utf8' }) : [];
    for (const entry of entries)
      for (const { file, variable, quitArguments } of installedMultiplexers(this.#search)) {
        const args = quitArguments(entry, this.path);
        const env = { ...this.#search.environment, [variable]: this.path };
        if (args) spawnSync(file, args, { env, stdio: 'ignore', timeout: QUIT_LIMIT_MS });
      }
    rmSync(this.path, { recursive: true, force: true });
  }
}

// A server of tmux or screen keeps the variables of the shell that started it, and hands them to every later terminal.
// So those that start in Orrery's terminals have a folder of their own for their sockets, and end with the workspace.
import { execFile, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import type { Disposable } from '../base/lifecycle/index.ts';
import { canExecute, unixFolders, type ShellSearch } from './shell.ts';

export interface Multiplexer {
  readonly name: 'tmux' | 'screen';
  readonly file: string;
  /** Names the folder of its sockets. */
  readonly variable: string;
  /** Matches the path of one of its sockets, below that folder. */
  readonly socketPattern: RegExp;
  readonly quitArguments: (socket: string) => string[];
  /** @throws if the server has ended */
  readonly serverPid: (socket: string, file: string) => Promise<number>;
}

export interface RunningServer {
  readonly name: Multiplexer['name'];
  readonly pid: number;
}

const KNOWN: readonly Omit<Multiplexer, 'file'>[] = [
  {
    name: 'tmux',
    variable: 'TMUX_TMPDIR',
    socketPattern: /^tmux-\d+\//,
    quitArguments: (socket) => ['-S', socket, 'kill-server'],
    async serverPid(socket, file) {
      const { stdout } = await promisify(execFile)(file, ['-S', socket, 'display-message', '-p', '#{pid}']);
      return Number(stdout);
    },
  },
  {
    name: 'screen',
    variable: 'SCREENDIR',
    socketPattern: /^\d+\./,
    quitArguments: (socket) => ['-S', path.basename(socket), '-X', 'quit'],
    serverPid: (socket) => Promise.resolve(parseInt(path.basename(socket))),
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
  /** Where the guarded shells report their prompts, and the wrappers their commands. */
  readonly reports = path.join(this.path, 'reports');
  readonly #search: ShellSearch;

  constructor(search: ShellSearch) {
    this.#search = search;
    mkdirSync(this.reports);
  }

  /** tmux leaves the socket of an ended one behind. */
  async runningServers(): Promise<RunningServer[]> {
    const asked = this.#servers().map(async ({ name, socket, file, serverPid }) => ({
      name,
      pid: await serverPid(socket, file),
    }));
    return (await Promise.allSettled(asked)).flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []));
  }

  /** Ends the servers that were started in it. */
  dispose(): void {
    for (const { socket, file, variable, quitArguments } of this.#servers()) {
      const env = { ...this.#search.environment, [variable]: this.path };
      spawnSync(file, quitArguments(socket), { env, stdio: 'ignore', timeout: QUIT_LIMIT_MS });
    }
    // A shell that is just ending may still write its report.
    rmSync(this.path, { recursive: true, force: true, maxRetries: 3 });
  }

  #servers(): (Multiplexer & { readonly socket: string })[] {
    const entries = existsSync(this.path) ? readdirSync(this.path, { recursive: true, encoding: 'utf8' }) : [];
    return installedMultiplexers(this.#search).flatMap((multiplexer) =>
      entries
        .filter((entry) => multiplexer.socketPattern.test(entry))
        .map((entry) => ({ ...multiplexer, socket: path.join(this.path, entry) })),
    );
  }
}

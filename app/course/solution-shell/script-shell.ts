import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { IPty, spawn as spawnPty } from '@lydell/node-pty';
import { OrreryError } from '../../base/errors/index.ts';
import { guardPipes } from '../../terminal/conpty-pipes.ts';
import { findShell } from '../../terminal/shell.ts';
import { shellQuote } from '../../shared/shell-quote.ts';

export interface ShellTools {
  /** The folder with kubectl and helm. */
  readonly tools: string;
  /** The bundled `lab` command, and the program that runs it. */
  readonly labCommand: string;
  readonly runtime: string;
}

export interface ScriptShellOptions {
  readonly folders: ShellTools;
  readonly kubeconfig: string;
  readonly socket: string;
  readonly cwd: string;
  /** kubectl's discovery cache, if it should outlive the shell. */
  readonly cache?: string;
  /** Keeps enough of an output to count in it, and not only its end. */
  readonly keepsLongOutput?: boolean;
}

export const COMMAND_LIMIT_MS = 240_000;
export const KEPT_OUTPUT = 2_000;
const LONG_OUTPUT = 200_000;
/** Enter runs the command in the file. No prompt or line editor is involved, so any version of bash will do. */
const LOOP = 'while read -r _; do . "$HOME/command"; printf "\\n[orrery exit %s]\\n" $?; done';

/** Bash and its environment, with none of the user's variables. Writes the scripts that it needs into `home`. */
export function bashFor(
  { folders, kubeconfig, socket, cache, cwd }: ScriptShellOptions,
  home: string,
): { file: string; env: Record<string, string> } {
  const bash = findShell({ environment: { ...process.env, SHELL: '/bin/bash' }, platform: process.platform });
  if (bash.name !== 'bash')
    throw new OrreryError('no-bash', 'Running solutions needs bash (on Windows: Git for Windows).');
  const lab = `ELECTRON_RUN_AS_NODE=1 exec ${shellQuote(folders.runtime)} ${shellQuote(folders.labCommand)}`;
  const scripts = {
    k: 'exec kubectl "$@"',
    lab: `${lab} "$@"`,
    // Only the cluster's nodes: the author may have a real host named worker-1.
    ssh: `${lab} __ssh "$@"`,
  };
  for (const [name, body] of Object.entries(scripts))
    writeFileSync(path.join(home, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  const env = {
    PATH: [home, folders.tools, process.env['PATH']].join(path.delimiter),
    SystemRoot: process.env['SystemRoot'] ?? '',
    HOME: home,
    KUBECONFIG: kubeconfig,
    KUBECACHEDIR: cache ?? path.join(home, 'cache'),
    ORRERY_SOCKET: socket,
    GIT_CEILING_DIRECTORIES: path.dirname(cwd),
    // Git Bash would turn /readyz into a Windows path.
    MSYS_NO_PATHCONV: '1',
    MSYS2_ARG_CONV_EXCL: '*',
    // kubectl lives for a moment: collecting its garbage is wasted time.
    GOGC: '800',
  };
  return { file: bash.file, env };
}

/** Starts bash on a terminal, with none of the user's start-up files or variables. */
export function spawnBash(options: ScriptShellOptions, home: string, args: readonly string[]): IPty {
  const { file, env } = bashFor(options, home);
  // The app rarely needs this native module here, and its compiled host has no dynamic import.
  const load = createRequire(path.join(import.meta.dirname, 'index.js'));
  const { spawn } = load('@lydell/node-pty') as { spawn: typeof spawnPty };
  return guardPipes(spawn(file, ['--noprofile', '--norc', ...args], { cwd: options.cwd, env, cols: 200, rows: 50 }));
}

/** Runs commands one after the other in one shell, so that `cd` and variables last. */
export class ScriptShell {
  readonly #options: ScriptShellOptions;
  readonly #home = mkdtempSync(path.join(tmpdir(), 'orrery-shell-'));
  #pty: IPty | undefined;
  #output = '';

  constructor(options: ScriptShellOptions) {
    this.#options = options;
  }

  get pid(): number {
    return this.#started().pid;
  }

  /** The end of what the last command printed. */
  get output(): string {
    return stripVTControlCharacters(this.#output)
      .replace(/\[orrery exit \d+\]/, '')
      .trim();
  }

  /** Resolves to the exit code. */
  async run(line: string): Promise<number> {
    const pty = this.#started();
    writeFileSync(path.join(this.#home, 'command'), `${line}\n`);
    this.#output = '';
    return new Promise((resolve, reject) => {
      const finish = (result: number | string): void => {
        clearTimeout(timer);
        for (const listener of listeners) listener.dispose();
        if (typeof result === 'number') resolve(result);
        else reject(new Error(`${line} ${result}\n${this.output}`));
      };
      const timer = setTimeout(() => finish('did not finish'), COMMAND_LIMIT_MS);
      const listeners = [
        pty.onExit(() => finish('ended the shell')),
        pty.onData((data) => {
          this.#output = (this.#output + data).slice(this.#options.keepsLongOutput ? -LONG_OUTPUT : -KEPT_OUTPUT);
          const [, code] = /\[orrery exit (\d+)\]/.exec(this.#output) ?? [];
          if (code !== undefined) finish(Number(code));
        }),
      ];
      pty.write('\r');
    });
  }

  dispose(): void {
    this.#pty?.kill();
    this.#pty = undefined;
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 3 });
  }

  #started(): IPty {
    return (this.#pty ??= spawnBash(this.#options, this.#home, ['-c', LOOP]));
  }
}

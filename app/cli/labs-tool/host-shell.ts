import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { IPty } from '@lydell/node-pty';
import { BASE_HOST } from '../../contracts/practice/index.ts';
import { COMMAND_LIMIT_MS, spawnBash, type ScriptShellOptions } from '../../course/solution-shell/script-shell.ts';

const KEPT_OUTPUT = 2_000;
const PROMPT = /root@[\w-]+:\S*# $/;
const EXIT_CODE = /\[orrery exit (\d+)\]\s+root@[\w-]+:\S*# $/;
const CHANGES_HOST = /^(ssh [\w-]+|exit)$/;

/** Types commands into one login on the base host, as under exam conditions. */
export class HostShell {
  readonly #home = mkdtempSync(path.join(tmpdir(), 'orrery-shell-'));
  readonly #pty: IPty;
  readonly #loggedIn: Promise<unknown>;
  #output = '';

  constructor(options: ScriptShellOptions) {
    this.#pty = spawnBash(options, this.#home, ['-c', `exec lab shell ${BASE_HOST}`]);
    this.#loggedIn = this.#shows(PROMPT);
  }

  get pid(): number {
    return this.#pty.pid;
  }

  /** The end of what the last command printed. */
  get output(): string {
    return stripVTControlCharacters(this.#output);
  }

  /** Resolves to the exit code. */
  async run(line: string): Promise<number> {
    await this.#loggedIn;
    const changesHost = CHANGES_HOST.test(line);
    const typed = changesHost ? line : `{ ${line.trimEnd()}\n}; echo "[orrery exit $?]"`;
    this.#output = '';
    const shown = this.#shows(changesHost ? PROMPT : EXIT_CODE);
    this.#pty.write(`${typed.replaceAll('\n', '\r')}\r`);
    const [, code = 0] = await shown;
    return Number(code);
  }

  dispose(): void {
    this.#pty.kill();
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 3 });
  }

  #shows(pattern: RegExp): Promise<RegExpExecArray> {
    return new Promise((resolve, reject) => {
      const finish = (result: RegExpExecArray | string): void => {
        clearTimeout(timer);
        for (const listener of listeners) listener.dispose();
        if (typeof result === 'string') reject(new Error(`${result}\n${this.output}`));
        else resolve(result);
      };
      const timer = setTimeout(() => finish('the command did not finish'), COMMAND_LIMIT_MS);
      const listeners = [
        this.#pty.onExit(() => finish('the login ended')),
        this.#pty.onData((data) => {
          this.#output = (this.#output + data).slice(-KEPT_OUTPUT);
          const match = pattern.exec(this.output);
          if (match) finish(match);
        }),
      ];
    });
  }
}

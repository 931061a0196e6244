import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
// eslint-disable-next-line no-restricted-imports -- a real server runs in real time
import { setTimeout as sleep } from 'node:timers/promises';
import type { PlayedServer } from './testing.ts';

/** An installed redis-server in a temporary folder. It listens only on a Unix socket there. */
export class RealServer implements PlayedServer {
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'orrery-redis-'));
  readonly socket = path.join(this.#folder, 'socket');
  readonly #program: string;
  readonly #options: readonly string[];
  #child: ChildProcess | undefined;
  #connection: Socket | undefined;
  #received = '';

  constructor(program: string, options: readonly string[] = []) {
    this.#program = program;
    this.#options = options;
  }

  async start(): Promise<void> {
    const args = ['--port', '0', '--unixsocket', this.socket, ...this.#options];
    const child = (this.#child = spawn(this.#program, args, { cwd: this.#folder, stdio: 'ignore' }));
    await once(child, 'spawn');
    this.#connection = await this.#connect(child);
    this.#connection.on('data', (text: string) => (this.#received += text));
    // While it loads its files, it answers with an error.
    while (!(await this.exchange('DBSIZE\r\n', (text) => text.endsWith('\n'))).startsWith(':')) await sleep(10);
  }

  async stop(signal: NodeJS.Signals): Promise<void> {
    this.#connection?.destroy();
    if (this.#child?.kill(signal)) await once(this.#child, 'exit');
  }

  wait(milliseconds: number): Promise<void> {
    return sleep(milliseconds);
  }

  async exchange(request: string, isComplete: (received: string) => boolean): Promise<string> {
    const connection = this.#connection!;
    this.#received = '';
    connection.write(request, 'latin1');
    // Replies that never come are reported as differences.
    const signal = AbortSignal.timeout(10_000);
    while (!isComplete(this.#received) && !signal.aborted) await once(connection, 'data', { signal }).catch(() => {});
    return this.#received;
  }

  async remove(): Promise<void> {
    await this.stop('SIGKILL');
    rmSync(this.#folder, { recursive: true });
  }

  /** Waits until the server listens. */
  async #connect(child: ChildProcess): Promise<Socket> {
    for (;;) {
      const connection = connect(this.socket).setEncoding('latin1');
      try {
        await once(connection, 'connect');
        return connection;
      } catch (error) {
        if (child.exitCode !== null) throw error;
        await sleep(10);
      }
    }
  }
}

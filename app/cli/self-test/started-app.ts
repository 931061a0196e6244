import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { finished } from 'node:stream/promises';
import { setTimeout as delay } from 'node:timers/promises';

/** A process that the app left behind can hold its output open. */
const LAST_OUTPUT_MS = 2_000;
const SHOWN_LINES = 15;

/** The app's process: our own child, or one that a desktop's launcher starts and leaves. */
export class StartedApp {
  /** As the app reports it. */
  pid: number | undefined;
  readonly #child: ChildProcess;
  readonly #isFromDesktop: boolean;
  readonly #errorLines: string[] = [];

  constructor([executable = '', ...args]: readonly string[], data: string, isFromDesktop: boolean) {
    this.#isFromDesktop = isFromDesktop;
    this.#child = spawn(executable, args, {
      stdio: ['ignore', 'ignore', isFromDesktop ? 'ignore' : 'pipe'],
      env: { ...process.env, ELECTRON_RUN_AS_NODE: undefined, ORRERY_DATA: isFromDesktop ? undefined : data },
    });
    this.#child.on('error', (error) => this.#errorLines.push(error.message));
    if (this.#child.stderr) createInterface(this.#child.stderr).on('line', (line) => this.#errorLines.push(line));
  }

  get hasEnded(): boolean {
    const { exitCode, signalCode } = this.#child;
    if (!this.#isFromDesktop) return exitCode !== null || signalCode !== null;
    // A launcher's exit code says nothing: that of explorer.exe is always 1.
    return this.pid === undefined ? this.#errorLines.length > 0 : !signal(this.pid, 0);
  }

  get hasBadExit(): boolean {
    return !this.#isFromDesktop && this.#child.exitCode !== 0;
  }

  async describeEnd(): Promise<string> {
    const { stderr, signalCode, exitCode } = this.#child;
    if (stderr) await Promise.race([finished(stderr).catch(() => {}), delay(LAST_OUTPUT_MS, 0, { ref: false })]);
    const how = this.#isFromDesktop ? 'unexpectedly' : `with ${signalCode ?? `exit code ${exitCode}`}`;
    return [`The app ended ${how}.`, ...this.#errorLines.slice(-SHOWN_LINES)].join('\n');
  }

  dispose(): void {
    if (this.pid !== undefined && !this.hasEnded) signal(this.pid, 'SIGKILL');
    if (this.#child.pid !== undefined) this.#child.kill('SIGKILL');
    this.#child.stderr?.destroy();
  }
}

/** @returns whether the process exists */
function signal(pid: number, name: 'SIGKILL' | 0): boolean {
  try {
    return process.kill(pid, name);
  } catch {
    return false;
  }
}

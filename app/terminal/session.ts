import type { IPty } from '@lydell/node-pty';
import type { Clock } from '../base/clock/index.ts';
import type { Disposable } from '../base/lifecycle/index.ts';
import type { Screen } from './screen.ts';

/** What a session uses of node-pty's terminal. Each event has one listener. */
export interface Pty extends Pick<IPty, 'pid' | 'write' | 'resize' | 'pause' | 'resume' | 'kill'> {
  readonly onData: (listener: (data: string) => void) => unknown;
  readonly onExit: (listener: (exit: { exitCode?: number }) => void) => unknown;
}

/** Starts a process on a pseudo terminal: node-pty's own `spawn`, or a stand-in. */
export type Spawn = (
  file: string,
  args: string[],
  options: {
    name: string;
    cols: number;
    rows: number;
    cwd: string;
    env: Record<string, string>;
    useConptyDll?: boolean;
  },
) => Pty;

/** What a shell printed; `at`: how many characters it had printed before. */
export interface TerminalOutput {
  readonly data: string;
  readonly at: number;
}

export interface SessionOptions {
  readonly pty: Pty;
  readonly screen: Screen;
  readonly clock: Clock;
  /** Shown before the shell's own output. */
  readonly restored: string;
  /** Before the screen reads more output. */
  readonly onOutput: () => void;
  readonly onEnter: () => void;
  readonly onData: (output: TerminalOutput) => void;
  readonly onExit: (exitCode: number) => void;
}

/** Output is gathered so long before it is sent on. */
const GATHER_MS = 8;
/** Above so many characters that the window has not drawn yet, the shell waits; below the second figure it goes on. */
const PAUSE_ABOVE = 400_000;
const RESUME_BELOW = 100_000;

/**
 * One shell on a pseudo terminal.
 *
 * Invariants
 * 1. A program that floods cannot fill memory: it is paused until the window has drawn what is under way.
 * 2. Output is sent only after the screen has parsed it, so a replay holds exactly the first `sent` characters.
 */
export class TerminalSession implements Disposable {
  readonly screen: Screen;
  /** Resolves when the process is gone. */
  readonly exited: Promise<void>;
  readonly #options: SessionOptions;
  readonly #pty: Pty;
  #gathered = '';
  #timer: Disposable | undefined;
  #underWay = 0;
  #paused = false;
  #sent = 0;
  #ended = false;
  #disposed = false;
  #enteredAt: number | undefined;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#pty = options.pty;
    this.screen = options.screen;
    this.#take(options.restored);
    this.#pty.onData((data) => this.#take(data));
    this.exited = new Promise((resolve) => {
      // On Windows, a shell whose pipe broke has no exit code.
      this.#pty.onExit(({ exitCode = 1 }) => {
        this.#ended = true;
        if (!this.#disposed) this.#flush(() => options.onExit(exitCode));
        resolve();
      });
    });
  }

  /** Characters in all. */
  get sent(): number {
    return this.#sent;
  }

  get ended(): boolean {
    return this.#ended;
  }

  /** When Enter was last pressed. Until the first time, the screen holds nothing new to keep. */
  get enteredAt(): number | undefined {
    return this.#enteredAt;
  }

  write(data: string): void {
    if (/[\r\n]/.test(data)) {
      this.#enteredAt = this.#options.clock.now();
      this.#options.onEnter();
    }
    if (!this.#ended) this.#pty.write(data);
  }

  resize(columns: number, rows: number): void {
    if (this.#ended) return;
    this.screen.resize(columns, rows);
    this.#pty.resize(columns, rows);
  }

  /** The window drew so many characters. */
  drawn(count: number): void {
    this.#underWay = Math.max(0, this.#underWay - count);
    if (!this.#paused || this.#underWay > RESUME_BELOW) return;
    this.#paused = false;
    this.#pty.resume();
  }

  /** A new window starts to draw from nothing. */
  rejoin(): string {
    this.drawn(this.#underWay);
    return this.screen.replay();
  }

  dispose(): void {
    this.#disposed = true;
    this.#timer?.dispose();
    this.drawn(this.#underWay);
    // No signal is named: Unix gets SIGHUP by default, and Windows refuses any.
    if (!this.#ended) this.#pty.kill();
    this.#ended = true;
    this.screen.write('\0', () => this.screen.dispose());
  }

  #take(data: string): void {
    if (this.#disposed || data === '') return;
    this.#gathered += data;
    this.#timer ??= this.#options.clock.schedule(GATHER_MS, () => this.#flush());
    if (this.#paused || this.#underWay + this.#gathered.length < PAUSE_ABOVE) return;
    this.#paused = true;
    this.#pty.pause();
  }

  #flush(onSent?: () => void): void {
    this.#timer?.dispose();
    this.#timer = undefined;
    const data = this.#gathered;
    this.#gathered = '';
    this.#underWay += data.length;
    this.#options.onOutput();
    this.screen.write(data, () => {
      if (this.#disposed) return;
      const at = this.#sent;
      this.#sent += data.length;
      if (data !== '') this.#options.onData({ data, at });
      onSent?.();
    });
  }
}

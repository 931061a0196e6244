import type { IMarker, Terminal } from '@xterm/xterm';
import type { GutterMark } from '../../../app/contracts/ipc/terminals.ts';
import { hasFoundDifferences } from './exit-status.ts';

/** Marks each finished command in the margin: a dot for success, a cross for failure. */
export class CommandGutter {
  readonly #terminal: Terminal;
  readonly #finished = new Set<IMarker>();
  #current: IMarker | undefined;
  #isRunning = false;

  constructor(terminal: Terminal) {
    this.#terminal = terminal;
    terminal.parser.registerOscHandler(633, (data) => {
      const [kind, exitCode] = data.split(';');
      if (kind === 'B') this.#begin(0);
      else if (kind === 'C') this.#isRunning = true;
      else if (kind === 'D' && this.#isRunning) this.#finish(Number(exitCode));
      return true;
    });
  }

  /** After a replay, which holds no marks. */
  restore(marks: readonly GutterMark[], isRunning: boolean): void {
    for (const marker of this.#finished) marker.dispose();
    const { baseY, cursorY, type } = this.#terminal.buffer.active;
    if (type === 'alternate') return;
    for (const { line, exitCode } of marks.filter(({ line }) => line >= 0)) {
      this.#begin(line - baseY - cursorY);
      if (exitCode !== undefined) this.#finish(exitCode);
    }
    this.#isRunning = isRunning;
  }

  scrollToCommand(direction: 'previous' | 'next'): void {
    const { viewportY, baseY } = this.#terminal.buffer.active;
    const lines = [...this.#finished].map(({ line }) => line);
    if (direction === 'next') this.#terminal.scrollToLine(lines.find((line) => line > viewportY) ?? baseY);
    else this.#terminal.scrollToLine(lines.findLast((line) => line < viewportY) ?? 0);
  }

  #begin(offset: number): void {
    this.#current?.dispose();
    this.#current = this.#terminal.registerMarker(offset);
    this.#isRunning = false;
  }

  #finish(exitCode: number): void {
    const marker = this.#current;
    this.#current = undefined;
    if (!marker || marker.isDisposed) return;
    this.#finished.add(marker);
    marker.onDispose(() => this.#finished.delete(marker));
    const commandLine = this.#terminal.buffer.normal.getLine(marker.line)?.translateToString(true) ?? '';
    const foundDifferences = hasFoundDifferences(commandLine, exitCode);
    this.#terminal.registerDecoration({ marker })?.onRender((element) => {
      element.classList.add('command-mark', exitCode === 0 || foundDifferences ? 'succeeded' : 'failed');
      element.title = `Exit status ${exitCode}${foundDifferences ? ': there are differences' : ''}`;
    });
  }
}

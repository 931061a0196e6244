import type { IMarker, Terminal } from '@xterm/xterm';

/** What one command printed, with the terminal's wrapping undone. */
export interface CommandOutput {
  /** With its prompt. */
  readonly command: string;
  readonly text: string;
  readonly isTable: boolean;
}

/** How the latest command and its output fit the terminal. */
export interface OutputFit {
  /** From the command to the next prompt. */
  readonly rows: number;
  /** Rows of output that have scrolled out at the top. */
  readonly rowsAbove: number;
  readonly isWrappedTable: boolean;
}

export const NO_OUTPUT: OutputFit = { rows: 0, rowsAbove: 0, isWrappedTable: false };

const KEPT_COMMANDS = 20;
/** A table's header may follow a warning, or the rest of a long command. */
const HEADER_ROWS = 4;
const TABLE_HEADER = /^[A-Z][^a-z]*\s{2,}[A-Z]/;
/** The dashes under a header. */
const COLUMN_RULE = /^[ -]* {2}-{3,}$/;

/** Finds a command's output by where Enter was pressed, because shells on nodes and in containers send no marks. */
export class LastOutput {
  readonly #terminal: Pick<Terminal, 'buffer' | 'registerMarker'>;
  readonly #commands: IMarker[] = [];

  constructor(terminal: Pick<Terminal, 'buffer' | 'registerMarker'>) {
    this.#terminal = terminal;
  }

  noteCommand(row: number = this.#promptRow): void {
    const { type, baseY, cursorY } = this.#terminal.buffer.active;
    if (type === 'alternate') return;
    this.#commands.push(this.#terminal.registerMarker(row - baseY - cursorY));
    if (this.#commands.length > KEPT_COMMANDS) this.#commands.shift()?.dispose();
  }

  /** After the screen was filled with saved output. */
  restore(rows: readonly number[]): void {
    for (const marker of this.#commands.splice(0)) marker.dispose();
    for (const row of rows.slice(-KEPT_COMMANDS)) this.noteCommand(row);
  }

  get fit(): OutputFit {
    const { type, baseY } = this.#terminal.buffer.active;
    const command = this.#commandRows.at(-1);
    if (command === undefined || type === 'alternate') return NO_OUTPUT;
    const first = this.#nextLine(command);
    const end = this.#promptRow;
    // A prompt in the top row stands on a screen that was cleared.
    if (first >= end || end === baseY) return NO_OUTPUT;
    return {
      rows: end - command + 1,
      rowsAbove: Math.max(0, baseY - first),
      isWrappedTable: this.#isTable(first, end) && this.#wraps(first, end),
    };
  }

  /** Of the latest command that printed anything. */
  read(): CommandOutput | undefined {
    let end = this.#promptRow;
    for (const command of this.#commandRows.toReversed()) {
      const first = this.#nextLine(command);
      const text = this.#text(first, end);
      const isTable = this.#isTable(first, end) || this.#wrapsColumns(first, end);
      if (text !== '') return { command: this.#text(command, first), text, isTable };
      end = Math.min(end, command);
    }
    return undefined;
  }

  /** A command that has left the scrollback begins at the first row that is left. */
  get #commandRows(): number[] {
    return this.#commands.map(({ line }) => Math.max(0, line));
  }

  get #promptRow(): number {
    const { baseY, cursorY } = this.#terminal.buffer.normal;
    let row = baseY + cursorY;
    while (row > 0 && this.#isContinued(row)) row--;
    return row;
  }

  #isContinued(row: number): boolean {
    return this.#terminal.buffer.normal.getLine(row)?.isWrapped ?? false;
  }

  #nextLine(row: number): number {
    let next = row + 1;
    while (this.#isContinued(next)) next++;
    return next;
  }

  #wraps(first: number, end: number): boolean {
    for (let row = first; row < end; row++) if (this.#isContinued(row)) return true;
    return false;
  }

  /** A table further down, as in `kubectl describe node`, loses whole columns to the next row. */
  #wrapsColumns(first: number, end: number): boolean {
    for (let row = first; row < end; row++)
      if (this.#isContinued(row) && COLUMN_RULE.test(this.#text(row, row + 1))) return true;
    return false;
  }

  #isTable(first: number, end: number): boolean {
    const lines = this.#text(first, Math.min(end, first + HEADER_ROWS)).split('\n');
    return lines.some((line) => TABLE_HEADER.test(line));
  }

  #text(first: number, end: number): string {
    let text = '';
    for (let row = first; row < end; row++) {
      const endsLine = !this.#isContinued(row + 1);
      text += this.#terminal.buffer.normal.getLine(row)?.translateToString(endsLine) ?? '';
      if (endsLine) text += '\n';
    }
    return text.trimEnd();
  }
}

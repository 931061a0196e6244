import type { IMarker, Terminal } from '@xterm/headless';

const LEFT_OUT_LINE = '\x1b[0m\x1b[90m── Output that may be from your own cluster was not saved. ──\x1b[0m';

/** The text that a screen starts with. */
export interface RestoredLines {
  /** Without its private lines. */
  readonly storable: string;
  readonly hasPrivateLines: boolean;
}

/**
 * The lines of a screen that may be written to disk: all but those that were printed while it was private.
 *
 * What stands before a private part is copied when that part begins, and what follows it starts at a marker. So no
 * clearing or scrolling can make a private line pass for another: when the marker is lost, lines are left out.
 */
export class StorableLines {
  readonly #terminal: Terminal;
  readonly #serialize: (start: number, end: number) => string;
  readonly #restored: string;
  /** All up to the end of the last private part. Undefined while there has been none. */
  #earlier: string | undefined;
  /** The first line after that part. */
  #resumedAt: IMarker | undefined;

  constructor(terminal: Terminal, serialize: (start: number, end: number) => string, restored: RestoredLines) {
    this.#terminal = terminal;
    this.#serialize = serialize;
    this.#restored = restored.storable;
    this.#earlier = restored.hasPrivateLines ? restored.storable : undefined;
  }

  get leavesLinesOut(): boolean {
    return this.#earlier !== undefined;
  }

  /** All from this line on is private. @param line undefined if it is not known where that part began */
  pause(line: number | undefined): void {
    const before = line === undefined ? (this.#earlier ?? this.#restored) : this.upTo(line - 1);
    this.#earlier = before.endsWith(LEFT_OUT_LINE) ? before : joinLines(before, LEFT_OUT_LINE);
    this.#resumedAt?.dispose();
  }

  /** Nothing from this line on is private. */
  resume(line: number): void {
    if (this.#firstLine !== undefined) return;
    const { baseY, cursorY } = this.#terminal.buffer.normal;
    this.#resumedAt = this.#terminal.registerMarker(line - baseY - cursorY);
  }

  upTo(end: number): string {
    const start = this.#firstLine;
    return joinLines(this.#earlier ?? '', start === undefined || end < start ? '' : this.#serialize(start, end));
  }

  /** Undefined during a private part. */
  get #firstLine(): number | undefined {
    if (this.#earlier === undefined) return 0;
    return this.#resumedAt?.isDisposed === false ? this.#resumedAt.line : undefined;
  }
}

const joinLines = (...texts: string[]): string => texts.filter(Boolean).join('\x1b[0m\r\n');

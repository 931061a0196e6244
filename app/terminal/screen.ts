import { SerializeAddon } from '@xterm/addon-serialize';
import headless, { type IMarker, type Terminal } from '@xterm/headless';
import { trimBlanks } from '../base/text/trim-blanks.ts';
import { TERMINAL_SCROLLBACK, type GutterMark, type ShellStatus } from '../contracts/ipc/index.ts';
import { latestNodeCommand, OPENS_NODE_SHELL, type NodeCommand } from './node-commands.ts';

export interface ScreenListener {
  onStatus(): void;
  onCommandStart(commandLine: string): void;
  onCommandEnd(exitCode: number, output: string): void;
  /** When a command in a node's shell prints more, and when it ends. */
  onNodeCommand(command: NodeCommand): void;
}

/** Of longer output, only the end is read. */
const OUTPUT_ROWS = 200;

/** What a shell prints about a line that it cannot parse. */
const PARSE_ERROR = /^(?:\S*bash(?:\.exe)?: syntax error|zsh: parse error)/m;

/** bash's prompt on a node: `root@worker-1:~# `. Output without a last line break may stand before it. */
const NODE_PROMPT = /\w@([a-z\d][a-z\d.-]*):[^#$]*[#$]( |$)/;

const unescapeMark = (text: string): string =>
  text.replaceAll(/\\x([0-9a-f]{2})/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));

/**
 * Leaves out what a background job printed at bash's prompt, because a journey stores its command line.
 * @param entry from the history, which holds only the first command of a paste, and may leave a line out
 */
function typedPart(shown: string, entry: string | undefined): string {
  const lines = shown.trimEnd().split('\n');
  if (entry === undefined) return lines.at(-1) ?? '';
  const first = lines.findIndex((line) => line.trim() !== '' && entry.startsWith(line.replace(/\\$/, '').trimEnd()));
  return first < 0 ? entry : lines.slice(first).join('\n');
}

/**
 * A terminal without a window. It follows the shell's OSC 633 marks, and it is what a window is repainted from: replaying
 * raw output would repeat the queries in it, and their replies would be typed into the shell.
 *
 * ```
 *   A  prompt  B  typed text  [E command line | H history entry]  C  output  D;exit status
 * ```
 *
 * A prompt that names a node proves nothing: it may be restored text, or a real machine's. It counts only between the
 * two `Login` marks of `lab shell`.
 */
export class Screen {
  readonly #terminal: Terminal;
  readonly #serializer = new SerializeAddon();
  readonly #listener: ScreenListener;
  readonly #exitCodes = new Map<IMarker, number>();
  #status: ShellStatus = { phase: 'starting' };
  #promptStart: IMarker | undefined;
  #inputStart: IMarker | undefined;
  #outputStart: IMarker | undefined;
  #inputColumn = 0;
  #commandLine: string | undefined;
  #historyEntry: string | undefined;
  #runningCommand: string | undefined;
  /** During a login: the node, then the others that ssh reaches from it. */
  #machines: readonly string[] = [];
  /** Set while a node's shell is open: what was last reported of it. */
  #nodeReport: string | undefined;

  constructor(size: { columns: number; rows: number }, nonce: string, listener: ScreenListener) {
    this.#listener = listener;
    this.#terminal = new headless.Terminal({
      cols: size.columns,
      rows: size.rows,
      scrollback: TERMINAL_SCROLLBACK,
      allowProposedApi: true,
      logLevel: 'off',
    });
    this.#terminal.loadAddon(this.#serializer);
    this.#terminal.buffer.onBufferChange(({ type }) => {
      this.#status = { ...this.#status, isFullScreen: type === 'alternate' };
      listener.onStatus();
    });
    this.#terminal.parser.registerOscHandler(633, (data) => {
      const fields = data.split(';');
      if (fields.pop() === nonce) this.#onMark(fields[0], unescapeMark(fields[1] ?? ''));
      return true;
    });
  }

  get status(): ShellStatus {
    return this.#status;
  }

  /** From its start until the next prompt. */
  get runningCommand(): string | undefined {
    return this.#runningCommand;
  }

  get isCursorBehindText(): boolean {
    return this.#terminal.buffer.active.cursorX > 0;
  }

  write(data: string, onParsed: () => void): void {
    this.#terminal.write(data, () => {
      this.#followLogin();
      if (this.#nodeReport !== undefined) this.#followNodeShell();
      onParsed();
    });
  }

  resize(columns: number, rows: number): void {
    this.#terminal.resize(columns, rows);
  }

  /** Repaints a terminal of the same size, with its modes and any full-screen program. */
  replay(): string {
    return this.#serializer.serialize();
  }

  gutterMarks(): GutterMark[] {
    const marks = [...this.#exitCodes].map(([{ line }, exitCode]) => ({ line, exitCode }));
    return this.#inputStart ? [...marks, { line: this.#inputStart.line }] : marks;
  }

  /** Text and colours only, without the waiting prompt: a new shell continues below it. */
  scrollback(): string {
    const { baseY, cursorY } = this.#terminal.buffer.normal;
    const promptLine = this.#status.phase === 'prompt' ? (this.#promptStart?.line ?? -1) : -1;
    const end = promptLine >= 0 ? promptLine - 1 : baseY + cursorY;
    if (end < 0) return '';
    return this.#serializer.serialize({ range: { start: 0, end }, excludeModes: true, excludeAltBuffer: true });
  }

  dispose(): void {
    this.#terminal.dispose();
  }

  #onMark(kind: string | undefined, value: string): void {
    const { phase } = this.#status;
    // The learner's own shell is back, even if `lab` was killed before its last mark.
    if (kind !== 'P') this.#machines = [];
    if (kind === 'A') {
      this.#promptStart?.dispose();
      this.#promptStart = this.#terminal.registerMarker();
    } else if (kind === 'B') this.#startInput();
    else if (kind === 'E') this.#commandLine = value;
    else if (kind === 'H') this.#historyEntry = value;
    else if (kind === 'C' && phase !== 'running') this.#startCommand();
    else if (kind === 'D' && phase === 'running') this.#endCommand(Number(value));
    else if (kind === 'D' && phase === 'prompt') this.#reportUnparsedLine(Number(value));
    else if (kind === 'P') this.#setProperty(value);
  }

  #startInput(): void {
    // A nested shell shows its prompt while the command that started it still runs.
    if (this.#status.phase === 'running') this.#endCommand(0);
    this.#inputStart?.dispose();
    this.#inputStart = this.#terminal.registerMarker();
    this.#inputColumn = this.#terminal.buffer.active.cursorX;
    this.#commandLine = this.#historyEntry = this.#runningCommand = undefined;
    this.#setPhase('prompt');
  }

  #startCommand(): void {
    this.#outputStart?.dispose();
    this.#outputStart = this.#terminal.registerMarker();
    const commandLine = trimBlanks(this.#commandLine ?? typedPart(this.#typedText(), this.#historyEntry));
    this.#runningCommand = commandLine;
    this.#setPhase('running');
    if (OPENS_NODE_SHELL.test(commandLine)) this.#nodeReport = '';
    this.#listener.onCommandStart(commandLine);
  }

  #followNodeShell(): void {
    const command = latestNodeCommand(this.#output());
    const { baseY, cursorY } = this.#terminal.buffer.normal;
    const report = JSON.stringify([baseY + cursorY, command]);
    if (!command || report === this.#nodeReport) return;
    this.#nodeReport = report;
    this.#listener.onNodeCommand(command);
  }

  /** A line with a syntax error never starts, so it has no C mark. An empty line has none either, and is no command. */
  #reportUnparsedLine(exitCode: number): void {
    const text = this.#typedText();
    const errorAt = text.search(PARSE_ERROR);
    if (exitCode === 0 || errorAt <= 0) return;
    this.#setPhase('running');
    this.#listener.onCommandStart(text.slice(0, errorAt).trim());
    this.#endCommand(exitCode, text.slice(errorAt).trimEnd());
  }

  #endCommand(exitCode: number, output = this.#output()): void {
    const marker = this.#inputStart;
    this.#inputStart = undefined;
    if (marker && !marker.isDisposed) {
      this.#exitCodes.set(marker, exitCode);
      marker.onDispose(() => this.#exitCodes.delete(marker));
    }
    this.#nodeReport = undefined;
    this.#setPhase('finished');
    this.#listener.onCommandEnd(exitCode, output);
  }

  /** What the last command printed, with wrapped rows joined. */
  #output(): string {
    const buffer = this.#terminal.buffer.normal;
    const last = buffer.baseY + buffer.cursorY;
    let text = '';
    for (let row = Math.max(0, this.#outputStart?.line ?? last, last - OUTPUT_ROWS); row <= last; row++) {
      const continues = buffer.getLine(row + 1)?.isWrapped ?? false;
      text += (buffer.getLine(row)?.translateToString(true) ?? '') + (continues ? '' : '\n');
    }
    return text.trimEnd();
  }

  #setProperty(assignment: string): void {
    const value = assignment.slice(assignment.indexOf('=') + 1) || undefined;
    if (assignment.startsWith('Cwd=')) this.#status = { ...this.#status, cwd: value };
    if (assignment.startsWith('Kubeconfig=')) this.#status = { ...this.#status, kubeconfig: value };
    if (assignment.startsWith('Constrained=')) {
      this.#status = { ...this.#status, isConstrained: true };
      this.#listener.onStatus();
    }
    if (assignment.startsWith('PlainInput=')) this.#status = { ...this.#status, hasPlainInput: true };
    if (assignment.startsWith('Login=')) this.#setLogin(value?.split(' ') ?? []);
  }

  #setLogin(machines: readonly string[]): void {
    this.#machines = machines;
    if (this.#status.phase === 'running') return;
    // A node's own terminal has no local shell that reports the start and the end of the login.
    this.#nodeReport = machines.length > 0 ? '' : undefined;
    this.#outputStart?.dispose();
    this.#outputStart = this.#terminal.registerMarker();
  }

  #followLogin(): void {
    const before = this.#status.login;
    const login = this.#currentLogin();
    if (login?.node === before?.node && login?.isAtPrompt === before?.isAtPrompt) return;
    this.#status = { ...this.#status, login };
    this.#listener.onStatus();
  }

  #currentLogin(): ShellStatus['login'] {
    const [first] = this.#machines;
    if (first === undefined) return undefined;
    const buffer = this.#terminal.buffer.active;
    let row = buffer.baseY + buffer.cursorY;
    let line = buffer.getLine(row)?.translateToString(true) ?? '';
    while (row > 0 && buffer.getLine(row)?.isWrapped) line = (buffer.getLine(--row)?.translateToString() ?? '') + line;
    const host = buffer.type === 'normal' ? NODE_PROMPT.exec(line)?.[1] : undefined;
    const prompting = this.#machines.find((name) => name === host);
    return { node: prompting ?? this.#status.login?.node ?? first, isAtPrompt: prompting !== undefined };
  }

  #setPhase(phase: ShellStatus['phase']): void {
    this.#status = { ...this.#status, phase };
    this.#listener.onStatus();
  }

  /** bash cannot report its command line reliably (HISTCONTROL), so it is read from the screen. */
  #typedText(): string {
    const first = this.#inputStart?.line ?? -1;
    if (first < 0) return '';
    const buffer = this.#terminal.buffer.normal;
    let text = buffer.getLine(first)?.translateToString(true, this.#inputColumn) ?? '';
    for (let row = first + 1; row <= buffer.baseY + buffer.cursorY; row++) {
      const line = buffer.getLine(row);
      const content = line?.translateToString(true) ?? '';
      text += line?.isWrapped ? content : `\n${content.replace(/^> /, '')}`;
    }
    return text;
  }
}

import type { TerminalPushes, TerminalSettings } from '../../../app/contracts/ipc/terminals.ts';
import { logDefect, reasonOf } from '../../../app/shared/defect.ts';
import { bridge } from '../../bridge/bridge.ts';
import { textToCopy } from './clipboard-request.ts';
import { inputPieces } from './input-pieces.ts';
import { LastOutput, NO_OUTPUT, type OutputFit } from './last-output.ts';
import { openTerminal, type OpenTerminal } from './terminal.ts';
import type { TerminalModel } from './terminals.svelte.ts';
import { conptyOptions } from './system-habits.ts';
import { keysFor } from './typing.ts';
import { WaitingInput } from './waiting-input.svelte.ts';

type Output = TerminalPushes['terminal:data'];

/** In the stream, so that output that is not drawn yet is cleared too. */
const RESET = '\x1bc';
/** Output that pauses this long may have ended in a prompt. */
const QUIET_MS = 150;
/** For requests that fail only when the shell is gone, which the next key or join reports. */

/** Joins one xterm.js to its shell in the terminals' process. */
export class TerminalConnection {
  readonly view: OpenTerminal;
  readonly lastOutput: LastOutput;
  outputFit = $state.raw<OutputFit>(NO_OUTPUT);
  /** Something has been typed since the last Enter. */
  isTyping = $state(false);
  /** A program such as vi or less has the screen. */
  isFullScreen = $state(false);
  /** The cursor stands behind a prompt, and not on the empty line of a command that still prints. */
  isAtPrompt = $state(false);
  problem = $state<string>();
  remark = $state<string>();
  /** What a program wants to put on the clipboard, until the learner decides. */
  copyRequest = $state<string>();
  readonly #input = new WaitingInput((data) => this.#write(data));
  readonly #holdsCommands: () => boolean;
  readonly #onCommand: () => void;
  readonly #model: TerminalModel;
  readonly #settings: () => TerminalSettings;
  readonly #unsubscribe: readonly (() => void)[];
  #joinCount = 0;
  /** How many characters the replay stood for. Undefined while joining, when output waits in `#early`. */
  #replayed: number | undefined;
  #early: Output[] = [];
  /** Typed while joining, when there may be no shell to write to. */
  #earlyKeys: string[] = [];
  #quietTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    element: HTMLElement,
    model: TerminalModel,
    fontSize: number,
    settings: () => TerminalSettings,
    holdsCommands: () => boolean,
    onCommand: () => void,
  ) {
    this.#onCommand = onCommand;
    this.#holdsCommands = holdsCommands;
    this.#model = model;
    this.#settings = settings;
    this.view = openTerminal(element, fontSize, bridge);
    const { terminal } = this.view;
    const { id } = model;
    this.lastOutput = new LastOutput(terminal);
    terminal.onRender(() => {
      this.outputFit = this.lastOutput.fit;
      this.isAtPrompt = terminal.buffer.active.cursorX > 0;
      this.isFullScreen = terminal.buffer.active.type === 'alternate';
    });
    this.#unsubscribe = [
      bridge.on('terminal:data', (output) => {
        if (output.id === id) this.#paint(output);
      }),
      bridge.on('terminal:status', (change) => {
        if (change.id === id) model.setStatus(change.status);
      }),
      bridge.on('terminal:exit', (exit) => {
        if (exit.id === id) model.end(exit.exitCode);
      }),
    ];
    terminal.onData((data) => this.#onKeys(data));
    terminal.onResize(
      ({ cols, rows }) => void bridge.request('terminal:resize', { id, columns: cols, rows }).catch(logDefect),
    );
    terminal.parser.registerOscHandler(52, (request) => {
      // The first request stays: the text must not change between reading it and agreeing.
      this.copyRequest ??= textToCopy(request);
      return true;
    });
  }

  async join(): Promise<void> {
    const model = this.#model;
    const { terminal, gutter } = this.view;
    const turn = ++this.#joinCount;
    this.problem = model.exitCode = model.unreachedNode = this.#replayed = undefined;
    this.#early = [];
    this.#earlyKeys = [];
    this.#input.discard();
    await this.view.loadFont();
    if (turn !== this.#joinCount) return;
    this.view.fit();
    const { shell, skipStartupFiles } = this.#settings();
    try {
      const joined = await bridge.request('terminal:open', {
        ...model.where,
        shell: shell === 'auto' ? undefined : shell,
        skipStartupFiles,
        columns: terminal.cols,
        rows: terminal.rows,
      });
      if (turn !== this.#joinCount) return;
      if (joined.windowsBuild) terminal.options = conptyOptions(joined.windowsBuild);
      this.remark = joined.remark;
      model.shell = joined.shell;
      // A status that overtook this answer is newer; a new shell's first prompt can do that.
      if (joined.sent > 0 || this.#early.length === 0) model.setStatus(joined.status);
      terminal.write(RESET + joined.replay, () => {
        gutter.restore(joined.marks, joined.status.phase === 'running');
        this.lastOutput.restore(joined.marks.map(({ line }) => Math.max(0, line)));
      });
      this.#replayed = joined.sent;
      for (const output of this.#early.splice(0)) this.#paint(output);
      for (const keys of this.#earlyKeys.splice(0)) this.#send(keys);
      this.#typeWhenQuiet();
    } catch (error) {
      const { remedy = '' } = error as { remedy?: string };
      const message = reasonOf(error);
      if (turn === this.#joinCount) this.problem = `${message} ${remedy}`;
    }
  }

  get hasWaitingCommand(): boolean {
    return this.#input.isWaiting;
  }

  runWaitingCommand(): void {
    if (!this.hasWaitingCommand) return;
    this.#input.release();
    this.#typeWhenQuiet();
  }

  /** Line by line, so that a step's set-up can hold each command back. */
  sendTypedAhead(): void {
    const lines = this.#model.typedAhead?.split(/(?<=\n)/) ?? [];
    this.#model.typedAhead = undefined;
    for (const line of lines) this.#send(line.replace('\n', '\r'));
  }

  /** Types the model's pending text if a prompt is waiting. */
  typePending(): void {
    const { pending, status } = this.#model;
    if (!pending || this.#replayed === undefined || this.#quietTimer !== undefined || this.hasWaitingCommand) return;
    const { terminal } = this.view;
    const buffer = terminal.buffer.active;
    const cursorRow = buffer.baseY + buffer.cursorY;
    let row = cursorRow;
    while (row > 0 && buffer.getLine(row)?.isWrapped) row--;
    let line = '';
    let beforeCursor = '';
    do {
      const cells = buffer.getLine(row);
      if (row === cursorRow) beforeCursor = line + (cells?.translateToString(true, 0, buffer.cursorX) ?? '');
      line += cells?.translateToString(true) ?? '';
    } while (buffer.getLine(++row)?.isWrapped);
    const typed = keysFor(pending, {
      phase: status.phase,
      login: status.login,
      isConstrained: status.isConstrained,
      hasPlainInput: status.hasPlainInput,
      line,
      beforeCursor,
      isFullScreen: buffer.type === 'alternate',
      hasBracketedPaste: terminal.modes.bracketedPasteMode,
    });
    if (!typed) return;
    this.#model.pending = typed.rest;
    terminal.scrollToBottom();
    this.#send(typed.keys);
  }

  dispose(): void {
    this.#joinCount++;
    this.#replayed = undefined;
    clearTimeout(this.#quietTimer);
    for (const unsubscribe of this.#unsubscribe) unsubscribe();
    this.view.dispose();
  }

  #onKeys(data: string): void {
    const model = this.#model;
    if (model.exitCode !== undefined) {
      if (data === '\r') void this.join();
      return;
    }
    if (model.pending?.waitsForEnter && data === '\x03') model.pending = undefined;
    if (model.pending?.waitsForEnter && data === '\r') {
      this.#typeWhenQuiet();
      model.pending = { ...model.pending, waitsForEnter: false };
    }
    this.#send(data);
  }

  #send(data: string): void {
    if (this.#replayed === undefined) this.#earlyKeys.push(data);
    else this.#input.send(data, this.#holdsCommands());
  }

  #write(data: string): void {
    if (data.endsWith('\r')) this.lastOutput.noteCommand();
    if (data.includes('\r')) this.#onCommand();
    this.isTyping = !data.endsWith('\r') && data !== '\x03';
    for (const piece of inputPieces(data)) {
      bridge
        .request('terminal:write', { id: this.#model.id, data: piece })
        .catch((error: Error) => (this.problem = reasonOf(error)));
    }
  }

  #paint(output: Output): void {
    const { id, data, at } = output;
    if (this.#replayed === undefined) return void this.#early.push(output);
    if (at < this.#replayed) return;
    this.view.terminal.write(data, () => {
      bridge.request('terminal:drawn', { id, count: data.length }).catch(logDefect);
      if (this.#model.pending) this.#typeWhenQuiet();
    });
  }

  #typeWhenQuiet(): void {
    clearTimeout(this.#quietTimer);
    this.#quietTimer = setTimeout(() => {
      this.#quietTimer = undefined;
      this.typePending();
    }, QUIET_MS);
  }
}

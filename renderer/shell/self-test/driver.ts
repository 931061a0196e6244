import type { ShellName } from '../../../app/contracts/ipc/terminals.ts';
import type { AppState } from '../../state/app.svelte.ts';
import { FAILED_NOTICE, notices } from '../../state/notices.svelte.ts';
import { currentConfirmation } from '../../ui/confirm.svelte.ts';

const WAIT_LIMIT_MS = 90_000;
const POLL_MS = 100;
const SHOWN_CHARACTERS = 600;
const ENTER = 13;

/** Types into the window's terminal, and waits for what a learner would wait for. */
export class Driver {
  readonly #app: AppState;
  /** Read from the stream, because the page holds only the rows that are in view. */
  #output = '';
  #failedCommand: string | undefined;

  constructor(app: AppState) {
    this.#app = app;
    app.bridge.on('terminal:data', ({ id, data }) => {
      if (id === app.terminals.active?.id) this.#output += data;
    });
    app.bridge.on('terminal:result', ({ result: { commandLine, exitCode, output } }) => {
      if (exitCode) this.#failedCommand = `${commandLine} ended with exit code ${exitCode}:\n${output}`;
    });
  }

  /** @throws as soon as something has failed, or else when the time is up */
  async waitFor(what: string, isThere: () => unknown): Promise<void> {
    const deadline = performance.now() + WAIT_LIMIT_MS;
    while (!isThere()) {
      const problem = this.#problem();
      if (problem) throw new Error(problem);
      if (performance.now() > deadline)
        throw new Error(`Timed out waiting for ${what}.\n${this.#output.slice(-SHOWN_CHARACTERS)}`);
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  }

  /** Replaces the terminal with one that runs this shell. */
  async startShell(shell: ShellName): Promise<void> {
    const { terminals } = this.#app;
    await this.#app.change({ shell });
    await terminals.closeActive();
    this.#output = '';
    await this.waitFor(shell, () => terminals.active?.shell === shell);
    await this.waitForPrompt();
  }

  /** Answers the question that an action asks first, and waits for its end. */
  async agreeTo(action: Promise<void>): Promise<void> {
    await this.waitFor('the question', currentConfirmation);
    this.#output = '';
    currentConfirmation()?.answer(true);
    await action;
    const failure = notices.shown.find(({ id }) => id === FAILED_NOTICE);
    if (failure) throw new Error(failure.message);
  }

  waitForOutput(text: string): Promise<void> {
    return this.waitFor(`"${text}" in the terminal`, () => this.#output.includes(text));
  }

  /** Only Orrery's own prompt counts: a start-up file may have started another program, which must get no keys. */
  waitForPrompt(): Promise<void> {
    return this.waitFor("the shell's prompt", () => {
      const terminal = this.#app.terminals.active;
      // sh marks no prompts, and reads none of the user's files.
      return terminal?.shell === 'sh' ? this.#output.endsWith('$ ') : terminal?.status.phase === 'prompt';
    });
  }

  /** @param expected a part of the command's output that is not in its line */
  async run(line: string, expected: string): Promise<void> {
    await this.waitForPrompt();
    const hasFocus = () => document.activeElement?.matches('.xterm-helper-textarea');
    const { terminals } = this.#app;
    terminals.focus();
    await this.waitFor('the terminal to take the focus', () => !terminals.active?.focusRequest && hasFocus());
    this.#output = '';
    typeLine(document.activeElement!, line);
    // sh reports no exit codes, so there only the next prompt shows that a command has failed.
    if (terminals.active?.shell === 'sh') {
      await this.waitForPrompt();
      if (!this.#output.includes(expected))
        throw new Error(`The command did not print "${expected}":\n${this.#output}`);
    }
    await this.waitForOutput(expected);
    await this.waitForPrompt();
  }

  #problem(): string | undefined {
    const { hosts, workspaces, terminals } = this.#app;
    const ended = hosts.find(({ state, restarts }) => state === 'failed' || restarts > 0);
    if (ended) return `The ${ended.name} process ended.`;
    if (terminals.active?.status.isConstrained) return 'A policy keeps PowerShell in constrained language mode.';
    const exitCode = terminals.active?.exitCode;
    if (exitCode !== undefined)
      return `The shell ended with exit code ${exitCode}.\n${this.#output.slice(-SHOWN_CHARACTERS)}`;
    return this.#failedCommand ?? workspaces.current?.error?.message;
  }
}

/** Unlike the system's key events, these arrive while another window is in front. */
function typeLine(input: Element, line: string): void {
  for (const key of line) {
    input.dispatchEvent(new KeyboardEvent('keydown', { key }));
    input.dispatchEvent(new KeyboardEvent('keypress', { key, charCode: key.charCodeAt(0) }));
    input.dispatchEvent(new KeyboardEvent('keyup', { key }));
  }
  for (const type of ['keydown', 'keyup'])
    input.dispatchEvent(new KeyboardEvent(type, { key: 'Enter', keyCode: ENTER }));
}

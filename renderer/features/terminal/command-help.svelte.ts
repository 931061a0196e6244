import type { CommandHelp, FinishedCommand } from '../../../app/contracts/explain/command-help.ts';
import { TYPED_COMMAND } from '../../../app/contracts/explain/command-output.ts';
import { logDefect } from '../../../app/shared/defect.ts';
import { shortenOutput } from '../../../app/shared/shorten-output.ts';
import type { CommandMark, ShellStatus } from '../../../app/contracts/ipc/terminals.ts';
import type { Bridge } from '../../bridge/bridge.ts';

/** A command that runs this long may be waiting for something that the learner does not see. */
const HANGING_MS = 4_000;

/** Output comes in bursts, and only the last line of one counts. */
const SETTLE_MS = 100;
/** How often to ask whether the failure behind the advice has ended. */
const RECHECK_MS = 2_000;
const TAIL_LENGTH = 2_000;
/** Spares the host a request for every line of a log. */
const MAY_BE_ERROR =
  /not found|No such file|pull|forbidden|refused|timed out|bad address|resolve|NXDOMAIN|^(?:curl|wget): /i;

/** These read no input. */
const ENDLESS = /\s(?:-w|--watch|port-forward)\b|\slogs\s.*(?:-f|--follow)\b/;

interface RunningCommand {
  readonly terminal: string;
  readonly commandLine: string;
  tail: string;
  /** It stays the subject, whatever is printed after it. */
  typedLine?: string;
}

/** The last complete line with text. What follows it is a prompt, with what is being typed. */
const newestLine = ({ tail }: RunningCommand): string =>
  tail
    .split('\n')
    .slice(0, -1)
    .findLast((line) => line.trim()) ?? '';

const UNFINISHED = {
  explanation:
    'The > means that the shell waits for more, often for a closing quote. Finish the command, or press Ctrl+C.',
  isUnfinished: true,
};
/** Of bash and zsh, at the start of a line or after the switch for bracketed paste. */
const CONTINUATION_PROMPT = /(?:[\r\n]|\[\?2004h)(?:d?quote)?> $/;
const PROMPT_MARK = ']633;B';

export interface ShownHelp extends CommandHelp {
  readonly terminal: string;
  /** The node on which the command ran. Its fix is typed only there. */
  readonly node?: string | undefined;
  /** A file that the command read while the editor had newer text. */
  readonly unsavedFile?: string;
  /** It is about a file or the cluster, and not about a mistake in the command line. */
  readonly mayBeTheTask?: boolean;
  /** It goes at the next prompt. */
  readonly isUnfinished?: boolean;
}

export interface HelpSources {
  readonly bridge: Pick<Bridge, 'on' | 'request'>;
  statusOf(terminal: string): ShellStatus | undefined;
  /** The current step asks for a command that fails. */
  isFailureExpected(): boolean;
  aboutSteps(): Pick<FinishedCommand, 'stepNames' | 'isCauseAsked'>;
  unsavedFileOf(commandLine: string, cwd: string | undefined): Promise<string | undefined>;
}

/** The advice on the latest command. It goes when the next command starts, when newer output makes it stale, or when its failure ends. */
export class CommandHelpState {
  shown = $state.raw<ShownHelp>();
  readonly #sources: HelpSources;
  readonly #unsubscribe: readonly (() => void)[];
  /** Answers to earlier turns are dropped. */
  #turn = 0;
  /** Noted at the start, because the failure itself may complete the step. */
  #wasFailureExpected = false;
  #hangTimer: ReturnType<typeof setTimeout> | undefined;
  #settleTimer: ReturnType<typeof setTimeout> | undefined;
  #recheckTimer: ReturnType<typeof setTimeout> | undefined;
  /** By terminal: a node's shell waits for a command. */
  readonly #isAtNodePrompt: Record<string, boolean | undefined> = {};
  #running: RunningCommand | undefined;
  /** Each terminal's latest command, whose times say which requests can be its own. */
  readonly #marks: Record<string, CommandMark> = {};

  constructor(sources: HelpSources) {
    this.#sources = sources;
    const { bridge } = sources;
    this.#unsubscribe = [
      bridge.on('terminal:command', (mark) => {
        this.#marks[mark.terminal] = mark;
        if (mark.endedAt === undefined) this.#onStart(mark);
      }),
      bridge.on('terminal:result', ({ id, result }) => {
        if (id === this.#running?.terminal) this.#running = undefined;
        this.dismiss();
        void this.#explain(id, result);
      }),
      bridge.on('terminal:status', ({ id, status }) => this.#onStatus(id, status)),
      // In a container's shell, a request that hangs prints nothing.
      bridge.on('traffic:requested', () => this.#running && this.#watchForHang()),
      bridge.on('terminal:data', ({ id, data }) => this.#onData(id, data)),
    ];
  }

  dismiss(): void {
    this.#turn++;
    this.shown = undefined;
    clearTimeout(this.#hangTimer);
    clearTimeout(this.#recheckTimer);
    clearTimeout(this.#settleTimer);
    this.#settleTimer = undefined;
  }

  dispose(): void {
    this.dismiss();
    for (const unsubscribe of this.#unsubscribe) unsubscribe();
  }

  /** A node's shell sends no marks, and a command that clears the screen leaves no result either. */
  #onStatus(terminal: string, { login }: ShellStatus): void {
    if (this.#isAtNodePrompt[terminal] && login?.isAtPrompt === false) this.dismiss();
    this.#isAtNodePrompt[terminal] = login?.isAtPrompt;
  }

  #recheckSoon(): void {
    clearTimeout(this.#recheckTimer);
    if (this.shown?.mayEnd) this.#recheckTimer = setTimeout(() => void this.#recheck(), RECHECK_MS);
  }

  async #recheck(): Promise<void> {
    const { shown } = this;
    const hasEnded = await this.#sources.bridge.request('help:has-ended').catch(logDefect);
    if (shown !== this.shown) return;
    if (hasEnded) this.dismiss();
    else this.#recheckSoon();
  }

  #onData(terminal: string, data: string): void {
    const phase = this.#sources.statusOf(terminal)?.phase;
    if (terminal === this.#running?.terminal) this.#follow(this.#running, data);
    if (phase === 'prompt' && CONTINUATION_PROMPT.test(data)) this.shown = { ...UNFINISHED, terminal };
    else if (this.shown?.isUnfinished && data.includes(PROMPT_MARK)) this.dismiss();
  }

  #follow(running: RunningCommand, data: string): void {
    running.tail = (running.tail + data).slice(-TAIL_LENGTH);
    if (!data.includes('\n')) return;
    if (ENDLESS.test(running.commandLine))
      running.typedLine ??= running.tail
        .split('\n')
        .slice(1, -1)
        .find((line) => TYPED_COMMAND.test(line));
    this.#settleTimer ??= setTimeout(() => {
      this.#settleTimer = undefined;
      const mayNeedAdvice = running.typedLine !== undefined || MAY_BE_ERROR.test(newestLine(running));
      if (mayNeedAdvice || this.shown?.terminal === running.terminal) this.#explainRunning();
    }, SETTLE_MS);
  }

  #explainRunning(): void {
    if (!this.#running) return;
    const { terminal, commandLine } = this.#running;
    void this.#explain(terminal, {
      commandLine,
      output: this.#running.typedLine ?? newestLine(this.#running),
      isRunning: true,
    });
  }

  #onStart({ terminal, commandLine }: CommandMark): void {
    this.dismiss();
    this.#wasFailureExpected = this.#sources.isFailureExpected();
    this.#running = { terminal, commandLine: shortenOutput(commandLine), tail: '' };
    this.#watchForHang();
  }

  #watchForHang(): void {
    clearTimeout(this.#hangTimer);
    this.#hangTimer = setTimeout(() => this.#explainRunning(), HANGING_MS);
  }

  async #explain(terminal: string, command: FinishedCommand): Promise<void> {
    const turn = ++this.#turn;
    const { cwd, kubeconfig, login } = this.#sources.statusOf(terminal) ?? {};
    const node = command.node ?? login?.node;
    // The mark of a command on a node is that of the whole login.
    const { startedAt, endedAt } = (command.node ? undefined : this.#marks[terminal]) ?? {};
    try {
      const steps = this.#sources.aboutSteps();
      const help = await this.#sources.bridge.request('help:explain', {
        ...command,
        startedAt,
        endedAt,
        cwd,
        kubeconfig,
        ...steps,
      });
      const unsavedFile =
        command.isRunning || command.node ? undefined : await this.#sources.unsavedFileOf(command.commandLine, cwd);
      if (turn !== this.#turn) return;
      if (unsavedFile) {
        const explanation = `${unsavedFile} has unsaved changes, so this command read the older text.`;
        this.shown = { terminal, explanation, unsavedFile, fix: command.commandLine };
      } else if (help && !(help.mayBeIntended && this.#wasFailureExpected)) {
        const mayBeTheTask = help.location !== undefined || (command.exitCode === 0 && !help.solvesNothing);
        const next = { ...help, terminal, node, ...(mayBeTheTask && { mayBeTheTask }) };
        // A running command is explained again and again. New advice would hide a cause that the learner has opened.
        if (JSON.stringify(next) !== JSON.stringify(this.shown)) this.shown = next;
        this.#recheckSoon();
      } else this.shown = undefined;
    } catch (error) {
      // An exam refuses the request, and a cluster that is starting cannot answer it. The real error is on screen.
      logDefect(error);
    }
  }
}

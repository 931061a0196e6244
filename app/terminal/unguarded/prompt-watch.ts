import type { Clock } from '../../base/clock/index.ts';
import type { Disposable } from '../../base/lifecycle/index.ts';
import type { ShellStatus } from '../../contracts/ipc/index.ts';
import { logDefect } from '../../shared/defect.ts';
import type { MultiplexerFolder } from '../multiplexers.ts';
import type { Screen } from '../screen.ts';
import { readProcesses } from './processes.ts';
import { promptProgram } from './prompt-programs.ts';
import { readReport } from './reports.ts';
import { survey, type Survey } from './survey.ts';

export interface PromptWatchOptions {
  readonly pid: number;
  readonly screen: Pick<Screen, 'status' | 'isCursorBehindText' | 'runningCommand'>;
  /** Undefined on Windows. */
  readonly folder: Pick<MultiplexerFolder, 'reports' | 'runningServers'> | undefined;
  readonly platform: string;
  readonly clock: Clock;
  readonly onLooked: () => void;
}

export type PromptStatus = Pick<ShellStatus, 'unguarded' | 'kubeconfig' | 'hasGuardedPanes'>;

/** Most commands end sooner, and cost nothing. One that prints all the time costs two runs of ps a second. */
const LOOK_AFTER_MS = 500;
const NOTHING: Survey = { suspects: [], panes: [] };

/**
 * Notices a prompt in one terminal at which the guard does not run.
 *
 * Invariants
 * 1. It looks only after output, and only while the terminal's marks tell of no prompt and no login to a node.
 * 2. A program is unguarded once it has waited at two looks in a row, because a shell also waits while it starts.
 *    It stays so while it runs commands, until it ends or reports.
 */
export class PromptWatch implements Disposable {
  readonly #options: PromptWatchOptions;
  #survey = NOTHING;
  #unguardedPids: readonly number[] = [];
  #timer: Disposable | undefined;
  #isLooking = false;
  #hasNewOutput = false;
  #disposed = false;

  constructor(options: PromptWatchOptions) {
    this.#options = options;
  }

  /** What the marks cannot tell. It overrides them. */
  get status(): PromptStatus {
    if (this.#areMarksEnough) return {};
    const { suspects, panes } = this.#survey;
    const found = suspects.find(({ pid }) => this.#unguardedPids.includes(pid));
    const kubeconfig = panes.find((pane) => pane.kubeconfig)?.kubeconfig;
    return {
      ...(found && { unguarded: { program: found.program, within: found.within } }),
      ...(kubeconfig && { kubeconfig }),
      ...(panes.length > 0 && { hasGuardedPanes: true }),
    };
  }

  noteOutput(): void {
    this.#hasNewOutput = true;
    if (this.#areMarksEnough) this.#survey = NOTHING;
    else this.#lookSoon();
  }

  dispose(): void {
    this.#disposed = true;
    this.#timer?.dispose();
  }

  get #areMarksEnough(): boolean {
    const { phase, login } = this.#options.screen.status;
    return phase === 'prompt' || login !== undefined;
  }

  #lookSoon(): void {
    if (this.#isLooking || this.#disposed) return;
    this.#timer ??= this.#options.clock.schedule(LOOK_AFTER_MS, () => {
      this.#timer = undefined;
      if (!this.#areMarksEnough) this.#look().catch(logDefect);
    });
  }

  async #look(): Promise<void> {
    this.#isLooking = true;
    this.#hasNewOutput = false;
    const found = await this.#takeSurvey().finally(() => (this.#isLooking = false));
    if (this.#disposed || this.#areMarksEnough) return;
    const waitedBefore = this.#survey.suspects.filter(({ isWaiting }) => isWaiting).map(({ pid }) => pid);
    this.#unguardedPids = found.suspects
      .filter(({ pid, isWaiting }) => this.#unguardedPids.includes(pid) || (isWaiting && waitedBefore.includes(pid)))
      .map(({ pid }) => pid);
    this.#survey = found;
    this.#options.onLooked();
    const isUndecided = found.suspects.some(({ pid, isWaiting }) => isWaiting && !this.#unguardedPids.includes(pid));
    if (isUndecided || this.#hasNewOutput) this.#lookSoon();
  }

  async #takeSurvey(): Promise<Survey> {
    const { pid, screen, folder, platform } = this.#options;
    const [processes, servers = []] = await Promise.all([readProcesses(platform), folder?.runningServers()]);
    if (!processes || !folder) return this.#surveyByCommandLine();
    const { isCursorBehindText } = screen;
    return survey({
      pid,
      processes,
      servers,
      isCursorBehindText,
      reportOf: (process) => readReport(folder.reports, process),
    });
  }

  /** A guarded shell ends the command that started it with its first mark. So one that still runs has no guard. */
  #surveyByCommandLine(): Survey {
    const { pid, screen } = this.#options;
    const words = screen.runningCommand?.match(/"[^"]*"|'[^']*'|[^\s&]+/g) ?? [];
    const program = promptProgram(words.map((word) => word.replaceAll(/^["']|["']$/g, '')));
    if (!program) return NOTHING;
    return { suspects: [{ pid, program: program.name, isWaiting: screen.isCursorBehindText }], panes: [] };
  }
}

import type { Clock } from '../../base/clock/index.ts';
import { DisposableStore, unlessAborted } from '../../base/lifecycle/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import type { Prediction, ShownLine } from '../../contracts/practice/index.ts';
import { htmlOfText } from '../../course/loader/text.ts';
import type { ScriptShellOptions } from '../../course/solution-shell/script-shell.ts';
import { solutionRunner } from '../../course/solution-shell/solution-runner.ts';
import type { Explanations } from '../../explain/explanations.ts';
import { letTimePass } from '../../grading/settle.ts';
import { logDefect } from '../../shared/defect.ts';
import { NO_RULES } from '../../workspaces/gate.ts';
import type { OpenStep } from '../../workspaces/step-brief.ts';
import type { Activity } from '../../workspaces/workspace-kind.ts';
import { TaskRun } from '../tasks/task-run.ts';
import type { SituationAttempt } from './situation-attempt.ts';
import { SituationPlay, type CommandResult } from './situation-play.ts';

/** Real time, in which the learner reads a line and finds its effect on the map. */
const READING_MS = 1_000;
/** A wait is skipped in steps, so that the map shows what happens in it. */
const SKIP = { stepMs: 5_000, pauseMs: 150 };
const RECOVERY = { tries: 12, everyMs: 15_000 };

interface SituationActivityOptions {
  readonly attempt: SituationAttempt;
  readonly cluster: Cluster;
  readonly shell: ScriptShellOptions;
  readonly clock: Clock;
  readonly notify: (notice: Notice) => void;
}

/** A situation on the shown cluster, at a pace that the learner can follow. */
export class SituationActivity implements Activity {
  readonly rules = NO_RULES;
  readonly #options: SituationActivityOptions;
  readonly #task: TaskRun;
  readonly #play: SituationPlay;
  readonly #abort = new AbortController();
  readonly #life = new DisposableStore();
  #explanations: Explanations | undefined;
  #visits: Awaited<ReturnType<SituationPlay['findVisits']>> | undefined;
  #command: Promise<unknown> | undefined;

  constructor(options: SituationActivityOptions) {
    const { attempt, cluster, shell, clock, notify } = options;
    this.#options = options;
    this.#task = new TaskRun({ drawn: attempt.drawn, cluster, clock, notify, files: shell.cwd });
    this.#play = new SituationPlay(attempt.drawn, {
      task: this.#task,
      run: (command) => (this.#command = this.#run(command)),
      wait: (ms) => this.#skip(ms),
      show: (lines) => this.#show(lines),
    });
  }

  async start(): Promise<void> {
    await this.#task.start();
    // The learner has gone back in time.
    if (this.#visits) return this.#options.attempt.noteChange(false);
    this.#visits = await this.#play.findVisits();
    this.#sendVisitors();
  }

  onConnect(explanations: Explanations): void {
    const { attempt, cluster } = this.#options;
    this.#explanations = explanations;
    this.#life.add(explanations.journeys.onEffect((effect) => effect === 'change' && attempt.noteChange(true)));
    const onNodes = cluster.capability('nodeShell')?.onWillRun?.(() => attempt.noteChange(false));
    if (onNodes) this.#life.add(onNodes);
    this.#sendVisitors();
  }

  openStep(): OpenStep {
    const { title, statement, questions } = this.#options.attempt.drawn.text;
    const asked = questions.map(({ ask, options }) => `- ${ask} (${options.join(', ')})`);
    return { title, html: statement + htmlOfText(asked.join('\n')), question: undefined, checks: [] };
  }

  async play(prediction: Prediction): Promise<void> {
    const { attempt } = this.#options;
    if (attempt.phase === 'playing') return;
    attempt.commit(prediction);
    await this.#perform('asking', async () => {
      await this.#play.play();
      // The map then counts the visitors of the moment in question, without those of the wait.
      this.#sendVisitors();
      await this.#skip(SKIP.stepMs);
      const observed = await this.#play.observe();
      const podNotes = await this.#play.podNotes();
      this.#abort.signal.throwIfAborted();
      // Reading a log is no part of what happened.
      this.#explanations?.journeys.forgetCall();
      attempt.judge(observed, podNotes);
    });
  }

  async repair(): Promise<void> {
    const { attempt } = this.#options;
    if (attempt.phase !== 'played') return;
    attempt.update({ phase: 'repairing' });
    await this.#perform('not-repaired', async () => {
      await this.#play.repair();
      const hasRecovered = await this.#recovers();
      const oldAddress = this.#visits?.[0]?.to;
      if (hasRecovered) this.#visits = await this.#play.findVisits();
      this.#abort.signal.throwIfAborted();
      this.#sendVisitors();
      const address = this.#visits?.[0]?.to;
      const newAddress = address === oldAddress ? undefined : address;
      attempt.update({ phase: hasRecovered ? 'repaired' : 'not-repaired', newAddress });
    });
  }

  async leave(): Promise<void> {
    this.#abort.abort();
    this.#life.dispose();
    await this.#task.leave();
    // A `lab` command that is under way would otherwise reach the next cluster.
    await this.#command?.catch(logDefect);
  }

  async #perform(phaseOnError: SituationAttempt['phase'], work: () => Promise<void>): Promise<void> {
    const { attempt, cluster } = this.#options;
    const { signal } = this.#abort;
    cluster.capability('time')?.setSpeed(1);
    cluster.capability('time')?.resume();
    try {
      await unlessAborted(work(), signal);
    } catch (error) {
      if (signal.aborted) return;
      attempt.update({ phase: phaseOnError });
      throw error;
    }
  }

  async #recovers(): Promise<boolean> {
    for (let tries = 0; tries < RECOVERY.tries; tries++) {
      await this.#skip(RECOVERY.everyMs);
      if (await this.#play.isHealthy()) return true;
    }
    return false;
  }

  #sendVisitors(): void {
    const [first, ...others] = this.#visits ?? [];
    if (!first) return;
    const isFromEverywhere = others.some(({ to, from }) => to === first.to && from !== first.from);
    this.#explanations?.visitors.start(isFromEverywhere ? { to: first.to } : first);
  }

  async #run(commandLine: string): Promise<CommandResult> {
    const { shell, clock, attempt } = this.#options;
    this.#abort.signal.throwIfAborted();
    const mark = { terminal: attempt.key, commandLine, startedAt: clock.now() };
    let output = '';
    this.#explanations?.journeys.mark(mark);
    const code = await solutionRunner({ ...shell, keepsLongOutput: true, onOutput: (text) => (output = text) })(
      commandLine,
    );
    this.#explanations?.journeys.mark({ ...mark, endedAt: clock.now() });
    return { code, output: output.replaceAll('\r', '') };
  }

  async #show(lines: readonly ShownLine[]): Promise<void> {
    const { attempt, clock } = this.#options;
    const { signal } = this.#abort;
    signal.throwIfAborted();
    attempt.update(attempt.phase === 'repairing' ? { repairLines: lines } : { lines });
    await clock.sleep(READING_MS, signal);
  }

  async #skip(ms: number): Promise<void> {
    const { cluster, clock } = this.#options;
    for (let left = ms; left > 0; left -= SKIP.stepMs) {
      await clock.sleep(SKIP.pauseMs, this.#abort.signal);
      await letTimePass(cluster, Math.min(left, SKIP.stepMs), clock);
    }
  }
}

import type { Clock } from '../../base/clock/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { NotSimulated } from '../../contracts/explain/not-simulated.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import type { Answer, RepOutcome, TaskResult } from '../../contracts/practice/index.ts';
import { CheckLoop } from '../../course/run/check-loop.ts';
import type { ScriptShellOptions } from '../../course/solution-shell/script-shell.ts';
import type { Explanations } from '../../explain/explanations.ts';
import { Turns, type Disposable } from '../../base/lifecycle/index.ts';
import type { AppCommands } from '../../lab-server/lab-command.ts';
import { logDefect } from '../../shared/defect.ts';
import type { AssistanceRules } from '../../workspaces/gate.ts';
import type { OpenStep } from '../../workspaces/step-brief.ts';
import type { Activity } from '../../workspaces/workspace-kind.ts';
import { TaskRun, type TaskRunOptions } from '../tasks/task-run.ts';
import { onLearnersChange } from './learners-change.ts';
import { remarksOn } from './remarks.ts';
import type { RepAttempt } from './rep-attempt.ts';
import { playSolution } from './solution-player.ts';
import { typedAnswer } from './typed-answer.ts';

/** After the learner's last change, the cluster gets this long to act on it before the work counts as wrong. */
const SETTLE_MS = 4_000;

interface RepActivityOptions {
  readonly attempt: RepAttempt;
  readonly cluster: Cluster;
  /** Its `cwd` is the learner's folder. */
  readonly shell: ScriptShellOptions;
  readonly drafts?: TaskRunOptions['drafts'];
  readonly clock: Clock;
  readonly notify: (notice: Notice) => void;
}

/** An attempt on one cluster. It is graded as a task is, but all the time, so that it ticks itself. */
export class RepActivity implements Activity {
  readonly rules: AssistanceRules;
  readonly commands: AppCommands = { answer: (words) => this.#answerFromTerminal(words) };
  readonly #options: RepActivityOptions;
  readonly #run: TaskRun;
  readonly #loop: CheckLoop;
  readonly #turns = new Turns();
  readonly #abort = new AbortController();
  #playing: Promise<unknown> | undefined;
  #firstResult: TaskResult | undefined;
  #changes: Disposable | undefined;
  #changedAt: number | undefined;

  constructor(options: RepActivityOptions) {
    const { attempt, cluster, shell, drafts, clock, notify } = options;
    const { drawn } = attempt;
    this.#options = options;
    this.#run = new TaskRun({ drawn, cluster, clock, notify, drafts, files: shell.cwd, tools: shell.folders.tools });
    this.rules = repRules(attempt);
    // A round that fails, as while the learner goes back in time, is followed by the next.
    this.#loop = new CheckLoop(clock, async () => attempt.isWatched && this.#grade().catch(logDefect));
  }

  async start(): Promise<void> {
    const { cluster, clock } = this.#options;
    this.#changes ??= onLearnersChange(cluster, () => (this.#changedAt = clock.now()));
    await this.#run.start();
    this.#loop.poke();
  }

  onConnect({ rehearsals }: Explanations): void {
    this.#run.rehearsals = rehearsals;
  }

  onClusterChange(): void {
    this.#loop.poke();
  }

  /** A rep shows no checks, because their names would give it away. */
  openStep(): OpenStep {
    const { summary, statement } = this.#options.attempt.drawn;
    return { title: summary.title, html: statement.html, question: statement.question, checks: [] };
  }

  async answer(answer: Answer): Promise<void> {
    if (this.#options.attempt.hasEnded) return;
    this.#options.attempt.give(answer);
    await this.#grade();
  }

  giveUp(): Promise<void> {
    return this.#grade('gave-up');
  }

  async playSolution(): Promise<void> {
    const { attempt, cluster, shell, clock } = this.#options;
    const { signal } = this.#abort;
    if (this.#playing) return;
    attempt.setReplay({ state: 'playing', output: '' });
    const playing = (this.#playing = playSolution(attempt.drawn.task.solve ?? [], { shell, cluster, clock, signal }));
    try {
      attempt.setReplay({ state: 'played', output: await playing });
    } catch (error) {
      if (signal.aborted) return;
      this.#playing = undefined;
      attempt.setReplay(undefined);
      throw error;
    }
  }

  async leave(): Promise<void> {
    this.#abort.abort();
    this.#loop.dispose();
    this.#changes?.dispose();
    await this.#run.leave();
    await this.#playing?.catch(logDefect);
  }

  #grade(reason?: RepOutcome['reason']): Promise<void> {
    const { attempt, clock } = this.#options;
    const run = this.#run;
    const { signal } = this.#abort;
    return this.#turns.take(async () => {
      if (signal.aborted || (reason && attempt.hasEnded)) return;
      // An answer that arrives during this round is judged by the next.
      const { answer } = attempt;
      const changedAt = this.#changedAt;
      const isSettled = changedAt !== undefined && (reason !== undefined || clock.now() - changedAt >= SETTLE_MS);
      const checks = await run.gradeNow(answer, { isHurried: false });
      if (signal.aborted || answer !== attempt.answer) return;
      this.#firstResult ??= checks;
      const hasTried = isSettled && changedAt === this.#changedAt;
      attempt.remark(remarksOn(checks.checks, this.#firstResult.checks, hasTried), checks.checks);
      attempt.judge(checks, run.results, reason);
    });
  }

  async #answerFromTerminal(words: readonly string[]): Promise<string> {
    const { attempt } = this.#options;
    const { question } = attempt.drawn.statement;
    if (!question) throw new Error('this rep asks no question. It ticks itself when the cluster is as it says.');
    if (attempt.hasEnded) throw new Error('this rep has ended. Only the first answer counts.');
    await this.answer(typedAnswer(words, question));
    const asked = attempt.drawn.task.checks.find((check) => check.answer)!;
    return attempt.replyToUnclearAnswer ?? (this.#run.results.get(asked.id)?.passed ? 'Correct.' : 'Not quite.');
  }
}

/** As in a practice task, Why counts as help. So does a power switch, unless the rep's own solution uses one. */
function repRules(attempt: RepAttempt): AssistanceRules {
  const switchesOn = attempt.drawn.task.solve?.some((line) => typeof line === 'string' && line.startsWith('lab '));
  return {
    verdict(assistance) {
      const isHelp = assistance === 'diagnosis' || (assistance === 'repair' && !switchesOn);
      return isHelp && !attempt.hasEnded && !attempt.wasHelped ? 'counts-as-help' : 'allow';
    },
    countHelp: () => attempt.countHelp(),
    // An image that fails to pull may be the fault to find.
    allowsPush: (channel, value) => !(channel === 'not-simulated' && (value as NotSimulated).unknownImage),
  };
}

import { setMaxListeners } from 'node:events';
import path from 'node:path';
import type { Clock } from '../../base/clock/index.ts';
import { OrreryError, toErrorData } from '../../base/errors/index.ts';
import { folderWithin } from '../../base/files/within.ts';
import { Turns, unlessAborted } from '../../base/lifecycle/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import type { Check } from '../../contracts/lab/index.ts';
import type { Task } from '../../contracts/lab/task.ts';
import { TASK_HOME, TASK_HOST, type Answer, type TaskResult } from '../../contracts/practice/index.ts';
import { namesOfNodes } from '../../course/place.ts';
import { layOutTexts } from '../../course/workspace.ts';
import { milliseconds } from '../../grading/checks/duration.ts';
import type { CheckContext } from '../../grading/checks/index.ts';
import { readsWrites } from '../../grading/checks/writes.ts';
import { installExpectedFalco } from '../../grading/earlier-falco.ts';
import { act, type ActionContext } from '../../grading/faults/actions.ts';
import { Grader, type Results } from '../../grading/grader.ts';
import { hurry } from '../../grading/pace.ts';
import { Scene, type Goal } from '../../grading/scene.ts';
import { letTimePass, settle } from '../../grading/settle.ts';
import { BEING_SET_UP, enterCluster, loadImages, READY } from '../real-cluster/entry.ts';
import type { DrawnTask } from './draw.ts';
import { leftBehind } from './general-rules.ts';
import { scoreTask } from './score.ts';

/** The last command takes effect, and a resumed cluster gets its Service rules back. */
export const FIRST_WAIT_MS = 10_000;
const SIMULATED_PACE = { firstMs: FIRST_WAIT_MS, strideMs: 25_000, graceMs: 60_000 };
/** Here the learner waits for the verdict. */
const REAL_PACE = { firstMs: 3_000, strideMs: 3_000, graceMs: 30_000 };
/** Saved clusters keep a task's captured values under this key. */
const GOAL_ID = 'task';

/** A function is asked again in every round. */
type AnswerSource = Answer | undefined | (() => Promise<Answer | undefined>);

interface GradingOptions {
  /** How much of the cluster's time may pass while a check fails. */
  readonly waitMs?: number;
  /** A check failed, and the learner went on working before the grading ended. */
  readonly onAmended?: () => void;
}

export interface TaskRunOptions {
  readonly drawn: DrawnTask;
  readonly cluster: Cluster;
  /** The folder in which the learner works. */
  readonly files: string;
  /** The editor's unsaved texts in that folder. */
  readonly drafts?: CheckContext['drafts'];
  /** The folder with the bundled kubectl, which renders overlays. */
  readonly tools?: string | undefined;
  /** The learner works on the task's host instead, and its files are put there. */
  readonly examConditions?: boolean;
  /** Overwrites the learner's changes to the task's files. */
  readonly freshFiles?: boolean;
  /** Real time. */
  readonly clock: Clock;
  /** The time that checks see on a cluster that reports none. By default, real time. */
  readonly now?: () => number;
  readonly notify: (notice: Notice) => void;
}

/**
 * One task on one cluster. Nothing is checked until it is graded.
 *
 * Invariants
 * 1. A cluster is set up once. A note stored with it says so, and keeps the captured values.
 * 2. Set-up and grading take turns. Starting again or leaving aborts the turn in progress.
 */
export class TaskRun {
  rehearsals: CheckContext['rehearsals'];
  readonly drawn: DrawnTask;
  readonly #options: TaskRunOptions;
  readonly #goal: Goal & Pick<Task, 'checks' | 'constraints'>;
  readonly #scene: Scene;
  readonly #grader: Grader;
  readonly #turns = new Turns();
  #abort = new AbortController();
  #isReady = false;
  #hasLeft = false;

  constructor(options: TaskRunOptions) {
    const { drawn, files, freshFiles = false, notify } = options;
    const { id, checks, capture, solve } = drawn.task;
    // A rule that cannot be checked is not reported as kept.
    const constraints = drawn.task.constraints.filter((one) => options.cluster.provider === 'sim' || !readsWrites(one));
    this.drawn = drawn;
    this.#options = options;
    folderWithin(path.dirname(files), path.basename(files));
    if (!options.examConditions) layOutTexts(drawn.task.files, files, freshFiles);
    this.#goal = { id: GOAL_ID, checks, constraints, capture, solve };
    this.#scene = new Scene({ id, steps: [], faults: [] }, () => this.context(), notify);
    this.#grader = new Grader(this.#scene);
  }

  /** The node on which the learner works. Undefined: in the computer's own shell. */
  get host(): string | undefined {
    return this.#options.examConditions ? TASK_HOST : undefined;
  }

  /** Of the last grading. */
  get results(): Results {
    return this.#grader.resultsOf(this.#goal);
  }

  /** Sets the cluster up, or resumes on it. Call it when the cluster is up, and whenever it was replaced. */
  async start(): Promise<void> {
    if (this.#options.cluster.provider === 'context')
      throw new OrreryError('task-setup', 'Tasks run only on the simulated cluster and on kind.');
    if (this.#hasLeft) return;
    this.#interrupt();
    try {
      const setUp = this.#inTurn(() => this.#setUp());
      this.#options.cluster.capability('ownership')?.holdTerminal(setUp);
      await setUp;
    } catch (error) {
      throw new OrreryError('task-setup', `The task could not be set up: ${toErrorData(error).message}`, {
        cause: error,
      });
    }
    // A later start may have interrupted this one.
    await this.#turns.over;
  }

  /** Grades the state that the cluster settles in: time passes, so that a rollout in progress costs no points. */
  async grade(answer?: AnswerSource, options: GradingOptions = {}): Promise<TaskResult> {
    const result = await this.#inTurn(async () => {
      if (!this.#isReady) return undefined;
      const score = scoreTask(this.#goal, await this.#settledResults(answer, options), { isOver: true });
      // The score stands even if a real cluster cannot be listed once more.
      const changes = await leftBehind(this.drawn.task, score, this.context()).catch(() => []);
      return changes.length > 0 ? { ...score, leftBehind: changes } : score;
    });
    if (!result)
      throw new OrreryError('task-not-graded', 'The task was not graded: its cluster is starting or was closed.');
    return result;
  }

  /** Grades the cluster as it is at this moment. @param isHurried false while the learner watches its clock */
  async gradeNow(answer?: AnswerSource, { isHurried = true } = {}): Promise<TaskResult> {
    return scoreTask(this.#goal, await this.#round(answer, this.context(), isHurried));
  }

  /** What the task's checks and actions run against. */
  context(): ActionContext & CheckContext {
    const { cluster, clock, now } = this.#options;
    const { folder, manifests } = this.drawn.setup;
    return {
      cluster,
      clock,
      folder,
      manifests,
      files: this.#options.files,
      drafts: this.#options.drafts,
      host: this.host,
      tools: this.#options.tools,
      vars: namesOfNodes(cluster),
      signal: this.#abort.signal,
      rehearsals: this.rehearsals,
      traceFrom: 0,
      captured: this.#scene.note.captured[GOAL_ID],
      given: undefined,
      wantsFindings: true,
      now: now?.() ?? clock.now(),
      memory: new Map(),
    };
  }

  async leave(): Promise<void> {
    this.#hasLeft = true;
    this.#abort.abort();
    await this.#turns.over;
    this.#options.cluster.capability('ownership')?.leave();
  }

  /** On a real cluster, deletes what the attempt created. */
  async cleanUp(): Promise<void> {
    const { cluster } = this.#options;
    this.#interrupt();
    const { signal } = this.#abort;
    await this.#turns.take(async () => {
      await enterCluster(cluster, this.drawn, { signal });
      await cluster.capability('ownership')?.clear({ signal });
    });
  }

  get #pace(): typeof REAL_PACE {
    return this.#options.cluster.provider === 'sim' ? SIMULATED_PACE : REAL_PACE;
  }

  async #setUp(): Promise<void> {
    const { cluster, clock, notify } = this.#options;
    const { signal } = this.#abort;
    this.#grader.clear();
    const isReal = cluster.provider !== 'sim';
    if (isReal) notify(BEING_SET_UP);
    const outdated = await enterCluster(cluster, this.drawn, { signal });
    const isResumed = this.#scene.recall();
    for (const name of outdated) delete this.#scene.note.captured[GOAL_ID]?.[name];
    await installExpectedFalco(this.drawn.task, cluster);
    if (!isResumed) {
      await loadImages(cluster, this.drawn, signal);
      this.#putFilesOnHost();
      await act(this.drawn.setup.actions, this.context());
      await settle(cluster, clock, signal);
      signal.throwIfAborted();
      this.#scene.note.states = {};
      this.#scene.save();
    }
    await this.#scene.capture(this.#goal);
    // Otherwise the learner's first change would belong to the same moment as the set-up.
    if (!isResumed) await cluster.capability('time')?.advance(1);
    signal.throwIfAborted();
    this.#isReady = true;
    if (isReal) notify(READY);
  }

  #putFilesOnHost(): void {
    const { host } = this;
    if (host === undefined) return;
    for (const [name, text] of Object.entries(this.drawn.task.files))
      this.#options.cluster.capability('nodeShell')?.writeFile?.(host, `${TASK_HOME}/${name}`, text);
  }

  async #settledResults(
    answer: AnswerSource,
    { waitMs = this.#pace.graceMs, onAmended }: GradingOptions,
  ): Promise<Results> {
    const { signal } = this.#abort;
    const { cluster, clock } = this.#options;
    const { firstMs, strideMs } = this.#pace;
    const time = cluster.capability('time');
    const all = [...this.#goal.checks, ...this.#goal.constraints];
    const wasPaused = time?.state.paused;
    if (wasPaused) time.resume();
    this.#grader.clear();
    try {
      const startedAt = clock.now();
      const workAtStart = learnersWork(cluster);
      await letTimePass(cluster, firstMs, clock, signal);
      for (let advanced = firstMs; ; advanced += strideMs) {
        signal.throwIfAborted();
        // Real time also passes while the checks run.
        const waited = time ? advanced : clock.now() - startedAt;
        const results = await this.#round(answer, this.context());
        signal.throwIfAborted();
        if (advanced > firstMs && learnersWork(cluster) !== workAtStart) onAmended?.();
        if (all.every((check) => results.get(check.id)?.passed || waited >= graceOf(check, waitMs))) return results;
        await letTimePass(cluster, strideMs, clock, signal);
      }
    } finally {
      if (wasPaused && !signal.aborted) time.pause();
    }
  }

  async #round(answer: AnswerSource, context: CheckContext, isHurried = true): Promise<Results> {
    const goal = this.#goal;
    // A request whose packets are dropped would wait for its timeout in real time.
    const sendsRequests = [...goal.checks, ...goal.constraints].some(({ http }) => http);
    const hurried = hurry(isHurried && sendsRequests ? context.cluster.capability('time') : undefined);
    await this.#grader.gradeWork(goal, context, { isScored: true }).finally(() => hurried.dispose());
    const question = goal.checks.find((check) => check.answer);
    if (question) {
      const given = typeof answer === 'function' ? await answer() : answer;
      await this.#grader.grade(goal, question, { ...this.context(), signal: context.signal, given });
    }
    return this.results;
  }

  /** @returns undefined if the turn was aborted */
  #inTurn<T>(work: () => Promise<T>): Promise<T | undefined> {
    const { signal } = this.#abort;
    return this.#turns.take(async () => (signal.aborted ? undefined : unlessAborted(work(), signal)));
  }

  /** A check that waits for a cluster that is gone would never end. */
  #interrupt(): void {
    this.#isReady = false;
    this.#abort.abort();
    this.#abort = new AbortController();
    // The checks of a round list their kinds at once.
    setMaxListeners(0, this.#abort.signal);
  }
}

/** A count of what the learner has done that can change a simulated cluster. Checks write too, but with other programs. */
function learnersWork(cluster: Cluster): number {
  const writes = cluster.capability('snapshots')?.writes() ?? [];
  const own = writes.filter(({ program }) => program === 'kubectl' || program === 'helm');
  return own.length + (cluster.capability('nodeShell')?.linesEntered?.() ?? 0);
}

function graceOf({ within, over }: Check, waitMs: number): number {
  return Math.max(waitMs, milliseconds(within ?? '0s')) + milliseconds(over?.duration ?? '0s');
}

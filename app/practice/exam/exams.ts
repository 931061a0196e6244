import type { Clock } from '../../base/clock/index.ts';
import { OrreryError, toErrorData } from '../../base/errors/index.ts';
import { failedRuns } from '../../base/lifecycle/failed-runs.ts';
import { Emitter, Turns, type Disposable } from '../../base/lifecycle/index.ts';
import { ATTEMPTS_WITH_CLUSTERS, EXAM_MINUTES, type ExamTaskRef } from '../../contracts/ipc/exams.ts';
import type { ExamId, TaskResult } from '../../contracts/practice/index.ts';
import type { PracticeHistory, TaskLibrary } from '../index.ts';
import { outcomeOf } from '../tasks/score.ts';
import type { AttemptStore } from './attempt-store.ts';
import { ATTEMPT_VERSION, attemptSchema, canRegrade, needsGrading, type Attempt, type AttemptTask } from './attempt.ts';
import { drawExam } from './draw.ts';

/** The workspace of each task. `free` and `remove` close it first. */
export interface TaskWorkspaces {
  close(ref: ExamTaskRef): Promise<void>;
  /** Leaves the saved cluster unchanged. */
  grade(ref: ExamTaskRef, task: AttemptTask): Promise<TaskResult>;
  free(ref: ExamTaskRef): Promise<void>;
  remove(ref: ExamTaskRef): Promise<void>;
}

export interface ExamsOptions {
  readonly attempts: AttemptStore;
  readonly library: Pick<TaskLibrary, 'summaries' | 'source'>;
  readonly history: Pick<PracticeHistory, 'lastMetAt' | 'record'>;
  readonly workspaces: TaskWorkspaces;
  /** Real time. */
  readonly clock: Clock;
  /** Identifies this launch of the app. */
  readonly launch: string;
  readonly warn: (title: string, error: unknown) => void;
}

/** Timers stand still while a laptop sleeps, so one long timer would miss the deadline. */
const DEADLINE_POLL_MS = 1_000;
const SAVE_RETRY_MS = 10_000;
const MAX_GRADING_RUNS = 2;

export const taskRefs = ({ id, tasks }: Attempt): ExamTaskRef[] =>
  tasks.map((_, index) => ({ attempt: id, number: index + 1 }));

/**
 * The life of mock exam attempts.
 *
 * ```
 *   start ──▶ running ──finish, deadline──▶ grading ──▶ finished
 * ```
 *
 * Invariants
 * 1. At most one attempt is not finished.
 * 2. Every change is on disk before it is announced. After a crash, grading goes on with the tasks that are left.
 * 3. A task's result is written once.
 */
export class Exams {
  readonly #options: ExamsOptions;
  readonly #turns = new Turns();
  readonly #onDidChange = new Emitter<void>();
  readonly onDidChange = this.#onDidChange.event;
  #timer: Disposable | undefined;
  #isDisposed = false;

  constructor(options: ExamsOptions) {
    this.#options = options;
  }

  /** Resolves when the grading and deleting that were asked for have ended. */
  get idle(): Promise<void> {
    return this.#turns.over;
  }

  /** Does what is due for the unfinished attempt: watches its deadline, ends it or grades it. */
  resume(): void {
    this.#timer?.dispose();
    const attempt = this.#unfinished;
    if (!attempt || this.#isDisposed) return;
    const remainingMs = attempt.deadline - this.#options.clock.now();
    try {
      if (attempt.state === 'grading') this.#turns.take(() => this.#grade(attempt.id)).catch(this.#retryLater);
      else if (remainingMs <= 0) this.finish(attempt.id);
      else {
        this.#followClockBack(attempt);
        this.#resumeIn(Math.min(remainingMs, DEADLINE_POLL_MS));
      }
    } catch (error) {
      this.#retryLater(error);
    }
  }

  get(id: string): Attempt {
    const attempt = this.#options.attempts.find(id);
    if (attempt) return attempt;
    throw new OrreryError('no-attempt', 'This mock exam no longer exists.');
  }

  task({ attempt, number }: ExamTaskRef): AttemptTask {
    const task = this.get(attempt).tasks[number - 1];
    if (task) return task;
    throw new OrreryError('no-task', `This mock exam has no task ${number}.`);
  }

  start(exam: ExamId, seed: number, examConditions = false): Promise<Attempt> {
    const { attempts, library, history, workspaces, clock } = this.#options;
    return this.#turns.take(async () => {
      this.#requireNoneUnfinished();
      const entries = drawExam({ exam, seed, tasks: library.summaries, lastMetAt: (id) => history.lastMetAt(id) });
      const startedAt = clock.now();
      const attempt = attemptSchema.parse({
        version: ATTEMPT_VERSION,
        id: attempts.nextId(),
        exam,
        seed,
        examConditions,
        state: 'running',
        startedAt,
        deadline: startedAt + EXAM_MINUTES * 60_000,
        tasks: entries.map(({ summary, ...entry }) => ({ ...summary, ...entry })),
      });
      // An attempt whose folder was deleted by hand leaves workspaces with these ids.
      for (const ref of taskRefs(attempt)) await workspaces.remove(ref);
      attempts.create(
        attempt,
        attempt.tasks.map(({ id }) => library.source(id)),
      );
      this.#onDidChange.fire();
      this.resume();
      return attempt;
    });
  }

  get finished(): Attempt[] {
    return this.#options.attempts.all.filter(({ state }) => state === 'finished');
  }

  /** Adds the imported attempts that are not here yet. Their tasks get the text that this version ships. */
  merge(imported: readonly Attempt[]): void {
    const { attempts, library } = this.#options;
    const sourceOf = ({ id }: AttemptTask): string =>
      library.summaries.some((task) => task.id === id) ? library.source(id) : '';
    for (const attempt of imported) {
      const isKnown = attempts.all.some(
        ({ seed, startedAt }) => seed === attempt.seed && startedAt === attempt.startedAt,
      );
      if (!isKnown) attempts.create({ ...attempt, id: attempts.nextId() }, attempt.tasks.map(sourceOf));
    }
    this.#onDidChange.fire();
  }

  /** Stores a flag or an answer. */
  edit(ref: ExamTaskRef, change: Partial<Pick<AttemptTask, 'isFlagged' | 'answer'>>): void {
    const { state, deadline } = this.get(ref.attempt);
    if (state !== 'running' || this.#options.clock.now() >= deadline)
      throw new OrreryError('exam-over', 'The exam is over, so this can no longer be changed.');
    this.#updateTask(ref, change);
  }

  enter(ref: ExamTaskRef): void {
    const { state } = this.get(ref.attempt);
    if (state === 'finished') this.#updateTask(ref, { isReviewed: true });
    if (state === 'running') this.#updateTask(ref, { visitedAt: this.#options.clock.now() }, { current: ref.number });
  }

  /** Adds the time since `enter` to the task. */
  leave(ref: ExamTaskRef): void {
    const { state, deadline, endedAt = deadline } = this.get(ref.attempt);
    const { visitedAt, spentMs } = this.task(ref);
    if (state === 'finished' || visitedAt === undefined) return;
    const leftAt = Math.min(this.#options.clock.now(), endedAt);
    this.#updateTask(ref, { visitedAt: leftAt, spentMs: spentMs + Math.max(0, leftAt - visitedAt) });
  }

  finish(id: string): void {
    const { state, deadline } = this.get(id);
    if (state !== 'running') return;
    this.#update(id, { state: 'grading', endedAt: Math.min(this.#options.clock.now(), deadline) });
    this.resume();
  }

  regrade(id: string): void {
    this.#requireNoneUnfinished();
    const attempt = this.get(id);
    const tasks = attempt.tasks.map((task) =>
      canRegrade(attempt, task) ? { ...task, problem: undefined, gradingRuns: 0 } : task,
    );
    this.#update(id, { state: 'grading', tasks });
    this.resume();
  }

  markSeen(id: string): void {
    this.#update(id, { isResultSeen: true });
  }

  /** Deletes the clusters of a finished attempt. */
  free(id: string): Promise<void> {
    return this.#turns.take(() => this.#free(id));
  }

  delete(id: string): Promise<void> {
    const { attempts, workspaces } = this.#options;
    return this.#turns.take(async () => {
      for (const ref of taskRefs(this.get(id))) await workspaces.remove(ref);
      attempts.remove(id);
      this.#onDidChange.fire();
    });
  }

  /** Waits for the task that is being graded. The others are graded at the next start. */
  async dispose(): Promise<void> {
    this.#isDisposed = true;
    this.#timer?.dispose();
    await this.idle;
    this.#onDidChange.dispose();
  }

  /** A clock that was set back gives no time: the attempt moves with it, so that its last recorded moment is now. */
  #followClockBack({ id, startedAt, deadline, tasks }: Attempt): void {
    const lastRecordedAt = Math.max(startedAt, ...tasks.flatMap(({ visitedAt }) => visitedAt ?? []));
    const backMs = lastRecordedAt - this.#options.clock.now();
    if (backMs <= 0) return;
    this.#update(id, {
      startedAt: startedAt - backMs,
      deadline: deadline - backMs,
      tasks: tasks.map((task) =>
        task.visitedAt === undefined ? task : { ...task, visitedAt: task.visitedAt - backMs },
      ),
    });
  }

  async #grade(id: string): Promise<void> {
    const { attempts, history, workspaces, warn } = this.#options;
    const attempt = attempts.find(id);
    if (attempt?.state !== 'grading') return;
    for (const ref of taskRefs(attempt)) await workspaces.close(ref);
    for (const ref of taskRefs(attempt)) {
      if (this.#isDisposed) return;
      if (needsGrading(this.task(ref))) await this.#gradeTask(ref);
    }
    const at = attempt.endedAt ?? attempt.deadline;
    for (const { id: task, seed, result } of this.get(id).tasks) {
      if (result) history.record({ task, seed, at, ...outcomeOf(result), source: 'exam', help: 'none' });
    }
    this.#update(id, { state: 'finished' });
    await this.#freeOldClusters().catch((error: unknown) => warn('Old exam clusters could not be deleted', error));
  }

  async #gradeTask(ref: ExamTaskRef): Promise<void> {
    const task = this.task(ref);
    const { launch } = this.#options;
    const failures = failedRuns(task.gradingRuns, task.gradingIn, launch);
    // A cluster that crashes the simulator must not do so at every start of the app.
    if (failures >= MAX_GRADING_RUNS)
      return this.#updateTask(ref, {
        problem: 'The simulator stopped twice while grading this task.',
      });
    this.#updateTask(ref, { gradingRuns: failures + 1, gradingIn: launch });
    const outcome = await this.#options.workspaces.grade(ref, task).then(
      (result) => ({ result }),
      (error: unknown) => ({ problem: toErrorData(error).message }),
    );
    this.#updateTask(ref, outcome);
  }

  async #freeOldClusters(): Promise<void> {
    const takenHere = this.#options.attempts.all.filter(({ isImported }) => !isImported);
    for (const { id, hasClusters, tasks } of takenHere.slice(ATTEMPTS_WITH_CLUSTERS)) {
      if (hasClusters || tasks.some(({ isReviewed }) => isReviewed)) await this.#free(id);
    }
  }

  async #free(id: string): Promise<void> {
    const attempt = this.get(id);
    if (attempt.state !== 'finished')
      throw new OrreryError('exam-running', 'The clusters of a mock exam are needed until it is graded.');
    this.#update(id, { hasClusters: false, tasks: attempt.tasks.map((task) => ({ ...task, isReviewed: false })) });
    for (const ref of taskRefs(attempt)) await this.#options.workspaces.free(ref);
  }

  get #unfinished(): Attempt | undefined {
    return this.#options.attempts.all.find(({ state }) => state !== 'finished');
  }

  #requireNoneUnfinished(): void {
    if (this.#unfinished)
      throw new OrreryError('exam-running', 'A mock exam is in progress.', { remedy: 'Finish or abandon it first.' });
  }

  readonly #retryLater = (error: unknown): void => {
    this.#options.warn('The mock exam cannot be saved', error);
    this.#resumeIn(SAVE_RETRY_MS);
  };

  #resumeIn(delayMs: number): void {
    this.#timer?.dispose();
    if (!this.#isDisposed) this.#timer = this.#options.clock.schedule(delayMs, () => this.resume());
  }

  #updateTask(ref: ExamTaskRef, change: Partial<AttemptTask>, attemptChange: Partial<Attempt> = {}): void {
    const tasks = this.get(ref.attempt).tasks.with(ref.number - 1, { ...this.task(ref), ...change });
    this.#update(ref.attempt, { ...attemptChange, tasks });
  }

  #update(id: string, change: Partial<Attempt>): void {
    this.#options.attempts.save({ ...this.get(id), ...change });
    this.#onDidChange.fire();
  }
}

import type { Clock } from '../../base/clock/index.ts';
import { OrreryError } from '../../base/errors/index.ts';
import type { Sections } from '../../contracts/lab/reference.ts';
import type { Answer, Attempt, Help, TaskView } from '../../contracts/practice/index.ts';
import { requestForOneValue } from '../../shared/answer-form.ts';
import { mostHelp } from '../most-help.ts';
import type { PracticeHistory } from '../history.ts';
import { canMaster, isDue, scheduledStanding } from '../mastery/standing.ts';
import { outcomeOf } from '../tasks/score.ts';
import type { TaskRun } from '../tasks/task-run.ts';
import type { Learner } from '../today/learner.ts';
import { writeSession, type SavedSession } from './saved-session.ts';
import { candidateSolution } from '../candidate-solution.ts';

interface TaskSessionOptions {
  readonly run: TaskRun;
  readonly saved: SavedSession;
  readonly file: string;
  /** As they are today. The saved copy of the task may name headings that the course no longer has. */
  readonly sections: Sections | undefined;
  readonly history: PracticeHistory;
  readonly learner: () => Learner;
  readonly clock: Clock;
  readonly onChange: (view: TaskView) => void;
}

/**
 * One attempt at a practice task.
 *
 * Invariants
 * 1. Help enters the history when it is used, so starting over does not hide it.
 * 2. Once the task is solved its result is final, and help is free.
 */
export class TaskSession {
  readonly id: string;
  readonly #options: TaskSessionOptions;
  #saved: SavedSession;

  constructor(options: TaskSessionOptions) {
    this.id = options.run.drawn.summary.id;
    this.#options = options;
    this.#saved = options.saved;
  }

  view(): TaskView {
    const { run, history, clock, sections } = this.#options;
    const { summary, statement, hints, task } = run.drawn;
    const { seed, answer, result, checkCount, help, hintsShown, isSolutionShown, examConditions } = this.#saved;
    const standing = scheduledStanding(this.id, history.attempts, this.#options.learner);
    return {
      ...summary,
      sections,
      seed,
      statement,
      answer,
      result,
      checkCount,
      help,
      standing,
      maxPoints: task.checks.reduce((sum, { points }) => sum + points, 0),
      isSolved: this.#isSolved,
      isDue: isRecorded(this.#saved) && isDue(standing, clock.now()),
      canMaster: canMaster(this.id, history.attempts, clock.now()),
      hints: hints.slice(0, hintsShown),
      hintsTotal: hints.length,
      solution: isSolutionShown ? candidateSolution(run.drawn, examConditions) : undefined,
    };
  }

  async check(): Promise<void> {
    const request = requestForOneValue(this.#saved.answer, this.#options.run.drawn.statement.question);
    if (request) throw new OrreryError('task-not-graded', `Nothing was checked. ${request}`);
    let isAmended = false;
    const result = await this.#options.run.grade(this.#saved.answer, { onAmended: () => (isAmended = true) });
    if (this.#isSolved) return;
    const help = mostHelp(this.#saved.help, result.score < 1 || isAmended ? 'feedback' : 'none');
    this.#record(outcomeOf(result), help);
    this.#update({ result, help, checkCount: this.#saved.checkCount + 1 });
  }

  answer(answer: Answer): void {
    if (!this.#isSolved) this.#update({ answer });
  }

  showHint(): void {
    const hintsShown = Math.min(this.#saved.hintsShown + 1, this.#options.run.drawn.hints.length);
    this.#useHelp('hint', { hintsShown });
  }

  showSolution(): void {
    this.#useHelp('solution', { isSolutionShown: true });
  }

  /** One more hint would not change the result. */
  get isHintFree(): boolean {
    const { help } = this.#saved;
    return this.#isSolved || help === 'hint' || help === 'solution';
  }

  countAsHint(): void {
    this.#useHelp('hint', {});
  }

  get #isSolved(): boolean {
    return this.#saved.result?.score === 1;
  }

  #useHelp(used: Help, change: Partial<SavedSession>): void {
    if (this.#isSolved) return this.#update(change);
    const help = mostHelp(this.#saved.help, used);
    this.#record({ score: 0 }, help);
    this.#update({ ...change, help });
  }

  #record(outcome: Pick<Attempt, 'score' | 'isUnclear'>, help: Help): void {
    const { history, clock } = this.#options;
    history.record({ task: this.id, seed: this.#saved.seed, at: clock.now(), source: 'practice', ...outcome, help });
  }

  #update(change: Partial<SavedSession>): void {
    this.#saved = { ...this.#saved, ...change };
    this.#options.onChange(this.view());
    writeSession(this.#options.file, this.#saved);
  }
}

/** The learner checked this attempt or used help, so it is in the history. */
export const isRecorded = ({ checkCount, help }: SavedSession): boolean => checkCount > 0 || help !== 'none';

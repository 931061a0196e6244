// What the window shows of the learner's practice.
import type { ExamId } from './exams.ts';
import type { Answer, Attempt, Help, TaskResult, TaskSolution, TaskStatement, TaskSummary } from './view.ts';

/** Where the learner stands with one task. The latest attempt decides. */
export interface Standing {
  /** `helped`: solved, but with help or soon after it. */
  readonly status: 'new' | 'missed' | 'helped' | 'mastered';
  readonly last?: Attempt;
  /** The latest attempt missed it in practice, but it was solved before, and no mock exam has lost it since. */
  readonly wasSolved?: true;
  /** When it is suggested again, in real milliseconds since the epoch. */
  readonly dueAt?: number;
}

export interface TaskProgress extends TaskSummary, Standing {}

/** Of the tasks of a competency or a domain. */
export interface Mastery {
  readonly id: string;
  readonly title: string;
  readonly total: number;
  /** Tried, but not mastered. */
  readonly learning: number;
  readonly mastered: number;
}

export interface DomainMastery extends Mastery {
  readonly weight: number;
  readonly competencies: readonly Mastery[];
}

export interface TaskSuggestion {
  readonly task: TaskProgress;
  readonly reason: string;
}

export interface ExamPractice {
  readonly domains: readonly DomainMastery[];
  readonly tasks: readonly TaskProgress[];
  /** Best first. */
  readonly suggestions: readonly TaskSuggestion[];
}

export interface PracticeOverview {
  readonly now: number;
  /** The exam of the latest attempt. */
  readonly lastExam: ExamId | undefined;
  readonly exams: Readonly<Record<ExamId, ExamPractice>>;
}

/** The open task. It holds nothing that the learner has not asked to see. */
export interface TaskView extends TaskSummary {
  readonly seed: number;
  readonly statement: TaskStatement;
  readonly answer: Answer | undefined;
  readonly maxPoints: number;
  /** Of the latest check. */
  readonly result: TaskResult | undefined;
  readonly checkCount: number;
  readonly isSolved: boolean;
  /** False soon after help or a failed check. */
  readonly canMaster: boolean;
  /** The help used before it was solved. */
  readonly help: Help;
  readonly standing: Standing;
  /** This attempt is old, and it is time for a new one. */
  readonly isDue: boolean;
  /** Those opened so far, as HTML. */
  readonly hints: readonly string[];
  readonly hintsTotal: number;
  readonly solution: TaskSolution | undefined;
}

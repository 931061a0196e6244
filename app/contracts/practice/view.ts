// What the window shows of practice tasks. The task file's schema is in `../lab/task.ts`.
import type { CheckView, QuestionView, SolutionPart } from '../lab/view.ts';
import type { ExamId } from './exams.ts';
import type { DocsLink, Sections } from '../lab/reference.ts';

export interface TaskSummary {
  readonly id: string;
  readonly title: string;
  readonly exam: ExamId;
  /** The domain of its first competency. */
  readonly domain: string;
  readonly competencies: readonly string[];
  readonly minutes: number;
  /** The id of the chapter that teaches it. */
  readonly chapter: string;
  readonly sections?: Sections | undefined;
  /** The skills that it exercises. */
  readonly skills?: readonly string[] | undefined;
  /** Those of them that every right solution needs, and for which a result counts. Default: all. */
  readonly credits?: readonly string[] | undefined;
}

export type Answer = string | readonly string[];

export interface TaskStatement {
  readonly html: string;
  readonly question?: QuestionView;
  /** Empty when none were found: the window then shows those of the task's chapter. */
  readonly links?: readonly DocsLink[];
}

export interface TaskCheckView extends CheckView {
  /** What it is worth. 0 for a constraint. */
  readonly points: number;
  /** Of a constraint that costs these points, and not all, when it is broken. */
  readonly deduction?: number;
  /** Of a typed answer that was not understood. */
  readonly isUnclear?: boolean;
}

export interface TaskResult {
  /** From 0 to 1. A broken constraint without a deduction makes it and `points` 0. */
  readonly score: number;
  readonly points: number;
  readonly maxPoints: number;
  readonly checks: readonly TaskCheckView[];
  /** One sentence for each object or file that was changed although the task did not ask for it. */
  readonly leftBehind?: readonly string[];
}

export interface TaskSolution {
  /** HTML. */
  readonly explanation: string;
  readonly parts: readonly SolutionPart[];
}

/** From least to most. `feedback`: the results of an earlier check. `hint` includes Why and power switches. */
export const HELP_LEVELS = ['none', 'feedback', 'hint', 'solution'] as const;
export type Help = (typeof HELP_LEVELS)[number];

/** One graded try at a task with one set of values. */
export interface Attempt {
  readonly task: string;
  readonly seed: number;
  /** Real milliseconds since the epoch. */
  readonly at: number;
  readonly score: number;
  readonly source: 'practice' | 'exam';
  readonly help: Help;
  /** It fell short only through an answer that was not understood, so it says nothing against a skill. */
  readonly isUnclear?: boolean | undefined;
}

// Skills, and the reps that exercise them. The file's schema is in `../lab/rep.ts`.
import type { SolutionPart } from '../lab/view.ts';
import type { ExamId } from './exams.ts';
import type { TaskSummary } from './view.ts';

/** Do it from memory; repair one fault; read the answer off the cluster; predict on the diagram. */
export const REP_SORTS = ['do', 'repair', 'read', 'predict'] as const;
export type RepSort = (typeof REP_SORTS)[number];

export interface Skill {
  readonly id: string;
  /** Such as "Roll back a Deployment". It gives the rep's topic away. */
  readonly name: string;
  readonly chapter: string;
  /** It is the main idea of its chapter. No other skill lets a learner skip that chapter. */
  readonly main?: boolean | undefined;
  /** Placement skips the chapter only if this skill is passed too. */
  readonly confirmedBy?: string | undefined;
  /** The steps or drills of the chapter that teach it. */
  readonly steps: readonly string[];
  /** The heading under which the chapter teaches it. Undefined: its opening. */
  readonly section?: string | undefined;
  /** The skills that it builds on directly. */
  readonly needs: readonly string[];
  readonly exams: readonly ExamId[];
  /** The id of its rep. */
  readonly rep: string;
}

export interface RepSummary extends TaskSummary {
  readonly skill: string;
  readonly sort: RepSort;
}

/** Help that fades, until only the statement is left. It never holds a question's answer, so a prediction has none. */
export interface RepHelp {
  readonly whole: readonly SolutionPart[];
  /** The same parts, with `____` for what is to be recalled. */
  readonly blanks: readonly SolutionPart[];
}

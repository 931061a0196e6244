// What the window shows of skills and of rounds of reps.
import type { Feedback, QuestionView, SolutionPart } from '../lab/view.ts';
import type { ExamId } from './exams.ts';
import type { RepSort, Skill } from './skills.ts';
import type { TaskSolution } from './view.ts';
import type { PredictionResult, SituationView } from './what-if.ts';

/** The one workspace in which all reps are played. Its shell stays while its cluster is replaced. */
export const TODAY = 'today';

/** `assumed`: it comes up in rounds, although the learner has not practiced it yet. */
export const SKILL_STATES = ['new', 'assumed', 'learning', 'solid', 'fading'] as const;
export type SkillState = (typeof SKILL_STATES)[number];

/** What a rep shows besides its goal, from most to least. */
export const SUPPORT_LEVELS = ['command', 'blanks', 'goal'] as const;
export type Support = (typeof SUPPORT_LEVELS)[number];

/** As they are saved. A round of What if is saved as `skill`, so older releases can read its results. */
export const ROUND_MODES = ['daily', 'placement', 'skill'] as const;
export type RoundMode = (typeof ROUND_MODES)[number] | 'what-if';
export type RoundRequest =
  | { readonly mode: 'daily' }
  | { readonly mode: 'placement'; readonly exam?: ExamId | undefined }
  | { readonly mode: 'what-if'; readonly planned?: string | undefined; readonly situation?: string | undefined }
  | { readonly mode: 'skill'; readonly skill: string };

export interface SkillView extends Skill {
  /** The tasks that exercise it. */
  readonly tasks: readonly string[];
  readonly state: SkillState;
  /** What is known of a skill that was never practiced. `implied`: one that builds on it was passed. */
  readonly basis?: 'missed-in-placement' | 'missed-in-exam' | 'skipped' | 'implied' | undefined;
  /** 0: today. Undefined: no round asks for it. */
  readonly dueInDays: number | undefined;
}

export interface TodayOverview {
  /** In the order of the course. */
  readonly skills: readonly SkillView[];
  /** From Monday to Sunday. */
  readonly week: readonly { readonly isPracticed: boolean; readonly isToday: boolean }[];
  /** The round that would begin or go on now. `left` is 0 while there is nothing to recall. */
  readonly daily: { readonly done: number; readonly left: number; readonly minutes: number };
  /** That round would only repeat what the learner did today. */
  readonly isRoundTooSoon?: boolean;
  readonly hasFinishedRound: boolean;
  readonly placement: 'untried' | 'begun' | 'finished';
  /** When the last placement was finished, if that was today. */
  readonly placedTodayAt?: number | undefined;
  /** The chapters in which placement asked for a skill, and the learner had it. */
  readonly knownChapters: readonly string[];
  /** For each of those, when placement last asked about it, and the name of a skill whose latest rep since then was a miss. */
  readonly sincePlacement?: readonly {
    readonly chapter: string;
    readonly at: number;
    readonly missedSkill?: string | undefined;
  }[];
  /** The chapters that placement has asked about. */
  readonly askedChapters: readonly string[];
  /** How many situations were played, by the id of a plan's round of What if. */
  readonly predicted?: Readonly<Record<string, number>> | undefined;
  /** The last round of What if, while it is unfinished. */
  readonly openWhatIf?: { readonly planned: string | undefined; readonly left: number } | undefined;
  /** The daily round has the twin of a missed situation. */
  readonly hasTwins?: boolean;
}

export interface RepOutcome {
  /** `helped`: passed with Why or a power switch. `met`: its answers were not understood, so it does not count. */
  readonly result: 'pass' | 'helped' | 'miss' | 'met';
  readonly reason?: 'gave-up' | 'wrong' | undefined;
  readonly seconds: number;
  /** What was wrong with the learner's work when they gave up. */
  readonly mistakes: readonly Feedback[];
  readonly skill: SkillView;
  readonly solution: TaskSolution;
  /** Of a question that was missed. */
  readonly rightAnswer: string | undefined;
}

/** The solution, played on the shown cluster. */
export interface SolutionReplay {
  readonly state: 'playing' | 'played';
  /** What the commands printed. */
  readonly output: string;
}

/** Until it has an outcome, it holds nothing that names its topic. */
export interface RepView {
  /** Tells apart the reps of all rounds. */
  readonly key: string;
  readonly number: number;
  /** It draws the rep's variant and values. */
  readonly seed: number;
  readonly title: string;
  readonly sort: RepSort;
  /** HTML. */
  readonly statement: string;
  /** Those that came with it, relative to the learner's folder. */
  readonly files: readonly string[];
  readonly question: QuestionView | undefined;
  readonly support: Support;
  readonly supportParts: readonly SolutionPart[];
  /** HTML. A prediction has it in place of commands. */
  readonly hint: string | undefined;
  readonly canAskForHelp: boolean;
  /** What keeps the learner's work from ticking, also in a second try. */
  readonly remarks: readonly Feedback[];
  readonly outcome: RepOutcome | undefined;
  readonly replay: SolutionReplay | undefined;
  /** After a miss: the learner has reached the goal after all. It changes no result. */
  readonly isSolvedLate: boolean;
}

export interface RoundView {
  /** Higher is newer. An answer can overtake the pushes that were sent before it. */
  readonly version: number;
  readonly mode: RoundMode;
  /** Of a placement for an exam. */
  readonly exam?: ExamId | undefined;
  /** The id of a plan's round of What if. */
  readonly planned?: string | undefined;
  /** The one situation that the learner chose. */
  readonly chosen?: string | undefined;
  /** A daily round that was left open on another day. */
  readonly isOutdated: boolean;
  /** At most this many reps. */
  readonly size: number;
  readonly results: readonly { readonly skill: SkillView; readonly result: RepOutcome['result'] }[];
  /** Of its situations, which come before its other reps. */
  readonly predictions?: readonly PredictionResult[];
  /** The round is over when it has neither of these. */
  readonly rep: RepView | undefined;
  readonly situation?: SituationView | undefined;
  readonly hasNext: boolean;
}

import {
  SUPPORT_LEVELS,
  type Answer,
  type RepOutcome,
  type RepView,
  type SkillView,
  type SolutionReplay,
  type Support,
  type TaskResult,
} from '../../contracts/practice/index.ts';
import type { Check, CheckView, Feedback, SolutionPart } from '../../contracts/lab/index.ts';
import { emptyStep } from '../../course/progress/progress.ts';
import { solutionOf } from '../../course/run/solution.ts';
import { questionView } from '../../course/run/views.ts';
import type { Grade, Results } from '../../grading/grader.ts';
import { requestForOneValue } from '../../shared/answer-form.ts';
import type { DrawnRep } from '../reps/draw-rep.ts';
import type { Evidence } from './evidence.ts';
import { namesTheAnswer } from './remarks.ts';

const ONCE_MORE = 'You can answer once more.';
const NOT_GRADED = 'Nothing has been graded yet.';
const NOT_COUNTED = 'Orrery did not understand that answer either. The rep has ended, and does not count.';

interface UnclearAnswer {
  readonly given: Answer;
  readonly grade: Grade;
}

interface RepAttemptOptions {
  readonly drawn: DrawnRep;
  readonly number: number;
  readonly support: Support;
  /** Placement gives no help. */
  readonly offersHelp: boolean;
  /** Placement asks again until an answer has the right form, so that its wording sends nobody to a chapter. */
  readonly wantsOneValue: boolean;
  /** Saves the result. */
  readonly onEnd: (result: Pick<Evidence, 'result' | 'support' | 'seconds'>) => void;
  readonly onChange: () => void;
}

/**
 * The learner's one attempt at a rep. It outlives its cluster, which a replay replaces.
 *
 * Invariants
 * 1. It ends once, and its result is saved before it is shown.
 * 2. Time counts only as the window reports it, and changes no result.
 */
export class RepAttempt {
  readonly drawn: DrawnRep;
  readonly key: string;
  readonly #options: RepAttemptOptions;
  #support: Support;
  #seconds = 0;
  #wasHelped = false;
  #answer: Answer | undefined;
  /** The one answer that was not understood, and that the learner may replace. */
  #unclear: UnclearAnswer | undefined;
  /** The latest answer, if it was asked for again without being graded. */
  #ungraded: UnclearAnswer | undefined;
  #remarks: readonly Feedback[] = [];
  #end: (Pick<RepOutcome, 'result' | 'reason' | 'mistakes'> & { readonly grades: Results }) | undefined;
  #replay: SolutionReplay | undefined;
  #isSolvedLate = false;

  constructor(options: RepAttemptOptions) {
    const { drawn, support } = options;
    this.drawn = drawn;
    this.key = `${drawn.summary.id}/${drawn.seed}`;
    this.#options = options;
    this.#support = this.#levels.find((level) => SUPPORT_LEVELS.indexOf(level) >= SUPPORT_LEVELS.indexOf(support))!;
  }

  get hasEnded(): boolean {
    return this.#end !== undefined;
  }

  get support(): Support {
    return this.#support;
  }

  get answer(): Answer | undefined {
    return this.#answer;
  }

  /** Markdown. Nothing, unless its latest answer was not understood. */
  get replyToUnclearAnswer(): string | undefined {
    return this.#end?.result === 'met' ? NOT_COUNTED : this.#toReplace?.grade.unclear;
  }

  /** Whether a change in the cluster can tick it. */
  get isWatched(): boolean {
    if (this.drawn.statement.question) return this.#answer !== undefined && !this.#end;
    return !this.#end || (this.#end.result === 'miss' && !this.#replay && !this.#isSolvedLate);
  }

  countSecond(): void {
    if (!this.#end) this.#seconds++;
  }

  showMore(): void {
    if (!this.#canAskForHelp) return;
    this.#support = this.#levels[this.#levels.indexOf(this.#support) - 1]!;
    this.#options.onChange();
  }

  countHelp(): void {
    this.#wasHelped = true;
  }

  get wasHelped(): boolean {
    return this.#wasHelped;
  }

  /** The first answer is final, unless it is not understood. */
  give(answer: Answer): void {
    if (this.#answer !== undefined) return;
    const request = this.#options.wantsOneValue && requestForOneValue(answer, this.drawn.statement.question);
    const grade = { passed: false, expected: '', observed: '', unclear: `${request} ${NOT_GRADED}` };
    this.#ungraded = request ? { given: answer, grade } : undefined;
    if (request) this.#options.onChange();
    else this.#answer = answer;
  }

  /** @param reason ends it as a miss, unless it has passed */
  judge(checks: TaskResult, grades: Results, reason?: RepOutcome['reason']): void {
    const isPassed = checks.score === 1;
    const isWrong =
      this.#answer !== undefined && checks.checks.some(({ role, state }) => role === 'answer' && state !== 'passing');
    const grade = this.#asked && grades.get(this.#asked.id);
    if (this.#end) {
      if (!isPassed || !this.isWatched) return;
      this.#isSolvedLate = true;
    } else if (isPassed) this.#finish(this.#wasHelped ? 'helped' : 'pass', grades);
    else if (reason) this.#finish('miss', grades, reason);
    else if (grade?.unclear && this.#unclear) this.#finish('met', grades);
    else if (grade?.unclear && this.#answer !== undefined) {
      this.#unclear = { given: this.#answer, grade: { ...grade, unclear: `${grade.unclear} ${ONCE_MORE}` } };
      this.#answer = undefined;
    } else if (isWrong) this.#finish('miss', grades, 'wrong');
    else return;
    this.#options.onChange();
  }

  #finish(result: RepOutcome['result'], grades: Results, reason?: RepOutcome['reason']): void {
    this.#end = { result, reason, mistakes: this.#remarks, grades };
    this.#options.onEnd({ result, support: this.#support, seconds: this.#seconds });
  }

  /** @param checks what the remarks are about */
  remark(remarks: readonly Feedback[], checks: readonly CheckView[]): void {
    if (!this.isWatched || JSON.stringify(remarks) === JSON.stringify(this.#remarks)) return;
    this.#remarks = remarks;
    const { help, statement } = this.drawn;
    const textOf = (parts: readonly SolutionPart[]): string => parts.map(({ text }) => text).join(' ');
    if (namesTheAnswer(checks, textOf(help.whole), `${statement.html} ${textOf(this.#supportParts)}`)) this.countHelp();
    this.#options.onChange();
  }

  /** Undefined: the cluster is the learner's again. */
  setReplay(replay: SolutionReplay | undefined): void {
    this.#replay = replay;
    this.#remarks = [];
    this.#isSolvedLate = false;
    this.#options.onChange();
  }

  view(skill: SkillView): RepView {
    const { summary, statement, help, solution, task } = this.drawn;
    const end = this.#end;
    const asked = this.#asked;
    const { given, grade } = this.#toReplace ?? { given: this.#answer, grade: asked && end?.grades.get(asked.id) };
    const answered = { ...emptyStep(), given: given as string | string[] | undefined, isRight: grade?.passed };
    const parts = solutionOf({ solve: task.solve ?? [], checks: [] });
    return {
      key: this.key,
      number: this.#options.number,
      seed: this.drawn.seed,
      title: summary.title,
      sort: summary.sort,
      statement: statement.html,
      files: Object.keys(task.files),
      question: asked && questionView(asked, answered, true, grade),
      support: this.#support,
      supportParts: this.#supportParts,
      hint: help.whole.length === 0 && this.#support !== 'goal' ? this.drawn.hints[0] : undefined,
      canAskForHelp: this.#canAskForHelp,
      remarks: this.isWatched ? this.#remarks : [],
      outcome: end && {
        skill,
        result: end.result,
        reason: end.reason,
        seconds: this.#seconds,
        mistakes: end.mistakes,
        solution: { ...solution, parts },
        rightAnswer: grade?.passed ? undefined : grade?.expected,
      },
      replay: this.#replay,
      isSolvedLate: this.#isSolvedLate,
    };
  }

  get #toReplace(): UnclearAnswer | undefined {
    return this.#end || this.#answer !== undefined ? undefined : (this.#ungraded ?? this.#unclear);
  }

  get #asked(): Check | undefined {
    return this.drawn.task.checks.find((check) => check.answer);
  }

  get #supportParts(): readonly SolutionPart[] {
    const { whole, blanks } = this.drawn.help;
    return { command: whole, blanks, goal: [] }[this.#support];
  }

  get #canAskForHelp(): boolean {
    return this.#options.offersHelp && this.#support !== this.#levels[0] && !this.#end;
  }

  /** A prediction has no command to show. Its hint takes the place of the blanks. */
  get #levels(): readonly Support[] {
    if (this.drawn.help.whole.length > 0) return SUPPORT_LEVELS;
    return this.drawn.hints.length > 0 ? ['blanks', 'goal'] : ['goal'];
  }
}

// What the window shows of a chapter: pure functions of the chapter, the progress and the latest grades.
import type {
  Block,
  Chapter,
  ChapterSummary,
  Check,
  CheckView,
  QuestionView,
  QuizView,
  Step,
  StepView,
  TrackId,
} from '../../contracts/lab/index.ts';
import { isOneValue } from '../../shared/answer-form.ts';
import { feedbackFor } from '../../grading/checks/answer.ts';
import { fill } from '../../grading/fill.ts';
import { incidentStepIds, stepIds } from '../drills.ts';
import type { LoadedChapter } from '../loader/loader.ts';
import { inlineHtml } from '../loader/text.ts';
import type { ChapterProgress, StepProgress } from '../progress/progress.ts';
import { isStillNew } from '../progress/finished-chapter.ts';
import { withAddedSteps } from '../progress/revised-chapter.ts';
import type { Grade, Grader } from '../../grading/grader.ts';
import { hidesDetails } from '../../grading/scene.ts';
import { chapterCheckView, checkView, withoutRepeats } from './check-view.ts';
import { openQuestion, questionsOf } from './questions.ts';
import { solutionOf, waysOf } from './solution.ts';
import { placeOfStep } from '../../shared/inside-node/place.ts';
import { heldBackBy } from '../../shared/map/held-back/open-questions.ts';

const DEFAULT_TRACKS: Readonly<Record<Chapter['difficulty'], TrackId>> = {
  beginner: 'architecture',
  intermediate: 'applications',
  advanced: 'administration',
};

export function summaryOf(
  { chapter, number, isUntrusted }: LoadedChapter,
  progress: ChapterProgress,
  runsHere: boolean,
): ChapterSummary {
  const { id, title, minutes, difficulty, summary = '', track = DEFAULT_TRACKS[difficulty] } = chapter;
  const { steps } = withAddedSteps(chapter, progress);
  const all = stepIds(chapter).map((step) => steps[step]);
  const states = all.filter((step) => !isStillNew(step)).map((step) => step?.state);
  const incidents = chapter.drills.flatMap(incidentStepIds).map((step) => steps[step]);
  const incidentsLeft = incidents.filter((step) => !isStillNew(step) && (step?.state ?? 'open') === 'open').length;
  return {
    id,
    number,
    title,
    minutes,
    difficulty,
    summary,
    runsHere,
    track: isUntrusted ? 'custom' : track,
    stepsDone: states.filter((state) => state === 'done').length,
    stepsSkipped: states.filter((state) => state === 'skipped').length,
    stepsTotal: states.length,
    stepsNew: all.length - states.length,
    ...(progress.finishedWith ? { isFinished: true } : {}),
    ...(progress.finishedWith && incidentsLeft > 0 ? { incidentsLeft } : {}),
    ...(chapter.enlarges ? { enlarges: chapter.enlarges } : {}),
    ...(chapter.switches ? { switches: true } : {}),
    ...(chapter.setup.some((action) => action['git.create']) ? { usesGit: true } : {}),
    ...(chapter.hides ? { hides: chapter.hides } : {}),
  };
}

/** Variables are text, also where they land in HTML. */
export function fillBlocks(blocks: readonly Block[], vars: Readonly<Record<string, string>>): Block[] {
  const escape = (text: string): string => text.replaceAll(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
  const escaped = Object.fromEntries(Object.entries(vars).map(([name, value]) => [name, escape(value)]));
  return blocks.map((block) =>
    'html' in block ? { ...fill(block, vars), html: fill(block.html, escaped) } : fill(block, vars),
  );
}

const PASSED: Grade = { passed: true, expected: '', observed: '' };

/** @param task what the step asks, as HTML */
export function stepView(step: Step, progress: StepProgress, isActive: boolean, grader: Grader, task = ''): StepView {
  const asked = openQuestion(step, progress);
  const answered = questionsOf(step)
    .slice(0, -1)
    .slice(0, progress.earlierAnswers?.length ?? 0);
  const earlierQuestions = answered.map((check, index) =>
    questionView(check, { ...progress, given: progress.earlierAnswers?.[index], isRight: true }, isActive, PASSED),
  );
  const isUnsolved = progress.state === 'open' && !progress.isRight && !progress.solutionShown;
  const viewOf = (check: Check, role: CheckView['role']): CheckView => {
    const isSettled = progress.state === 'done' || answered.includes(check) || (check.answer && progress.isRight);
    const grade = grader.gradeOf(check);
    if (isSettled) return checkView(check, role, grade?.passed ? grade : PASSED);
    if (!isActive) return checkView(check, role, undefined);
    const doing = grader.progressOf(check);
    return {
      ...chapterCheckView(check, role, grade, { isHidden: hidesDetails(step), task }),
      ...(doing ? { progress: doing } : {}),
      ...(check.given ? { isGiven: true } : {}),
    };
  };
  return {
    id: step.id,
    state: progress.state,
    isActive,
    expectsFailure: step.solve.some((line) => typeof line === 'string' && line.startsWith('! ')),
    hintsTotal: step.hints.length,
    hints: step.hints.slice(0, progress.hints).map(inlineHtml),
    checks: withoutRepeats([
      ...step.checks.map((check) => viewOf(check, check.answer ? 'answer' : 'goal')),
      ...step.constraints.map((check) => viewOf(check, 'constraint')),
    ]),
    ...(isStillNew(progress) ? { isNew: true } : {}),
    ...(step.title ? { title: step.title } : {}),
    ...(step.view ? { view: step.view } : {}),
    ...(step.passive ? { isPassive: true } : {}),
    ...(step.endsWithRequest ? { endsWithRequest: true } : {}),
    ...(step.replay ? { replay: step.replay } : {}),
    ...(step.visitors === undefined
      ? {}
      : { visitors: typeof step.visitors === 'string' ? { to: step.visitors } : step.visitors }),
    ...(step.overlays ? { overlays: step.overlays } : {}),
    ...(step.inside ? { inside: step.inside } : {}),
    ...comparedNodesOf(step),
    ...(step.subject ? { subject: step.subject } : {}),
    ...(step.details ? { details: step.details } : {}),
    ...(step.holdsBack && isUnsolved ? { heldBack: heldBackBy(step.holdsBack) } : {}),
    ...(step.afterwards && progress.state === 'done' ? { afterwards: step.afterwards } : {}),
    ...(step.components ? { components: step.components } : {}),
    ...(step.reveals ? { reveals: step.reveals } : {}),
    ...(progress.solutionShown ? { solution: solutionOf(step) } : {}),
    ...(progress.state === 'done' && step.alternatives.length > 0 ? { otherWays: waysOf(step) } : {}),
    ...(step.repair && isActive && (!asked || progress.isRight) ? { repair: inlineHtml(step.repair) } : {}),
    ...(earlierQuestions.length > 0 ? { earlierQuestions } : {}),
    ...(asked ? { question: questionView(asked, progress, isActive, grader.gradeOf(asked)) } : {}),
  };
}

function comparedNodesOf({ inside, afterwards, subject = [] }: Step): Pick<StepView, 'comparedNodes'> {
  const opened = [inside, afterwards?.inside]
    .flatMap((entry) => placeOfStep(entry ?? '', []) ?? [])
    .flatMap(({ node, part }) => (part === 'setup' ? node : []));
  const named = subject.flatMap((entry) => /^Node\/(.+)/.exec(entry)?.[1] ?? []);
  return opened.length > 0 ? { comparedNodes: [...new Set([...opened, ...named])] } : {};
}

/** The question before any answer. */
export function askedQuestion(check: Check): QuestionView {
  const spec = check.answer!;
  const options =
    spec.kind === 'text' ? undefined : shuffled((spec.kind === 'order' ? spec.correct : spec.options) ?? [], check.id);
  if (spec.kind === 'order' && options?.every((item, index) => item === spec.correct?.[index])) options.reverse();
  // A name with spaces cannot be asked for as one value.
  const isPhrase = spec.kind === 'text' && spec.correct?.every((one) => !isOneValue(one, 'name'));
  const type = isPhrase && spec.type !== 'number' && spec.type !== 'duration' ? 'text' : spec.type;
  return {
    kind: spec.kind,
    prompt: inlineHtml(spec.question),
    ...(type ? { type } : {}),
    ...(spec.point ? { point: spec.point } : {}),
    ...(options ? { options: (spec.keepsOrder && spec.options) || options } : {}),
    ...(spec.labels ? { labels: spec.labels.map(inlineHtml) } : {}),
  };
}

export function questionView(
  check: Check,
  { given, isRight, state }: StepProgress,
  isActive: boolean,
  grade: Grade | undefined,
): QuestionView {
  const spec = check.answer!;
  const base = askedQuestion(check);
  if (given === undefined) return base;
  if (isRight || state === 'done')
    return { ...base, given, verdict: 'right', ...(spec.why ? { feedback: inlineHtml(spec.why) } : {}) };
  if (!grade || grade.passed) return { ...base, given };
  if (grade.error || (spec.correctCel && state === 'open' && !isActive)) return { ...base, given, verdict: 'pending' };
  if (grade.unclear) return { ...base, given, verdict: 'unclear', feedback: inlineHtml(grade.unclear) };
  // A remark says what is wrong with the answer, and `otherwise` where to look.
  const exact = feedbackFor(spec, grade.read ?? given);
  const remarks = exact === undefined || spec.kind === 'order' ? [exact ?? grade.hint, spec.otherwise] : [exact];
  const feedback = remarks.filter(Boolean).join(' ');
  const wrongMatches = spec.labels && spec.correct?.flatMap((item, index) => (item === given[index] ? [] : index));
  return {
    ...base,
    given,
    verdict: 'wrong',
    ...(wrongMatches ? { wrongMatches } : {}),
    ...(feedback ? { feedback: inlineHtml(feedback) } : {}),
  };
}

export function quizView(
  { question, answer, why, distractors, hints }: Chapter['quiz'][number],
  given: string | undefined,
): QuizView {
  const options = [
    { text: answer, why },
    ...distractors.map((one) => (typeof one === 'string' ? { text: one, why: undefined } : one)),
  ];
  const texts = options.map(({ text }) => text);
  const base = { question, options: shuffled(texts, question), explanations: {}, hints: [] };
  if (given === undefined) return base;
  // An answer to an earlier version of the question is shown, but cannot be judged.
  if (!texts.includes(given)) return { ...base, given };
  const isRight = given === answer;
  const explained = options.filter((option) => option.why && (isRight || option.text === given));
  return {
    ...base,
    given,
    verdict: isRight ? 'right' : 'wrong',
    explanations: Object.fromEntries(explained.map((option) => [option.text, inlineHtml(option.why!)])),
    hints: isRight ? [] : hints,
  };
}

/** Mixed the same way each time: by a hash of the text and the place that asks. */
function shuffled(options: readonly string[], salt: string): string[] {
  const hash = (text: string): number =>
    [...`${salt}/${text}`].reduce((sum, letter) => (Math.imul(sum, 31) + letter.codePointAt(0)!) >>> 0, 17);
  return [...options].sort(
    (a, b) => Math.imul(hash(a), 2654435761) - Math.imul(hash(b), 2654435761) || a.localeCompare(b),
  );
}

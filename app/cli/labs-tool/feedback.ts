// What the window would say after an attempt, as text.
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { CheckView, Feedback, QuestionView } from '../../contracts/lab/index.ts';
import type { Answer, TaskResult } from '../../contracts/practice/index.ts';
import { emptyStep } from '../../course/progress/progress.ts';
import { questionView } from '../../course/run/views.ts';
import { remarksOn } from '../../practice/today/remarks.ts';
import { isAlarming, toneOf } from '../../shared/diagnosis-tone.ts';
import { shownChecks } from '../../shared/map/held-back/open-questions.ts';
import { markdownOf } from '../../workspaces/step-brief.ts';
import type { Bench } from './bench.ts';

/** What is said under one check or answer field. */
export interface Told {
  /** The check's name, which the learner sees anyway. */
  readonly heading: string;
  readonly lines: readonly string[];
}

const linesOf = ({ finding = '', details, tip }: Feedback, between: readonly string[] = []): string[] =>
  [
    ...markdownOf(finding).split(/\n+/),
    details && `Details: ${markdownOf(details).replaceAll(/\n+/g, ' ')}`,
    ...between,
    tip && `Tip: ${markdownOf(tip)}`,
  ].flatMap((line) => line || []);

const isFailing = ({ role, state }: CheckView): boolean => role !== 'answer' && state === 'failing';

function toldOfAnswer({ verdict, feedback = '' }: Partial<QuestionView> = {}): Told[] {
  if (!verdict || verdict === 'pending') return [];
  const word = { right: 'Correct.', wrong: 'Not quite.', unclear: '' }[verdict];
  return [{ heading: 'The answer', lines: [`${word} ${markdownOf(feedback)}`.trim()] }];
}

async function whyLink(objects: readonly ObjectRef[], { explanations }: Bench): Promise<string[]> {
  for (const object of objects) {
    const diagnosis = await explanations.why.diagnose(object).catch(() => undefined);
    if (diagnosis && isAlarming(toneOf(diagnosis))) return [`Why? (${object.kind} ${object.name})`];
  }
  return [];
}

/** @param withAnswer false where the bench, and not the attempt, has answered the question */
export async function toldInStep(bench: Bench, id: string, withAnswer = false): Promise<Told[]> {
  const step = bench.stepView(id);
  const told: Told[] = [];
  for (const check of shownChecks(step).filter((one) => isFailing(one) || (one.state === 'passing' && one.finding))) {
    const link = step.heldBack?.length ? [] : await whyLink(check.objects ?? [], bench);
    told.push({ heading: markdownOf(check.name), lines: check.progress ? [check.progress] : linesOf(check, link) });
  }
  return [...told, ...(withAnswer ? toldOfAnswer(step.question) : [])];
}

export function toldInTask({ checks }: TaskResult): Told[] {
  const failed = checks.filter(({ state }) => state === 'failing');
  return failed.map(({ name, expected, observed, ...feedback }) => {
    const values = observed ? [...(expected ? [`Expected: ${expected}`] : []), `Found: ${observed}`] : [];
    return { heading: markdownOf(name), lines: linesOf(feedback, values) };
  });
}

export function toldInRep(now: TaskResult, atStart: TaskResult, bench: Bench, answer?: Answer): Told[] {
  const lines = remarksOn(now.checks, atStart.checks, true).flatMap((remark) => linesOf(remark));
  const asked = bench.task.drawn.task.checks.find((check) => check.answer);
  const grade = asked && bench.task.results.get(asked.id);
  const progress = { ...emptyStep(), given: answer as string | string[] | undefined, isRight: grade?.passed };
  const question = asked && questionView(asked, progress, true, grade);
  return [...(lines.length > 0 ? [{ heading: 'The rep', lines }] : []), ...toldOfAnswer(question)];
}

export const printed = (told: readonly Told[]): string[] =>
  told.flatMap(({ heading, lines }) => [heading, ...lines.map((line) => `  ${line}`)]);

interface Wording {
  readonly says?: readonly RegExp[] | undefined;
  readonly mustNotSay?: readonly RegExp[] | undefined;
}

/** The names of the checks do not count, because they are shown whatever the learner did. */
export function* wordingProblems(told: readonly Told[], { says = [], mustNotSay = [] }: Wording): Iterable<string> {
  const text = told.flatMap(({ lines }) => lines).join('\n');
  for (const pattern of says) if (!pattern.test(text)) yield `should say ${String(pattern)}, but says: ${text}`;
  for (const pattern of mustNotSay) if (pattern.test(text)) yield `must not say ${String(pattern)}, but says: ${text}`;
}

/** Generated names, addresses and counters differ between two plays of the same state. */
const withoutChance = (sentence: string): string =>
  sentence.replaceAll(/(-[b-z2-9]{6,10})?-[b-df-hj-np-tv-z2-9]{5}\b|\d+(\.\d+){3}|restartCount: \d+/g, '*');

function sentencesIn(told: readonly Told[]): string[] {
  const lines = told.flatMap((one) => one.lines).filter((line) => !line.startsWith('Why? ('));
  return lines.flatMap((line) => line.split(/(?<=[.?])\s+/)).map(withoutChance);
}

export function saysMoreThan(told: readonly Told[], untouched: readonly Told[]): boolean {
  const known = new Set(sentencesIn(untouched));
  return sentencesIn(told).some((sentence) => !known.has(sentence));
}

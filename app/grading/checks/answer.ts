import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { replyIfUnclear } from '../advice/unclear-answer.ts';
import type { CheckContext, CheckType } from './check.ts';
import { evaluateOver } from './expression.ts';
import { hurriedLister, namesListedBeside } from './named-objects.ts';
import { looksLikeOutput } from './pasted-line.ts';
import { matchesAnswer, mentionsAny } from './typed-answer.ts';

/** The right answers that the chapter lists, then those read from the cluster. @throws when there is none yet */
export async function rightAnswers(
  { correct = [], correctCel }: CheckSpecs['answer'],
  context: CheckContext,
): Promise<string[]> {
  const fromCluster = correctCel === undefined ? [] : [await evaluateOver(correctCel, context)].flat();
  const answers = [...correct, ...fromCluster.map(String)];
  if (answers.length === 0) throw new Error('the question has no right answer yet');
  return answers;
}

/** What the learner answered: text, a choice, or an order. */
export const answer: CheckType<'answer'> = {
  kind: 'answer',
  async run(spec, context) {
    const { given = '' } = context;
    if (given.length === 0 && !context.wantsFindings) return { passed: false, expected: '', observed: '' };
    const right = await rightAnswers(spec, context);
    const passed = given.length > 0 && (await isRightHere(spec, given, right, context));
    const unclear = !passed && spec.kind === 'text' && replyIfUnclear(String(given), right, spec);
    const verdict = { passed, ...(unclear && { unclear }) };
    if (passed || !context.wantsFindings) return { ...verdict, expected: '', observed: '' };
    const expected = spec.kind === 'order' ? right.join(', ') : right[0]!;
    return { ...verdict, expected, observed: [given].flat().join(', ') || 'no answer' };
  },
};

async function isRightHere(
  spec: CheckSpecs['answer'],
  given: string | readonly string[],
  right: readonly string[],
  context: CheckContext,
): Promise<boolean> {
  if (!isRight(spec, given, right)) return false;
  if (spec.kind !== 'text' || !looksLikeOutput(String(given))) return true;
  // The answer's field turns a pasted listing into one line, so only the cluster can tell that it has several rows.
  const others = await namesListedBeside(right, hurriedLister(context));
  const unasked = others.filter((name) => !mentionsAny(spec.question, [name]));
  return !mentionsAny(String(given), unasked);
}

export function isRight(
  spec: CheckSpecs['answer'],
  given: string | readonly string[],
  right: readonly string[],
): boolean {
  if (spec.kind === 'order')
    return given.length === right.length && right.every((item, index) => item === given[index]);
  if (spec.kind === 'choice') return right.some((one) => one.toLowerCase() === String(given).trim().toLowerCase());
  return right.some((one) => matchesAnswer(String(given), one, spec));
}

/** What to say to a wrong answer, as Markdown. */
export function feedbackFor(
  { kind, question, labels, correct = [], wrong = {} }: CheckSpecs['answer'],
  given: string | readonly string[],
): string | undefined {
  if (labels) return 'The wrong matches are marked.';
  if (kind === 'order')
    return `Item ${correct.findIndex((item, index) => item !== given[index]) + 1} is the first one out of place.`;
  const fits = (one: string): boolean =>
    kind === 'choice' ? one === given : matchesAnswer(String(given), one, { question });
  return Object.entries(wrong).find(([one]) => fits(one))?.[1];
}

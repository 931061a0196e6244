import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { replyToUnclear } from '../advice/unclear-answer.ts';
import type { CheckContext, CheckResult, CheckType } from './check.ts';
import { evaluateOver } from './expression.ts';
import { hurriedLister, namesListedBeside } from './named-objects.ts';
import { looksLikeOutput } from './pasted-line.ts';
import { readAnswer } from './read-answer.ts';
import { mentionsAny } from './typed-answer.ts';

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
    const verdict =
      spec.kind === 'text' && given.length > 0
        ? await judgeTyped(spec, String(given), right, context)
        : { passed: given.length > 0 && isRight(spec, given, right) };
    if (verdict.passed || !context.wantsFindings) return { ...verdict, expected: '', observed: '' };
    const expected = spec.kind === 'order' ? right.join(', ') : right[0]!;
    return { ...verdict, expected, observed: [given].flat().join(', ') || 'no answer' };
  },
};

async function judgeTyped(
  spec: CheckSpecs['answer'],
  given: string,
  right: readonly string[],
  context: CheckContext,
): Promise<Pick<CheckResult, 'passed' | 'read' | 'unclear'>> {
  const reading = readAnswer(given, right, spec);
  if (reading && !reading.isRight) return { passed: false, read: reading.value };
  if (reading && !(await isListing(spec, given, right, context))) return { passed: true };
  return { passed: false, unclear: replyToUnclear(given, right, spec) };
}

/** The answer's field turns a pasted listing into one line, so only the cluster can tell that it has several rows. */
async function isListing(
  { question }: CheckSpecs['answer'],
  given: string,
  right: readonly string[],
  context: CheckContext,
): Promise<boolean> {
  if (!looksLikeOutput(given)) return false;
  const others = await namesListedBeside(right, hurriedLister(context));
  const unasked = others.filter((name) => !mentionsAny(question, [name]));
  return mentionsAny(given, unasked);
}

export function isRight(
  spec: CheckSpecs['answer'],
  given: string | readonly string[],
  right: readonly string[],
): boolean {
  if (spec.kind === 'order')
    return given.length === right.length && right.every((item, index) => item === given[index]);
  if (spec.kind === 'choice') return right.some((one) => one.toLowerCase() === String(given).trim().toLowerCase());
  return readAnswer(String(given), right, spec)?.isRight === true;
}

/** What to say to a wrong answer, as Markdown. @param given of a typed answer, the value that was read */
export function feedbackFor(
  { kind, labels, correct = [], wrong = {} }: CheckSpecs['answer'],
  given: string | readonly string[],
): string | undefined {
  if (labels) return 'The wrong matches are marked.';
  if (kind === 'order')
    return `Item ${correct.findIndex((item, index) => item !== given[index]) + 1} is the first one out of place.`;
  return Object.entries(wrong).find(([one]) => one === given)?.[1];
}

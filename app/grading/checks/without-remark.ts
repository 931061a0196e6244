// Tells an answer with a remark ("8, because…") from a list of guesses ("8, 9") and a change of mind ("8, or 9").
import { isLookalike } from './pasted-line.ts';
import { namesAnswer } from './typed-answer.ts';

const BREAK = /[,;] +| +\(| [-–—] | (?=because\b)/i;
/** What follows is a reason or a contrast, so it may name other values. */
const REASON = /^(because|since|although|not|unlike)\b.* \S/;
/** What follows is about the answer, unless it names another value. "the scheduler" is too short to be a remark. */
const ASIDE = /^((so|as|which|it|it's|its|they|from|in|according|says|set|after|about) \S|the \S+ \S+ \S)/;
const DOUBT = /\b(or|maybe|perhaps|possibly|probably|might|could|either|also|wait|actually|mean|instead)\b|\?/;
const DENIAL = /\b(not|never|wrong|but|and)\b|n['’]t\b/;

/**
 * The answer before its remark, or all of it.
 * @param candidates the values that the question knows, right and wrong
 */
export function withoutRemark(given: string, candidates: readonly string[]): string {
  const found = BREAK.exec(given);
  if (!found?.index) return given;
  const head = given.slice(0, found.index);
  const remark = given.slice(found.index + found[0].length).toLowerCase();
  if (DOUBT.test(remark)) return given;
  if (REASON.test(remark)) return head;
  return ASIDE.test(remark) && !DENIAL.test(remark) && !namesRival(remark, head, candidates) ? head : given;
}

function namesRival(remark: string, head: string, candidates: readonly string[]): boolean {
  if (candidates.some((one) => namesAnswer(remark, one))) return true;
  const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\w/-]+(\.[\w/-]+)*/g) ?? [];
  // 7 could stand for 8, and worker-1 for worker-2.
  const shapeOf = (word: string): string => word.replaceAll(/\d+/g, '0');
  const isRival = (word: string, answer: string): boolean =>
    isLookalike(word, answer) || (word !== answer && shapeOf(word) === shapeOf(answer));
  const answers = wordsOf([head, ...candidates].join(' '));
  return wordsOf(remark).some((word) => answers.some((answer) => isRival(word, answer)));
}

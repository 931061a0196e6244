// Finds the one value that a typed answer states. No reader of free text is complete, so it may find none.
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { isOneValue, type Form } from '../../shared/answer-form.ts';
import { HEX_ID, SHORTEST_ID } from './pasted-line.ts';
import { inferType, matchesAnswer, namesAnswer, statedValue } from './typed-answer.ts';
import { withoutRemark } from './without-remark.ts';

export type TypedQuestion = Pick<CheckSpecs['answer'], 'question' | 'type' | 'point' | 'wrong'>;

export interface Reading {
  /** A right answer or a listed mistake as the author wrote it, or else the learner's value. */
  readonly value: string;
  readonly isRight: boolean;
}

/** With one of these, the number in a sentence need not be its answer: "2 on each worker", "all but one". */
const SUM_IN_WORDS =
  /\b(per|each|every|both|but|and|other|another|more|less|fewer|plus|minus|as|half|twice|hundred|thousand)\b|[,;] /g;

/** Undefined: it was not understood, and so is neither right nor wrong. */
export function readAnswer(typed: string, right: readonly string[], question: TypedQuestion): Reading | undefined {
  const given = typed.trim();
  const mistakes = Object.keys(question.wrong ?? {});
  const statement = withoutRemark(given, [...right, ...mistakes]);
  const matched = right.find((one) => [given, statement].some((text) => matchesAnswer(text, one, question)));
  if (matched !== undefined) return { value: matched, isRight: true };
  const value = wrongValue(statement, right, question);
  return value === undefined ? undefined : { value, isRight: false };
}

function wrongValue(statement: string, right: readonly string[], question: TypedQuestion): string | undefined {
  const type = typeOf(right, question);
  const isNumeric = type === 'number' || type === 'duration';
  if (isNumeric && isSum(statement, question.question)) return undefined;
  // An answer that also names a right one may only be setting the two apart.
  const againstRight = { question: question.question, wrong: Object.fromEntries(right.map((one) => [one, ''])) };
  const mistake = Object.keys(question.wrong ?? {}).find((one) => matchesAnswer(statement, one, againstRight));
  if (mistake !== undefined) return mistake;
  const isBare = isOneValue(statement, type);
  if (!isBare && !isNumeric && right.some((one) => namesAnswer(statement, one))) return undefined;
  const value = isBare ? statement.replace(/^(an?|the) /i, '') : statedValue(statement, type, question.question);
  return value !== undefined && isShortId(value, right, question) ? undefined : value;
}

/** "1 more" is no sum if the question asks how many more. */
function isSum(statement: string, question: string): boolean {
  const asked = question.toLowerCase().split(/\W+/);
  return (statement.toLowerCase().match(SUM_IN_WORDS) ?? []).some((word) => !asked.includes(word));
}

export function typeOf(right: readonly string[], { question, type, point }: TypedQuestion): Form {
  const inferred = (['number', 'duration'] as const).find((form) =>
    right.every((one) => inferType(one, question) === form),
  );
  return type ?? inferred ?? (point ? 'name' : 'text');
}

export const isShortId = (given: string, right: readonly string[], { type }: TypedQuestion): boolean =>
  type !== 'number' && given.length < SHORTEST_ID && /^[\da-f]+$/.test(given) && right.some((one) => HEX_ID.test(one));

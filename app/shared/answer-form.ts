// Whether a typed answer has the form that its question asks for. It knows no right answer, so it gives none away.
import type { QuestionView } from '../contracts/lab/index.ts';
import type { Answer } from '../contracts/practice/index.ts';
import { secondsPer, withDigits } from './number-words.ts';

export type Form = NonNullable<QuestionView['type']>;

export const REQUESTS: Readonly<Record<Form, string>> = {
  number: 'Give just the number.',
  duration: 'Give just the length of time, with its unit.',
  // This type also compares addresses, labels and versions.
  name: 'Give just the name or value.',
  // A field or a file is often asked for by its name.
  path: 'Give just the path or name.',
  text: 'Give just the words or the value, as printed.',
};

const QUOTES_AND_FULL_STOP = /^["'`“„‘«]+|["'`”“’».!?]+$/g;
const NUMBER = /^(-?\d+(,\d{3})*(\.\d+)?%?|none)$/;
const FIGURE_WITH_UNIT = /\d+(?:\.\d+)? ?([a-z]*) ?/g;
/** A sentence, a list or a remark has one of these. */
const SEPARATOR = /[\s,;()]/;

/** People say these names with spaces. */
const SPACED_NAME =
  /^(kube[ -])?(api server|proxy|scheduler|(cloud )?controller manager|cloud controller|container runtime|control plane)$/i;

function isDuration(text: string): boolean {
  const units = [...text.matchAll(FIGURE_WITH_UNIT)].map(([, unit = '']) => unit);
  if (text.replaceAll(FIGURE_WITH_UNIT, '') !== '') return false;
  return units.every((unit) => (unit === '' ? units.length === 1 : secondsPer(unit) !== undefined));
}

export function isOneValue(typed: string, form: Form): boolean {
  const text = typed.normalize('NFKC').trim().replaceAll(QUOTES_AND_FULL_STOP, '');
  if (form === 'number') return NUMBER.test(withDigits(text));
  if (form === 'duration') return isDuration(withDigits(text));
  const name = text.replace(/^(an?|the) /i, '');
  return !SEPARATOR.test(name) || SPACED_NAME.test(name);
}

/** What to ask for before an answer is graded. Undefined: it is one value, or blank, or any text will do. */
export function requestForOneValue(answer: Answer | undefined, question: QuestionView | undefined): string | undefined {
  if (question?.kind !== 'text' || typeof answer !== 'string' || answer.trim() === '') return undefined;
  const form = question.type ?? (question.point ? 'name' : 'text');
  return form === 'text' || isOneValue(answer, form) ? undefined : REQUESTS[form];
}

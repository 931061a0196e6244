// Whether a typed answer has the form that its question asks for. It knows no right answer, so it gives none away.
import type { QuestionView } from '../contracts/lab/index.ts';
import { secondsPer, withDigits } from './number-words.ts';

type Asked = Pick<QuestionView, 'type' | 'point'>;
type Form = NonNullable<QuestionView['type']>;

const REQUESTS: Readonly<Record<Form, string>> = {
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

function isDuration(text: string): boolean {
  const units = [...text.matchAll(FIGURE_WITH_UNIT)].map(([, unit = '']) => unit);
  if (text.replaceAll(FIGURE_WITH_UNIT, '') !== '') return false;
  return units.every((unit) => (unit === '' ? units.length === 1 : secondsPer(unit) !== undefined));
}

function isOneValue(text: string, form: Form): boolean {
  if (form === 'number') return NUMBER.test(withDigits(text));
  if (form === 'duration') return isDuration(withDigits(text));
  return !SEPARATOR.test(text);
}

/** What to ask of a learner whose answer is not exactly one value. Undefined: it is one, or it is blank. */
export function requestForOneValue(typed: string, { type, point }: Asked): string | undefined {
  const text = typed.normalize('NFKC').trim();
  const form = type ?? (point ? 'name' : 'text');
  return text === '' || isOneValue(text.replaceAll(QUOTES_AND_FULL_STOP, ''), form) ? undefined : REQUESTS[form];
}

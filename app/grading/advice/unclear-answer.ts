// No matcher of free text is complete, so a refused answer is called wrong only if it was understood.
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { requestForOneValue } from '../../shared/answer-form.ts';
import { HEX_ID, SHORTEST_ID } from '../checks/pasted-line.ts';
import { inferType, matchesAnswer } from '../checks/typed-answer.ts';
import { isMisspeltPhrase } from './near-answer.ts';

type Question = Pick<CheckSpecs['answer'], 'question' | 'type' | 'point' | 'wrong'>;

const COMMAND = /^(?:\$ )?(?:kubectl|helm|lab) [a-z]+ \S/;

/** Markdown. The neutral reply to a typed answer that the matcher refused. Undefined: it was understood, and is wrong. */
export function replyIfUnclear(typed: string, right: readonly string[], question: Question): string | undefined {
  const given = typed.trim();
  if (isKnownMistake(given, right, question)) return undefined;
  const request = requestFor(given, right, question);
  if (!request) return undefined;
  const nudge = right.some((one) => isMisspeltPhrase(given, one)) ? ' Check the spelling.' : '';
  return `Orrery did not understand that answer. ${request}${nudge}`;
}

/** An answer that also names a right one may only be setting the two apart. */
function isKnownMistake(given: string, right: readonly string[], { question, wrong = {} }: Question): boolean {
  const rivals = Object.fromEntries(right.map((one) => [one, '']));
  return Object.keys(wrong).some((mistake) => matchesAnswer(given, mistake, { question, wrong: rivals }));
}

function requestFor(given: string, right: readonly string[], { question, type, point }: Question): string | undefined {
  const isShortId = given.length < SHORTEST_ID && /^[\da-f]+$/.test(given) && right.some((one) => HEX_ID.test(one));
  if (isShortId && type !== 'number') return `Give at least ${SHORTEST_ID} characters of the ID.`;
  const inferred = (['number', 'duration'] as const).find((form) =>
    right.every((one) => inferType(one, question) === form),
  );
  const request = requestForOneValue(given, { type: type ?? inferred, point });
  if (!request || !COMMAND.test(given) || /\bcommand\b/i.test(question)) return request;
  // "kubectl is the wrong one" also begins like a command.
  return `${request} If that is a command, run it in the terminal, and look for the answer in its output.`;
}

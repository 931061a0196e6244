import { REQUESTS } from '../../shared/answer-form.ts';
import { SHORTEST_ID } from '../checks/pasted-line.ts';
import { isShortId, typeOf, type TypedQuestion } from '../checks/read-answer.ts';
import { isMisspeltPhrase } from './near-answer.ts';

const COMMAND = /^(?:\$ )?(?:kubectl|helm|lab) [a-z]+ \S/;

/** Markdown. The neutral reply to a typed answer in which no value was found. */
export function replyToUnclear(typed: string, right: readonly string[], question: TypedQuestion): string {
  const given = typed.trim();
  const nudge = right.some((one) => isMisspeltPhrase(given, one)) ? ' Check the spelling.' : '';
  return `Orrery did not understand that answer. ${requestFor(given, right, question)}${nudge}`;
}

function requestFor(given: string, right: readonly string[], question: TypedQuestion): string {
  if (isShortId(given, right, question)) return `Give at least ${SHORTEST_ID} characters of the ID.`;
  const request = REQUESTS[typeOf(right, question)];
  if (!COMMAND.test(given) || /\bcommand\b/i.test(question.question)) return request;
  // "kubectl is the wrong one" also begins like a command.
  return `${request} If that is a command, run it in the terminal, and look for the answer in its output.`;
}

import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { listNamedKinds, NAMED_KINDS, type ListObjects } from '../checks/named-objects.ts';
import { looksLikeOutput, SHORTEST_ID } from '../checks/pasted-line.ts';
import { inferType, numberIn, secondsIn } from '../checks/typed-answer.ts';
import { nearAnswer } from './near-answer.ts';

type Question = Pick<CheckSpecs['answer'], 'question' | 'type' | 'point'>;

const OBJECT_NAME = /^[a-z\d][a-z\d.-]*$/;
/** Such an ID can consist of digits alone. */
const HEX_ID = /^[\da-f]{8,}$/;
/** A key with its value has fewer. */
const WORDS_OF_A_ROW = 5;
const COMMAND = /^(?:\$ )?(?:kubectl|helm|lab) [a-z]+ \S/;

/** Something true about a wrong typed answer, or nothing. It never names the right one. */
export async function remarkOnAnswer(
  typed: string,
  right: readonly string[],
  question: Question,
  list: ListObjects,
): Promise<string | undefined> {
  const given = typed.trim();
  if (given === '' || right.length === 0) return undefined;
  return (
    wrongForm(given, right, question) ?? nearAnswer(given, right) ?? (await otherObject(given, right, question, list))
  );
}

function wrongForm(given: string, right: readonly string[], { question, type }: Question): string | undefined {
  if (COMMAND.test(given) && !/\bcommand\b/i.test(question) && !right.some((one) => COMMAND.test(one)))
    return 'That is a command. Run it in the terminal, and look for the answer in its output.';
  const allAre = (form: Question['type']): boolean => right.every((one) => (type ?? inferType(one, question)) === form);
  if (allAre('number')) return numberIn(given) === undefined ? 'The answer is one number.' : undefined;
  if (allAre('duration'))
    return secondsIn(given, question) === undefined ? 'The answer is one length of time, with its unit.' : undefined;
  if (/\S or \S/i.test(given) && !right.some((one) => / or /i.test(one)))
    return 'Give one answer, not a choice of several.';
  if (looksLikeOutput(given) && given.split(/\s+/).length >= WORDS_OF_A_ROW)
    return 'Give only the part of the output that the question asks for.';
  if (given.length < SHORTEST_ID && /^[\da-f]+$/.test(given) && right.some((one) => HEX_ID.test(one)))
    return `Give at least ${SHORTEST_ID} characters of the ID.`;
  if (/^\d+$/.test(given) && right.every((one) => /[a-z]/i.test(one) && !/\b\d/.test(one) && !HEX_ID.test(one)))
    return `The answer is ${type === 'name' || type === 'path' ? `a ${type}` : 'text'}, not a number.`;
  if (right.every((one) => one.startsWith('/')) && !given.includes('/'))
    return 'The answer is a path that starts with `/`.';
  if (type === 'name' && /^[a-z]+( [a-z]+)+$/i.test(given) && /^\S+$/.test(right[0]!))
    return 'The answer is one name, without spaces.';
  return undefined;
}

async function otherObject(
  given: string,
  right: readonly string[],
  { point }: Question,
  list: ListObjects,
): Promise<string | undefined> {
  if (!OBJECT_NAME.test(given) || !/[a-z]/.test(given)) return undefined;
  const lists = await listNamedKinds(list);
  const kindsNamed = (names: readonly string[]): string[] =>
    NAMED_KINDS.filter((_, index) => lists[index]!.some(({ metadata }) => names.includes(metadata.name)));
  const kinds = kindsNamed([given]);
  if (kinds.length === 0) return undefined;
  const shared =
    kindsNamed(right).find((kind) => kinds.includes(kind)) ?? kinds.find((kind) => kind.toLowerCase() === point);
  if (shared) return `There is a ${shared} \`${given}\`, but it is not the one that the question asks for.`;
  return `\`${given}\` is the name of a ${kinds[0]}. The question asks for something else.`;
}

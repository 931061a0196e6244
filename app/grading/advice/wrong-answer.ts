import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { listNamedKinds, NAMED_KINDS, type ListObjects } from '../checks/named-objects.ts';
import { HEX_ID } from '../checks/pasted-line.ts';
import { inferType } from '../checks/typed-answer.ts';
import { nearAnswer } from './near-answer.ts';

type Question = Pick<CheckSpecs['answer'], 'question' | 'type' | 'point'>;

const OBJECT_NAME = /^[a-z\d][a-z\d.-]*$/;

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
  const form = type ?? inferType(right[0]!, question);
  if (form === 'number' || form === 'duration') return undefined;
  if (/^\d+$/.test(given) && right.every((one) => /[a-z]/i.test(one) && !/\b\d/.test(one) && !HEX_ID.test(one)))
    return `The answer is ${type === 'name' || type === 'path' ? `a ${type}` : 'text'}, not a number.`;
  if (right.every((one) => one.startsWith('/')) && !given.includes('/'))
    return 'The answer is a path that starts with `/`.';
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

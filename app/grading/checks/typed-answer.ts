// Reads a typed answer as a teacher would: the form is forgiven, a wrong or hedged answer is not.
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { NUMBER_WORDS, secondsPer, withDigits } from '../../shared/number-words.ts';
import {
  hasForm,
  isLookalike,
  isOneLine,
  isStartOfId,
  looksLikeOutput,
  SHORTEST_ID,
  withoutTimes,
} from './pasted-line.ts';

type Question = Pick<CheckSpecs['answer'], 'question' | 'type' | 'wrong'>;

const wordSet = (words: string): ReadonlySet<string> => new Set(words.split(' '));

const MAX_LENGTH = 1_000;
const FILLER = wordSet(
  "a an the it its it's is are was were of on in at to by for from with has have there they i think says shows uses called named name value field key file path object kind type error answer variable env var version just only",
);
const HEDGES = wordSet("not no never isn't aren't or nor either neither except than least without");
const STAND_INS = wordSet('one this that first second third last other same new old both all');
/** What kubectl puts before a slash and a name. */
const QUALIFIERS = wordSet(
  'default pod po node service svc deployment deploy replicaset rs daemonset ds statefulset sts job cronjob configmap cm secret namespace ns storageclass sc pv pvc pdb role rolebinding serviceaccount sa ingress',
);

/** People leave out the `kube-` of these. */
const KUBE_COMPONENT = /^kube-(apiserver|scheduler|controller-manager|proxy)$/;

/** A name such as `DB_HOST`. Typed in another case it is another variable, so its case is not forgiven. */
export const variableIn = (answer: string): string | undefined => /\b[A-Z][A-Z\d]*(?:_[A-Z\d]+)+\b/.exec(answer)?.[0];

const normalized = (typed: string): string =>
  typed.normalize('NFKC').replaceAll(/[‐-―]/g, '-').replaceAll('’', "'").trim();

export function matchesAnswer(typed: string, correct: string, question: Question): boolean {
  if (typed.length > MAX_LENGTH) return false;
  const given = normalized(typed);
  if (!given.includes(variableIn(correct) ?? '')) return false;
  if (given.toLowerCase() === correct.toLowerCase()) return true;
  const type = question.type ?? inferType(correct, question.question);
  return [given, ...askedValue(given, question.question), ...fieldOfPair(given, question)].some((text) => {
    if (type !== 'number' && type !== 'duration') return matchesWords(text, correct, question);
    if (type === 'number' && holdsOnlyLongNumber(text, correct, question)) return true;
    const value = statedValue(text, type, question.question);
    return value !== undefined && value === statedValue(correct, type, question.question);
  });
}

/** The one value in a sentence that has no hedge: its number, or the word that is left among harmless ones. */
export function statedValue(typed: string, type: Question['type'], question: string): string | undefined {
  const text = normalized(typed);
  const tokens = tokensOf(text);
  if (tokens.some((token) => HEDGES.has(token))) return undefined;
  if (type === 'number') return numberIn(text)?.toString();
  if (type === 'duration') return secondsIn(text, question)?.toString().concat('s');
  const asked = new Set(tokensOf(question));
  const telling = tokens.filter((token) => !FILLER.has(token) && !asked.has(token));
  // "That one" and "the first" stand for a value, and are none.
  return telling.length === 1 && !STAND_INS.has(telling[0]!) ? telling[0] : undefined;
}

/** Whether the answer stands anywhere in the text, whatever the text says of it. */
export const namesAnswer = (text: string, answer: string): boolean =>
  findSpan(tokensOf(normalized(text)), answer, new Set()) !== undefined;

/** Whether one of the names stands in the text as a word of its own. */
export const mentionsAny = (text: string, names: readonly string[]): boolean =>
  tokensOf(text).some((token) => names.includes(token));

export function inferType(correct: string, question: string): Question['type'] {
  if (!/^\d+$/.test(correct) && !NUMBER_WORDS.includes(correct)) return 'text';
  return askedUnit(question) === undefined ? 'number' : 'duration';
}

function tokensOf(text: string): string[] {
  return text
    .toLowerCase()
    .replaceAll(/https?:\/\/[^/\s]+(?=\/\w)|https?:\/\/|\?\w+=\S*/g, '')
    .replaceAll(/(\d\.\d+\.\d+\.\d+)[#:]53\b/g, '$1')
    .split(/[\s,;:=!?"`“”„‘«»<>()[\]{}*]+/)
    .map((token) => token.replaceAll(/^\.\/|^[.'$]+|[.'/]+$/g, '').replace(/^v(?=\d+\.\d)/, ''))
    .filter((token) => token !== '' && token !== '-');
}

/** In pasted `key=value` or `Key: value` output, the value of the one key that the question names. */
function askedValue(given: string, question: string): string[] {
  if (/\b(or|not)\b/i.test(given)) return [];
  const asked = new Set(tokensOf(question));
  const pairs = [...given.matchAll(/\b([\w-]+)"?[:=][ \t]*([^,\n]+)/g)];
  const values = new Set(pairs.filter(([, key]) => asked.has(key!.toLowerCase())).map(([, , value]) => value!));
  return values.size === 1 ? [...values] : [];
}

/** Asked for a field, the learner may copy its whole line. The value is then no second answer. */
function fieldOfPair(given: string, { question, type }: Question): string[] {
  if (type !== 'path' && !/\b(which|what) (\w+ )?(field|key|flag|setting)\b/i.test(question)) return [];
  const [, field] = /^[`"]?([\w./-]+)"? ?[:=] *\S+$/.exec(given) ?? [];
  return field ? [field] : [];
}

const ONE_AS_PRONOUN = /\b(the|this|that) (\w+ )?one\b/gi;

/** The one number that the text states. A remark in brackets and the total in "2 of 3" do not count. */
function numberIn(text: string): number | undefined {
  const statement = withDigits(withoutTimes(text).replaceAll(ONE_AS_PRONOUN, ''))
    // The result of a sum.
    .replace(/^\d[\d\s%()+*/×x-]*=/, '')
    .replace(/\bnone\b/, '0')
    .replace(/(?<=\d.*)\([^)]*\)/, '')
    .replace(/(?<=\d)( out)? of (the )?\d+|(?<=\d)\/\d+/, '')
    .replaceAll(/(?<=\d),(?=\d{3}\b)/g, '')
    // The PORT(S) column of a NodePort Service.
    .replace(/(?:\d+:)?(\d+)\/(?:tcp|udp)/, '$1');
  const figures = tokensOf(statement).filter((token) => /^-?\d+(\.\d+)?[%x×]?$/.test(token));
  const numbers = new Set(figures.map((figure) => Number.parseFloat(figure)));
  return numbers.size === 1 ? [...numbers][0] : undefined;
}

/** A log line has small numbers of its own, such as a PID. They are no candidates for a port or a status code. */
function holdsOnlyLongNumber(text: string, correct: string, { wrong = {} }: Question): boolean {
  if (!looksLikeOutput(text) || !isOneLine(text)) return false;
  const tokens = tokensOf(withoutTimes(text));
  const long = new Set(tokens.filter((token) => /^\d{3,}$/.test(token)));
  if (long.size !== 1 || !long.has(correct) || mentionsAny(withoutTimes(text), Object.keys(wrong))) return false;
  const place = tokens.indexOf(correct);
  return !isHedged(tokens.slice(0, place), tokens.slice(place + 1));
}

/** The words next to the answer deny it, or offer another. Further away, "or" is part of a message. */
function isHedged(before: readonly string[], after: readonly string[]): boolean {
  const isTelling = (token: string): boolean => !FILLER.has(token);
  return HEDGES.has(before.findLast(isTelling) ?? '') || after.find(isTelling) === 'or';
}

const askedUnit = (question: string): number | undefined =>
  secondsPer(/\b(?:many|in) (seconds|minutes|hours|days)\b/.exec(question)?.[1] ?? '');

/** `90`, `1m30s`, `1.5 minutes`. A bare number has the unit that the question asks for, or seconds. */
function secondsIn(text: string, question: string): number | undefined {
  const parts = [...withDigits(text).matchAll(/(-?\d+(?:\.\d+)?) ?([a-z]*)/g)];
  let total: number | undefined;
  let previousUnit = Infinity;
  for (const [, figure, word] of parts) {
    const unit = word ? secondsPer(word) : (askedUnit(question) ?? 1);
    if (unit === undefined || unit >= previousUnit) return undefined;
    previousUnit = unit;
    total = (total ?? 0) + Number(figure) * unit;
  }
  return total;
}

/** The answer must be in the text, and the rest must be harmless. */
function matchesWords(given: string, correct: string, { question, wrong = {} }: Question): boolean {
  const tokens = tokensOf(given);
  const questionTokens = tokensOf(question);
  // "A or B?" names the rivals: repeating both is no answer.
  const asked = new Set(questionTokens.includes('or') ? [] : questionTokens);
  const span = findSpan(tokens, correct, asked);
  if (!span) return false;
  const before = tokens.slice(0, span.start);
  const after = tokens.slice(span.end);
  const rest = [...before, ...after];
  if (isHedged(before, after)) return false;
  if (Object.keys(wrong).some((rival) => findSpan(rest, rival, asked))) return false;
  if (rest.every((token) => FILLER.has(token) || asked.has(token))) return true;
  // One line of a command's output carries words of its own; a whole listing would hold every candidate.
  const answer = tokensOf(correct).join(' ');
  if (!isOneLine(given) || rest.some((token) => isLookalike(token, answer))) return false;
  return looksLikeOutput(given) || (hasForm(answer) && !rest.some((token) => HEDGES.has(token)));
}

function findSpan(
  tokens: readonly string[],
  answer: string,
  asked: ReadonlySet<string>,
): { start: number; end: number } | undefined {
  const words = tokensOf(answer.replace(/^(an?|the) /i, ''));
  const wanted = words.join(' ');
  const joined = wanted.replaceAll(/[ _-]/g, '');
  const shortName = KUBE_COMPONENT.test(wanted) ? joined.slice('kube'.length) : undefined;
  const isKind = /^[A-Z][a-z]/.test(answer);
  const isQualifier = (prefix: string): boolean => QUALIFIERS.has(prefix) || asked.has(prefix);
  const isSame = (token: string): boolean => {
    if (token === wanted || token === words.join('-') || `/${token}` === wanted) return true;
    if (token.replaceAll('-', '') === shortName) return true;
    if (token.length >= SHORTEST_ID && isStartOfId(token, wanted)) return true;
    if (wanted.length > 5 && /^[a-z]+[^s]s$/.test(wanted) && `${token}s` === wanted) return true;
    if (isKind && (token === `${wanted}s` || token.startsWith(`${wanted}/`))) return true;
    const prefix = token.slice(0, -wanted.length - 1);
    if (token.endsWith(`/${wanted}`)) return isQualifier(prefix.split('.')[0]!);
    return token.endsWith(`.${wanted}`) && ['pod', 'metadata'].includes(prefix);
  };
  for (let start = 0; start < tokens.length; start++) {
    if (isSame(tokens[start]!)) return { start, end: start + 1 };
    // Several words, or a name typed with spaces: "control plane", "replica set".
    for (let end = start + 2; end <= Math.min(tokens.length, start + words.length + 3); end++) {
      const phrase = tokens.slice(start, end).join('').replaceAll(/[_-]/g, '');
      if (phrase === joined || phrase === shortName) return { start, end };
    }
  }
  return undefined;
}

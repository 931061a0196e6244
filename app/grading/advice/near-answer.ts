import { closest } from '../../base/text/similar.ts';
import { variableIn } from '../checks/typed-answer.ts';

const partsOf = (text: string): string[] => text.toLowerCase().match(/[a-z\d]+/g) ?? [];

const MISSPELT = 'Check the spelling.';

function isMisspelling(given: string, right: string): boolean {
  // worker-1 for worker-2 is another answer, not a misspelling.
  const lettersOf = (text: string): string => text.toLowerCase().replaceAll(/\d/g, '').trim();
  return right.length > 5 && closest(lettersOf(given), [lettersOf(right)]) !== undefined;
}

export function isMisspeltPhrase(given: string, right: string): boolean {
  const [typed, wanted] = [partsOf(given), partsOf(right)];
  // A list of guesses must not reveal that the answer is among them.
  if (given.includes(',') || typed.length < 2 || typed.length !== wanted.length) return false;
  return isMisspelling(typed.join(' '), wanted.join(' '));
}

/** A nudge for a typed answer that is almost right. It never names the right one. */
export function nearAnswer(given: string, rightAnswers: readonly string[]): string | undefined {
  const typed = partsOf(given);
  // A list of guesses must not reveal that the answer is among them.
  if (typed.length === 0 || given.includes(',')) return undefined;
  const isPhrase = /\s/.test(given.trim());
  for (const right of rightAnswers.filter((answer) => /[a-z]{3}/i.test(answer))) {
    const wanted = partsOf(right);
    const variable = variableIn(right);
    if (variable && given.trim() !== right && given.trim().toLowerCase() === right.toLowerCase())
      return 'Upper and lower case matter in this name.';
    if (isPhrase) {
      if (isMisspeltPhrase(given, right)) return MISSPELT;
      continue;
    }
    if (wanted.length < typed.length && wanted.every((part) => typed.includes(part)))
      return 'The answer is part of what you wrote. Which part does the question ask for?';
    if (
      typed.length < wanted.length &&
      typed.length * 2 >= wanted.length &&
      typed.every((part) => wanted.includes(part))
    )
      return 'That is part of the answer, but something is missing.';
    if (isMisspelling(given, right)) return MISSPELT;
  }
  return undefined;
}

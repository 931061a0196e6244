/**
 * What a failed check of a chapter saw, in plain sentences in which backticks mark code. None of them says what the
 * check expected, because that is the solution.
 */
export interface Sighting {
  /** It has no name, value or reason, so it can be told while the learner looks for a fault or an answer. */
  readonly symptom?: string;
  /** It takes the symptom's place when nothing is hidden. */
  readonly detail?: string;
  /** What the detail is about. Unless the check's name mentions it, finding that out may be the exercise. */
  readonly about?: string;
  /** It is told only when there is nothing else to say, not even by the author. */
  readonly fallback?: string;
}

const MAX_CODE_LENGTH = 80;

/** A value from the cluster, on one line and unable to end its own code span. */
export function code(value: string): string {
  const line = value.replaceAll('`', "'").replaceAll(/\s+/g, ' ').trim();
  return `\`${line.length > MAX_CODE_LENGTH ? `${line.slice(0, MAX_CODE_LENGTH)}…` : line}\``;
}

export const withFullStop = (text: string): string => text.trim().replace(/(?<![.!?…])$/, '.');

/** For the types of check that only fill in `observed`, which is a phrase or a sentence. */
export function sightingOfObserved(observed: string): Sighting {
  if (observed === '') return {};
  return { detail: withFullStop(/^\p{Lu}/u.test(observed) ? observed : `Found: ${observed}`) };
}

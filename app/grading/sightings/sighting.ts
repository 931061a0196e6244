import type { ObjectRef } from '../../contracts/explain/object-ref.ts';

/**
 * What a failed check saw, in plain sentences in which backticks mark code and an empty line begins a paragraph.
 * The first sentence is short. None of them says what the check expected, because that is the solution.
 */
export interface Sighting {
  /** It has no name, value or reason, so it can be told while the learner looks for a fault or an answer. */
  readonly symptom?: string;
  /** It takes the symptom's place when nothing is hidden. */
  readonly detail?: string;
  /** Fields' paths and values, which are too long to stand among the sentences. */
  readonly folded?: string;
  /** The detail tells a field's value, which says more than a state such as "not ready". */
  readonly isValue?: boolean;
  /** The part of the detail that tells where a request ended. A task shows it beside the request's error. */
  readonly ending?: string;
  /** What the detail is about. Unless the task or the check's name mentions it, finding that out may be the exercise. */
  readonly about?: string;
  /** The objects that were read, or that a request was sent to. */
  readonly objects?: readonly ObjectRef[];
  /** It is told only when there is nothing else to say, not even by the author. */
  readonly fallback?: string;
}

const MAX_CODE_LENGTH = 80;

/** A value from the cluster, on one line and unable to end its own code span. */
export function code(value: string): string {
  const line = value.replaceAll('`', "'").replaceAll(/\s+/g, ' ').trim();
  return `\`${line.length > MAX_CODE_LENGTH ? `${line.slice(0, MAX_CODE_LENGTH)}…` : line}\``;
}

/** `a`, `a and b`, `a, b and c` */
export const listed = (parts: readonly string[]): string =>
  parts.length > 1 ? `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}` : parts.join('');

export const inParagraphs = (parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join('\n\n');

export const withFullStop = (text: string): string => text.trim().replace(/(?<![.!?…])$/, '.');

/** For the types of check that only fill in `observed`, which is a phrase or a sentence. */
export function sightingOfObserved(observed: string): Sighting {
  if (observed === '') return {};
  return { detail: withFullStop(/^\p{Lu}/u.test(observed) ? observed : `Found: ${observed}`) };
}

/** Of the conditions that fail together, the first gives the symptom, and the one that says most the detail. */
export function mostTelling([first = {}, ...others]: readonly Sighting[]): Sighting {
  const all = [first, ...others];
  // What follows a missing object is no news.
  const best = first.about ? first : (all.find((one) => one.isValue) ?? all.find((one) => one.detail) ?? first);
  const { symptom, fallback = best.fallback, objects = [] } = first;
  const { symptom: _symptom, ...found } = best;
  const read = [...new Set([...(best.objects ?? []), ...objects])];
  return { ...found, ...(symptom && { symptom }), ...(fallback && { fallback }), objects: read };
}

// How much of what a failed check saw the learner is told.
import type { Check, Step } from '../../contracts/lab/index.ts';
import type { Grade } from '../../grading/grader.ts';
import { sightingOfObserved } from '../../grading/sightings/sighting.ts';
import { inlineHtml } from '../loader/text.ts';

/** A name, a value or a reason could be the cause that the learner is to find, or the answer to the question. */
export function hidesDetails({
  faults,
  holdsBack = [],
  checks,
}: Pick<Step, 'faults' | 'holdsBack' | 'checks'>): boolean {
  return faults.length > 0 || holdsBack.length > 0 || checks.some(({ answer }) => answer);
}

/** These sentences quote the cluster, so they are not read as Markdown. */
function htmlOf(sentence: string): string {
  return sentence
    .replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`)
    .replaceAll(/`([^`]+)`/g, '<code>$1</code>');
}

interface Telling {
  readonly isHidden: boolean;
  /** The sentence will stand under a message, usually the author's. */
  readonly hasMessage: boolean;
}

/** HTML. Undefined if the message has to speak alone. */
export function seenBy(check: Check, grade: Grade, { isHidden, hasMessage }: Telling): string | undefined {
  const { symptom, detail, about = '', fallback } = grade.seen ?? sightingOfObserved(grade.observed);
  if (detail && !isHidden && (!hasMessage || (check.name ?? '').includes(about))) return htmlOf(detail);
  // The author's sentence is about a state that was read and is wrong.
  const wasJudged = !grade.isUnreachable && !grade.lacksWitness && !grade.isUnderway;
  if (check.seen && wasJudged) return inlineHtml(check.seen);
  const sentence = symptom ?? (hasMessage ? undefined : fallback);
  return sentence && htmlOf(sentence);
}

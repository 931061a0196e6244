import type { Check } from '../../contracts/lab/index.ts';
import { inParagraphs, sightingOfObserved, withFullStop } from '../sightings/sighting.ts';
import type { CheckContext, CheckResult, CheckType, Gain } from './check.ts';

type RunCheck = (check: Check, context: CheckContext) => Promise<CheckResult>;

interface Loss {
  readonly gain: Gain;
  readonly result: CheckResult;
}

/** More would bury the step. The others are named once these are back. */
const MOST_NAMED = 3;
const EXPECTED = 'what earlier steps gained still holds';

/** Each repeated check remembers for itself, so a rehearsal is played again only after a change. */
function memoryOf(reference: string, { memory }: CheckContext): CheckContext['memory'] {
  if (!memory.has(reference)) memory.set(reference, new Map());
  return memory.get(reference) as CheckContext['memory'];
}

function inWords({ gain: { step, chapter, check }, result }: Loss): string {
  const place = chapter ? `“${step}” in “${chapter}”` : `“${step}”`;
  const { symptom, about, detail: found = symptom } = result.seen ?? sightingOfObserved(result.observed);
  // A sentence that only names an object says less than the author's.
  const detail = (about !== undefined || found === undefined ? check.seen : undefined) ?? found;
  const lost = `This held in the step ${place}, but does not now: ${withFullStop(check.name ?? check.id)}`;
  return inParagraphs([lost, detail]);
}

function verdictOn(losses: readonly Loss[]): CheckResult {
  const sentences = losses.slice(0, MOST_NAMED).map(inWords);
  const more = losses.length - MOST_NAMED;
  if (more > 0) sentences.push(more === 1 ? 'One more check fails.' : `${more} more checks fail.`);
  const symptom = inParagraphs(sentences);
  const folded = inParagraphs(losses.slice(0, MOST_NAMED).map(({ result }) => result.seen?.folded));
  const observed = inParagraphs([symptom, folded]).replaceAll('\n\n', ' ');
  const advice = losses[0]?.gain.check.failure_message;
  return { passed: false, expected: EXPECTED, observed, seen: { symptom, folded }, advice };
}

/** Checks of earlier steps still hold. Only those of steps that the learner did are run. */
export const keeps = (runCheck: RunCheck): CheckType<'keeps'> => ({
  kind: 'keeps',
  async run(references, context) {
    const failures: Loss[] = [];
    for (const reference of references) {
      const gain = context.gainOf?.(reference);
      if (!gain) continue;
      const result = await runCheck(gain.check, { ...context, memory: memoryOf(reference, context) });
      // Nothing is known to be lost while nothing can be asked.
      if (result.isUnreachable || result.error === 'paused') return result;
      if (!result.passed) failures.push({ gain, result });
    }
    const losses = failures.filter(({ result }) => !result.isWaiting);
    if (losses.length > 0) return verdictOn(losses);
    return failures[0]?.result ?? { passed: true, expected: EXPECTED, observed: '' };
  },
});

// Which situation comes next. A pair is a skill in the evidence, and a record's seed says which of the two was played.
import type { ListedSituation, Pair } from '../../contracts/practice/index.ts';
import type { Evidence } from '../today/evidence.ts';

export const skillOfPair = ({ id }: Pair): string => `what-if/${id}`;

export const isOfSituation = ({ skill }: Evidence): boolean => skill.startsWith('what-if/');

export const recordsOf = (pair: Pair, evidence: readonly Evidence[]): Evidence[] =>
  evidence.filter(({ skill }) => skill === skillOfPair(pair));

export const wasPlayed = (situation: string, pair: Pair, evidence: readonly Evidence[]): boolean =>
  recordsOf(pair, evidence).some(({ seed }) => seed === pair.situations.indexOf(situation));

/** The two take turns. */
export const nextOf = (pair: Pair, evidence: readonly Evidence[]): string =>
  pair.situations[recordsOf(pair, evidence).at(-1)?.seed === 0 ? 1 : 0];

/** A twin that was played before would only test the learner's memory. */
export const isTwinDue = (pair: Pair, evidence: readonly Evidence[]): boolean =>
  recordsOf(pair, evidence).at(-1)?.result === 'miss' && !wasPlayed(nextOf(pair, evidence), pair, evidence);

/**
 * For a round outside the plan. What is new comes first, and of that, what needs no unread chapter.
 * The others follow in the order of the course, so that none is further ahead of the learner than it must be.
 */
export function inFreeOrder(
  pairs: readonly Pair[],
  evidence: readonly Evidence[],
  listed: readonly ListedSituation[],
): Pair[] {
  const ranked = pairs.map((pair) => {
    const next = listed.find(({ id }) => id === nextOf(pair, evidence))!;
    const isFair = next.unread.length === 0;
    return {
      pair,
      repeats: Number(next.result !== undefined),
      unfair: Number(!isFair),
      plays: isFair || next.result ? recordsOf(pair, evidence).length : 0,
    };
  });
  ranked.sort((a, b) => a.repeats - b.repeats || a.unfair - b.unfair || a.plays - b.plays);
  return ranked.map(({ pair }) => pair);
}

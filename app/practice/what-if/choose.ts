// Which situation comes next. A pair is a skill in the evidence, and a record's seed says which of the two was played.
import type { Pair } from '../../contracts/practice/index.ts';
import type { Evidence } from '../today/evidence.ts';

export const skillOfPair = ({ id }: Pair): string => `what-if/${id}`;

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

/** For a round outside the plan: what is new comes first, and of that, what the learner has read about. */
export function inFreeOrder(pairs: readonly Pair[], evidence: readonly Evidence[], met: ReadonlySet<string>): Pair[] {
  const ranked = pairs.map((pair) => ({
    pair,
    repeats: Number(wasPlayed(nextOf(pair, evidence), pair, evidence)),
    unread: Number(!met.has(pair.chapter)),
    plays: recordsOf(pair, evidence).length,
  }));
  ranked.sort((a, b) => a.repeats - b.repeats || a.unread - b.unread || a.plays - b.plays);
  return ranked.map(({ pair }) => pair);
}

// Where a learner stands with each situation.
import type { ListedSituation, PredictionResult } from '../../contracts/practice/index.ts';
import { cardsOf } from '../today/cards.ts';
import { metChapters } from '../today/daily.ts';
import type { Evidence } from '../today/evidence.ts';
import type { Learner } from '../today/learner.ts';
import { isOfSituation, isTwinDue, recordsOf, skillOfPair } from './choose.ts';

const resultOf = ({ result }: Evidence): PredictionResult['result'] => (result === 'helped' ? 'met' : result);

/** In the order of the course. */
export function listSituations({ pairs = [], headerOf, skills, evidence }: Learner): ListedSituation[] {
  const met = metChapters(skills, cardsOf(evidence, skills));
  return pairs.flatMap((pair) =>
    pair.situations.map((id, place) => {
      const { title = id, needs = [] } = headerOf?.(id) ?? {};
      const first = recordsOf(pair, evidence).find(({ seed }) => seed === place);
      const unread = needs.filter((chapter) => !met.has(chapter));
      return { id, title, pair, unread, result: first && resultOf(first), score: first?.score };
    }),
  );
}

/** @param results of one round */
export function predictionsIn(results: readonly Evidence[], learner: Learner): PredictionResult[] {
  if (!results.some(isOfSituation)) return [];
  const listed = listSituations(learner);
  return results.flatMap((record) => {
    const one = listed.find(
      ({ id, pair }) => skillOfPair(pair) === record.skill && pair.situations[record.seed ?? 0] === id,
    );
    if (!one) return [];
    return { ...one, result: resultOf(record), score: record.score, isTwinDue: isTwinDue(one.pair, learner.evidence) };
  });
}

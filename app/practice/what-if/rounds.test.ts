import { expect, test } from 'vitest';
import type { RoundRequest } from '../../contracts/practice/index.ts';
import { PLANNED_ROUNDS } from '../../shared/goals/what-if-rounds.ts';
import type { Evidence } from '../today/evidence.ts';
import { todayOverview } from '../today/overview.ts';
import { restOf, roundFor } from '../today/rounds.ts';
import { repOf, SKILLS, stepOf } from '../today/testing.ts';
import { SituationLibrary } from './situation-library.ts';

const library = new SituationLibrary('labs');
const FIRST = { mode: 'what-if', planned: 'what-if-control-plane' } as const;
const firsts = library.pairs.map(({ situations }) => situations[0]);
const twins = library.pairs.map(({ situations }) => situations[1]);

function newLearner(evidence: Evidence[] = []) {
  const learner = { skills: SKILLS, pairs: library.pairs, evidence, today: 9 };
  function play(request: RoundRequest, result: Evidence['result'], most = Infinity): string[] {
    const round = roundFor(request, learner, `round-${evidence.length}`);
    const source = request.mode === 'what-if' ? 'skill' : request.mode;
    const played: string[] = [];
    for (let [next] = restOf(round, learner); next && played.length < most; [next] = restOf(round, learner)) {
      const seed = twins.includes(next.rep) ? 1 : 0;
      evidence.push(repOf(next.id, 9, result, { source, seed, round: round.id, roundSize: round.size }));
      played.push(next.rep);
    }
    return played;
  }
  return { play, overview: () => todayOverview(learner) };
}

test('the plan asks one of each pair', () => {
  const { play } = newLearner();
  expect(PLANNED_ROUNDS.flatMap(({ id }) => play({ mode: 'what-if', planned: id }, 'pass'))).toEqual(firsts);
  expect(firsts).toHaveLength(12);
  expect(play({ mode: 'daily' }, 'pass')).toEqual([]);
});

test("a plan's round goes on after a break, and asks the twins the second time", () => {
  const { play, overview } = newLearner();
  play(FIRST, 'pass', 1);
  expect(overview().predicted?.[FIRST.planned]).toBe(1);
  expect(play(FIRST, 'pass')).toEqual(firsts.slice(1, 3));
  expect(play(FIRST, 'pass')).toEqual(twins.slice(0, 3));
  expect(overview().predicted?.[FIRST.planned]).toBe(3);
});

test('rounds outside the plan repeat nothing before all 24 were played', () => {
  const { play } = newLearner();
  const played = Array.from({ length: 8 }).flatMap(() => play({ mode: 'what-if' }, 'miss'));
  expect(played).toEqual([...firsts, ...twins]);
  expect(play({ mode: 'what-if' }, 'met')).toHaveLength(3);
});

test('a miss comes back once, as its twin, and the daily round grows no longer', () => {
  const { play, overview } = newLearner(SKILLS.slice(0, 30).map(({ id }) => stepOf(id, 1)));
  play(FIRST, 'miss');
  expect(overview()).toMatchObject({ hasTwins: true, daily: { left: 6 } });
  const rounds = [1, 2, 3].map(() => play({ mode: 'daily' }, 'miss'));
  expect(rounds.map(({ length }) => length)).toEqual([6, 6, 6]);
  expect(rounds.map((round) => round.filter((id) => library.has(id)))).toEqual([twins.slice(0, 2), [twins[2]], []]);
});

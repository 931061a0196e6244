import { expect, test } from 'vitest';
import type { RoundRequest } from '../../contracts/practice/index.ts';
import { PLANNED_ROUNDS } from '../../shared/goals/what-if-rounds.ts';
import type { Evidence } from '../today/evidence.ts';
import { todayOverview } from '../today/overview.ts';
import { restOf, roundFor } from '../today/rounds.ts';
import { repOf, SKILLS, stepOf } from '../today/testing.ts';
import { listSituations } from './listed-situations.ts';
import { SituationLibrary } from './situation-library.ts';

const library = new SituationLibrary('labs');
const FIRST = { mode: 'what-if', planned: 'what-if-first-hour' } as const;
const firsts = library.pairs.map(({ situations }) => situations[0]);
const twins = library.pairs.map(({ situations }) => situations[1]);

/** @param read chapters, each of which gets one skill */
function newLearner(evidence: Evidence[] = [], read: readonly string[] = []) {
  const skills = [...SKILLS, ...read.map((chapter) => ({ ...SKILLS[0]!, id: chapter, chapter }))];
  evidence.push(...read.map((chapter) => stepOf(chapter, 9)));
  const learner = { skills, pairs: library.pairs, headerOf: library.headerOf, evidence, today: 9 };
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
  return { play, overview: () => todayOverview(learner), list: () => listSituations(learner) };
}

test('the plan asks one of each pair', () => {
  const { play } = newLearner();
  expect(PLANNED_ROUNDS.flatMap(({ id }) => play({ mode: 'what-if', planned: id }, 'pass'))).toEqual(firsts);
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

test('rounds outside the plan repeat nothing before all were played', () => {
  const { play } = newLearner();
  const played = library.ids.flatMap(() => play({ mode: 'what-if' }, 'miss', 1));
  expect(played.toSorted()).toEqual(library.ids.toSorted());
  expect(play({ mode: 'what-if' }, 'met')).not.toEqual([]);
});

test('a round outside the plan asks what is fair first, and then what is nearest', () => {
  const { play, list } = newLearner([], ['first-app', 'switch-it-on', 'packet-rules', 'names']);
  const fair = list().flatMap(({ id, unread }) => (unread.length === 0 ? id : []));
  expect(fair).toEqual(expect.arrayContaining(['power-loss', 'new-dns-proxy-far']));
  const played = library.ids.flatMap(() => play({ mode: 'what-if' }, 'pass', 1));
  expect(played.slice(0, fair.length).toSorted()).toEqual(fair.toSorted());
  expect(played[fair.length]).toBe('no-scheduler-delete');
});

test.each<[string, RoundRequest, RoundRequest]>([
  ['a round outside the plan', { mode: 'what-if' }, { mode: 'what-if' }],
  ['a plan’s round that is played again', FIRST, FIRST],
  ['a plan’s round, also from What if', FIRST, { mode: 'what-if' }],
])('%s goes on after a restart', (_, begun, resumed) => {
  const { play, overview } = newLearner();
  play(FIRST, 'pass');
  play(begun, 'pass', 2);
  play({ mode: 'what-if', situation: 'no-api-reboot' }, 'pass');
  expect(overview().openWhatIf).toEqual({ planned: 'planned' in begun ? begun.planned : undefined, left: 1 });
  expect(play(resumed, 'pass')).toEqual([twins[2]]);
  expect(overview().openWhatIf).toBeUndefined();
});

test('any situation can be chosen, and the list ticks only that one', () => {
  const { play, list } = newLearner();
  expect(play({ mode: 'what-if', situation: 'power-loss' }, 'miss')).toEqual(['power-loss']);
  expect(play({ mode: 'what-if', situation: 'nothing' }, 'miss')).toEqual([]);
  expect(list().filter(({ result }) => result)).toMatchObject([
    { id: 'power-loss', result: 'miss', unread: ['first-app', 'switch-it-on'] },
  ]);
});

test('a miss comes back once, as its twin, and the daily round grows no longer', () => {
  const { play, overview } = newLearner(SKILLS.slice(0, 30).map(({ id }) => stepOf(id, 1)));
  play(FIRST, 'miss');
  expect(overview()).toMatchObject({ hasTwins: true, daily: { left: 6 } });
  const rounds = [1, 2, 3].map(() => play({ mode: 'daily' }, 'miss'));
  expect(rounds.map(({ length }) => length)).toEqual([6, 6, 6]);
  expect(rounds.map((round) => round.filter((id) => library.has(id)))).toEqual([twins.slice(0, 2), [twins[2]], []]);
});

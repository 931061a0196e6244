import { expect, test } from 'vitest';
import { cardsOf } from './cards.ts';
import type { Evidence } from './evidence.ts';
import { todayOverview } from './overview.ts';
import { restOf } from './rounds.ts';
import { repOf, SKILLS, stepOf } from './testing.ts';

test('a round takes nothing from a chapter that only has credit from a later skill', () => {
  const evidence = [stepOf('architecture-3-1', 1), repOf('architecture-3-1', 2, 'pass')];
  const learner = { skills: SKILLS, evidence, today: 30 };
  const round = restOf({ id: 'new', mode: 'daily', size: 6 }, learner);
  expect(round.map(({ id }) => id).sort()).toEqual(['architecture-3-0', 'architecture-3-1']);
  expect(todayOverview(learner).skills[0]).toMatchObject({ id: 'start-0-0', state: 'assumed', dueInDays: undefined });
});

test('a round is too soon only on the day of its steps', () => {
  const learner = { skills: SKILLS, evidence: [stepOf('start-0-0', 1)] };
  expect([1, 2].map((today) => todayOverview({ ...learner, today }).isRoundTooSoon)).toEqual([true, false]);
});

const ASSUMED = SKILLS.slice(0, 12).map(({ id }): Evidence => ({ ...stepOf(id, 1), source: 'assumed', result: 'met' }));

test.each([1, 2, 9])('on day %s, a round starts with what a placement, an exam and a task missed on day 1', (today) => {
  const misses: Evidence[] = [
    repOf('applications-1-0', 1, 'miss', { source: 'placement' }),
    { ...stepOf('administration-2-0', 1), source: 'exam', result: 'miss' },
    { ...stepOf('security-0-0', 1), source: 'task', result: 'miss' },
  ];
  const learner = { skills: SKILLS, evidence: [...ASSUMED, ...misses], today };
  const round = restOf({ id: 'new', mode: 'daily', size: 6 }, learner);
  expect(round.slice(0, 3).map(({ id }) => id)).toEqual(misses.map(({ skill }) => skill));
});

test('an assumed skill is tested without help', () => {
  const cards = cardsOf([...ASSUMED, repOf('security-0-1', 1, 'pass')], SKILLS);
  expect(new Set([...cards.values()].map(({ support }) => support))).toEqual(new Set(['goal']));
});

import { expect, test } from 'vitest';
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

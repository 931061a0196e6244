import { expect, onTestFinished, test } from 'vitest';
import { GOALS } from '../../../app/shared/goals/goals.ts';
import { nextIn, planOf, type Records } from '../../../app/shared/goals/plan.ts';
import { goal } from '../../state/goal.svelte.ts';
import { invitationsFor } from './invitations.ts';

const unbegun = (id: string) => ({
  id,
  title: id,
  summary: '',
  minutes: 10,
  stepsDone: 0,
  stepsSkipped: 0,
  stepsTotal: 4,
});
const records: Records = {
  chapters: ['first-app', 'network-policies'].map(unbegun),
  tasks: [],
  challenges: [],
  exams: [],
  placement: 'finished',
  knownChapters: [],
  now: 0,
};

test.each([
  [true, 'network-policies'],
  [false, 'first-app'],
])('with wasBegunBeforeSplit %s on a last chapter without a tick, Home leads to %s', (wasBegunBeforeSplit, title) => {
  goal.id = 'ship';
  onTestFinished(() => void (goal.id = undefined));
  const current = planOf(GOALS.ship, records);
  const situation = {
    plan: { current, records, next: nextIn(current.items), placeOf: () => undefined },
    exams: { attempts: [] },
    today: {},
    last: { kind: 'chapter', id: 'network-policies', openedAt: 1, wasBegunBeforeSplit },
  };
  const [main] = invitationsFor(situation as unknown as Parameters<typeof invitationsFor>[0], false);
  expect(main.title).toBe(title);
});

import { expect, test } from 'vitest';
import { GOALS } from '../../../app/shared/goals/goals.ts';
import { nextIn, planOf, type Records } from '../../../app/shared/goals/plan.ts';
import { progressText } from './course.ts';
import { invitationsFor } from './invitations.ts';

const unbegun = { summary: '', minutes: 10, stepsDone: 0, stepsSkipped: 0, stepsTotal: 6 };

test.each([
  [2, 'Faults', ['Go on with “First”'], 'Complete, 2 incidents to go'],
  [undefined, 'First', [], 'Complete'],
])('with %s incidents left in the finished last chapter, Home leads to %s', (incidentsLeft, title, links, text) => {
  const finished = { ...unbegun, id: 'find-the-fault', title: 'Faults', stepsDone: 4, isFinished: true, incidentsLeft };
  const chapters = [{ ...unbegun, id: 'first-app', title: 'First' }, finished];
  const records: Records = {
    chapters,
    tasks: [],
    challenges: [],
    exams: [],
    placement: 'finished',
    knownChapters: [],
    now: 0,
  };
  const current = planOf(GOALS.ship, records);
  const situation = {
    plan: { current, records, next: nextIn(current.items), placeOf: () => undefined },
    exams: { attempts: [] },
    today: {},
    last: { kind: 'chapter', id: finished.id, openedAt: 1 },
  };
  const [main, ...others] = invitationsFor(situation as unknown as Parameters<typeof invitationsFor>[0], false);
  expect(main.title).toBe(title);
  expect(others.map(({ link }) => link)).toEqual(links);
  expect(progressText(finished)).toBe(text);
});

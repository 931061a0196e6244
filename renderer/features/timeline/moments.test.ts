import { expect, test } from 'vitest';
import { firstChoice, stopsIn } from './moments.ts';

const mark = (revision: number, what: string) => ({ at: 0, revision, what });
const past = {
  first: { at: 0, revision: 10 },
  last: { at: 0, revision: 90 },
  marks: [
    mark(20, 'POST pods old'),
    mark(41, 'POST deployments web'),
    mark(47, 'POST deployments api'),
    mark(55, 'POST services web'),
  ],
};

test('going back stops between commands, and at single writes only where no journey is left', () => {
  const stops = stopsIn(past, [{ command: 'kubectl apply -f mine.yaml', revision: 40, stopped: [] }]);
  expect(stops.map(({ revision, label }) => `${revision} ${label}`)).toEqual([
    '10 the start of the history',
    '19 before you created pods/old',
    '40 before kubectl apply -f mine.yaml',
    '90 now',
  ]);
});

test('it also stops before the first fault of a revision, which has no journey', () => {
  const marks = ['powered off worker-1', 'powered off worker-2'].map((what) => ({ ...mark(60, what), isFault: true }));
  const stops = stopsIn({ ...past, marks }, [{ command: 'kubectl run web', revision: 40, stopped: [] }]);
  expect(stops[2]).toMatchObject({ revision: 59, label: 'before you powered off worker-1' });
});

test('after a rewind, the choice begins where the learner is, and the end is where they began', () => {
  expect(firstChoice(past, stopsIn(past, [])).revision).toBe(54);
  const searching = { ...past, arrival: { at: 0, revision: 42 } };
  const stops = stopsIn(searching, []);
  expect([firstChoice(searching, stops).revision, stops.at(-1)!.label]).toEqual([40, 'where you began going back']);
});

import { expect, test, vi } from 'vitest';
import { SituationAttempt } from './situation-attempt.ts';
import { SituationLibrary } from './situation-library.ts';

const library = new SituationLibrary('labs');
const drawn = library.read('no-scheduler-delete');
const RIGHT = ['Pending', '0', 'none'];
const WRONG = ['Running', '2', 'all'];
const observing = (values: string[]) => values.map((value) => ({ value, output: '' }));

function begin(isRepeated = false) {
  const saved: string[] = [];
  const options = { drawn, isRepeated, lesson: library.lessonOf(drawn), round: 'one', number: 1, onChange() {} };
  return { saved, attempt: new SituationAttempt({ ...options, onEnd: (result) => saved.push(result) }) };
}

test.each([
  ['all outcomes', RIGHT, RIGHT, false, 'pass', undefined],
  ['one "I don\'t know"', ['Pending', null, 'none'], RIGHT, false, 'miss', undefined],
  ['wrong outcomes', WRONG, RIGHT, false, 'miss', undefined],
  ['a situation that was seen before', RIGHT, RIGHT, true, 'met', 'repeated'],
  ['a run that was disturbed', RIGHT, WRONG, false, 'met', 'diverged'],
])('predicting %s', (_, prediction, observed, isRepeated, result, uncounted) => {
  const { attempt, saved } = begin(isRepeated);
  attempt.commit(prediction);
  expect(JSON.stringify(attempt.view())).not.toContain('needs no scheduler');
  attempt.judge(observing(observed));
  expect(saved).toEqual([result]);
  expect(attempt.view()).toMatchObject({ uncounted, result: { observed: observing(observed) } });
  expect(attempt.view().result?.explanation).toContain('needs no scheduler');
});

test('the result counts the right answers', () => {
  const onEnd = vi.fn();
  const options = { drawn, isRepeated: false, lesson: library.lessonOf(drawn), round: 'one', number: 1, onChange() {} };
  const attempt = new SituationAttempt({ ...options, onEnd });
  attempt.commit(['Pending', null, 'none']);
  attempt.judge(observing(RIGHT));
  expect(onEnd.mock.calls).toEqual([['miss', { right: 2, asked: 3 }]]);
});

test('playing it again changes neither the prediction nor the result', () => {
  const { attempt, saved } = begin();
  for (const prediction of [WRONG, RIGHT]) {
    attempt.startOver();
    attempt.commit(prediction);
    attempt.judge(observing(RIGHT));
  }
  expect(saved).toEqual(['miss']);
  expect(attempt.view().prediction).toEqual(WRONG);
});

test.each([
  [true, 'met'],
  [false, 'pass'],
])('it plays only on a fresh cluster, and a look on a node costs nothing', (isCertain, result) => {
  const { attempt, saved } = begin();
  attempt.noteChange(isCertain);
  expect(() => attempt.commit(RIGHT)).toThrow('has changed');
  attempt.startOver();
  attempt.commit(RIGHT);
  attempt.judge(observing(RIGHT));
  expect(saved).toEqual([result]);
});

test.each([[['Pending']], [['Pending', '9', 'none']]])('%j is no prediction', (prediction) => {
  expect(() => begin().attempt.commit(prediction)).toThrow('Choose one of the answers');
});

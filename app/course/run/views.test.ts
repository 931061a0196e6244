import { expect, test } from 'vitest';
import { emptyStep } from '../progress/progress.ts';
import { checkView } from './check-view.ts';
import { questionView, quizView } from './views.ts';

const QUESTION = { question: 'How many images?', answer: 'One', distractors: ['Four'], hints: [] };

test('a quiz answer stored for an earlier wording is kept, without a verdict', () => {
  const view = quizView(QUESTION, 'a single one');
  expect(view.given).toBe('a single one');
  expect(view.verdict).toBeUndefined();
  expect(quizView(QUESTION, 'One').verdict).toBe('right');
});

test('a wrong answer to a matching question says which matches are wrong', () => {
  const answer = { kind: 'order', question: 'Match.', labels: ['1', '2', '3'], correct: ['a', 'b', 'c'] };
  const progress = { ...emptyStep(), given: ['a', 'c', 'b'] };
  const view = questionView({ id: 'match', answer } as never, progress, true, {
    passed: false,
    expected: '',
    observed: '',
  });
  expect(view).toMatchObject({ verdict: 'wrong', wrongMatches: [1, 2] });
});

test.each([
  [true, 'Nothing is wrong so far. It has to stay that way for 30 seconds.', undefined],
  [false, undefined, 'It crashes.'],
])('a check that must last tells waiting from failing: %s', (isUnderway, finding, tip) => {
  const check = { id: 'steady', over: { duration: '30s', cel: 'true' }, failure_message: 'It crashes.' };
  const grade = { passed: false, expected: '', observed: '', isUnderway };
  const view = checkView(check as never, 'goal', grade);
  expect([view.finding, view.tip]).toEqual([finding, tip]);
});

test.each([
  ['ps', 'A remark.', 'That is your command.'],
  ['init', 'A remark.', 'A remark. Read the first row.'],
  ['init', undefined, 'Read the first row.'],
])('the wrong answer %s gets the most exact feedback there is', (given, hint, feedback) => {
  const answer = {
    kind: 'text',
    question: 'Which program?',
    correct: ['sh'],
    wrong: { ps: 'That is your command.' },
    otherwise: 'Read the first row.',
  };
  const grade = { passed: false, expected: '', observed: '', hint };
  expect(questionView({ id: 'one', answer } as never, { ...emptyStep(), given }, true, grade).feedback).toBe(feedback);
});

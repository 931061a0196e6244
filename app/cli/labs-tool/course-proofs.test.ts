import { expect, test } from 'vitest';
import type { Drill } from '../../contracts/lab/index.ts';
import { quizProblems } from './quiz-proofs.ts';

/** The first option of each question is the right one. */
function problemsOf(questions: string[][], track?: 'architecture'): string[] {
  const quiz = questions.map(([answer = '', ...distractors]) => ({
    question: 'Which?',
    answer,
    distractors,
    hints: [],
  }));
  return [...quizProblems([{ id: 'sample', track, quiz, steps: [], drills: [] }])];
}
const BALANCED = [
  ['a', 'bb'],
  ['aa', 'b'],
];

test('a length strategy may be neither too good nor too bad', () => {
  expect(problemsOf(BALANCED)).toEqual([]);
  expect(problemsOf([['a', 'bb']])).toEqual([
    'the longest option scores 0%, and chance 50%',
    'the shortest option scores 100%, and chance 50%',
  ]);
});

test('the length of an option may not give away a drill, or the incidents of which each play has one', () => {
  const problemsOfDrill = (rightAnswers: string[], oneOf: string[] = [], keepsOrder = false): string[] => {
    const pool = rightAnswers.map((right, index) => ({
      id: String(index),
      checks: [{ answer: { options: ['a', 'bb', 'ccc'], correct: [right], keepsOrder } }],
    }));
    const drills = [{ pool, oneOf } as Drill];
    return [...quizProblems([{ id: 'sample', quiz: [], steps: [], drills }])];
  };
  const even = ['ccc', 'ccc', 'bb', 'bb', 'a', 'a'];
  expect(problemsOfDrill(even)).toEqual([]);
  expect(problemsOfDrill(['ccc', 'ccc', 'ccc', 'ccc', 'a'])).toEqual([
    'in the incidents of sample, the longest option scores 80%, and chance 33%',
  ]);
  expect(problemsOfDrill(['ccc', 'ccc', 'ccc', 'ccc', 'a'], [], true)).toEqual([]);
  expect(problemsOfDrill(even, ['0', '1'])).toEqual([
    'in the required incidents of sample, the longest option scores 100%, and chance 33%',
  ]);
});

test('"nothing changes" may be right at most half the time', () => {
  expect(
    problemsOf([
      ['It keeps running', 'It ends'],
      ['It ends', 'It keeps running'],
    ]),
  ).toEqual([]);
  expect(problemsOf([['Nothing', 'It ends']])).toEqual(['"nothing changes" is right 1 times of 1']);
});

test('an architecture chapter must ask why', () => {
  expect(problemsOf(BALANCED, 'architecture')).toEqual(['no quiz question of sample asks why']);
});

import { expect, test } from 'vitest';
import { chapterToContinue, chapterToContinueOn, isComplete, progressText } from './course.ts';

const chapter = (id: string, stepsDone: number, stepsSkipped = 0) => ({ id, stepsDone, stepsSkipped, stepsTotal: 4 });

test('skipped steps do not complete a chapter', () => {
  expect(isComplete(chapter('a', 3, 1))).toBe(false);
  expect(progressText(chapter('a', 3, 1))).toBe('3 of 4 steps done, 1 skipped');
  expect(progressText(chapter('a', 4))).toBe('Complete');
});

test('Continue stays in an unfinished chapter and moves on from a finished one', () => {
  const course = [chapter('a', 0), chapter('b', 3, 1), chapter('c', 1), chapter('d', 4)];
  const next = ['c', 'b', 'd', undefined].map((last) => chapterToContinue(course, last)?.id);
  expect(next).toEqual(['c', 'c', 'a', 'a']);
});

test('Continue returns to skipped steps last, and passes over broken chapters', () => {
  const broken = { ...chapter('c', 0), problem: 'Bad front matter' };
  expect(chapterToContinue([chapter('a', 3, 1), chapter('b', 4), broken], 'b')?.id).toBe('a');
  expect(chapterToContinue([chapter('a', 4)], 'a')).toBeUndefined();
});

test.each([
  ['a finished chapter off the route', 'b', 'e'],
  ['one off the route that was only opened', 'c', 'e'],
  ['one off the route that was left halfway', 'd', 'd'],
  ['a finished one on the route', 'a', 'e'],
])('after %s, Continue follows the route', (_, last, next) => {
  const course = [chapter('a', 4), chapter('b', 4), chapter('c', 0), chapter('d', 1), chapter('e', 0)];
  expect(chapterToContinueOn([course[0]!, course[4]!], course, last)?.id).toBe(next);
});

test('after the end of the route, Continue offers the rest of the course', () => {
  const course = [chapter('a', 4), chapter('b', 0)];
  expect(chapterToContinueOn([course[0]!], course, 'a')?.id).toBe('b');
});

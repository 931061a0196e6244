import { expect, test } from 'vitest';
import { builtInChapters } from '../loader/testing.ts';
import { quizView, summaryOf } from '../run/views.ts';
import { emptyChapter, emptyStep, type ChapterProgress } from './progress.ts';
import { currentWording, withAddedSteps } from './revised-chapter.ts';

const chapters = builtInChapters();
const find = (id: string) => chapters.find(({ chapter }) => chapter.id === id)!;
const revised = chapters.map(({ chapter }) => chapter).filter(({ steps }) => steps.some(({ added }) => added));
const etcd = find('the-only-memory');

function having(done: readonly string[], before = emptyChapter()): ChapterProgress {
  const steps = { ...before.steps };
  for (const id of done) steps[id] = { ...emptyStep(), ...steps[id], state: 'done' };
  return { ...before, steps };
}

test.each(revised)('$id stays finished, and none of its older steps waits for an added one', ({ id, steps }) => {
  const older = steps.filter(({ added }) => !added);
  const ids = older.map((step) => step.id);
  expect(summaryOf(find(id), having(ids), true)).toMatchObject({
    stepsDone: ids.length,
    stepsTotal: ids.length,
    stepsSkipped: 0,
    stepsNew: steps.length - ids.length,
  });
  expect(ids).toEqual(expect.arrayContaining(older.flatMap(({ needs }) => needs)));
});

test('halfway, an added step behind the learner is new, and one ahead is ordinary', () => {
  const progress = withAddedSteps(etcd.chapter, having(['remember', 'find-the-key']));
  expect(progress.steps['conflict']).toMatchObject({ state: 'skipped', isNew: true });
  expect(progress.steps['read-the-log']).toEqual(emptyStep());
  expect(summaryOf(etcd, having(['conflict'], progress), true)).toMatchObject({ stepsDone: 3, stepsNew: 0 });
});

test('a learner who began with the added step does not lose it by working ahead', () => {
  const ahead = having(['remember', 'find-the-key'], withAddedSteps(etcd.chapter, emptyChapter()));
  expect(withAddedSteps(etcd.chapter, ahead).steps['conflict']).toEqual(emptyStep());
});

test('a quiz answer keeps its verdict when the right option is reworded', () => {
  const question = find('scheduler').chapter.quiz[0]!;
  const verdictOf = (saved?: string) => quizView(question, currentWording(question, saved)).verdict;
  expect(['No scheduler is running', 'Its image does not exist', undefined].map(verdictOf)).toEqual([
    'right',
    'wrong',
    undefined,
  ]);
});

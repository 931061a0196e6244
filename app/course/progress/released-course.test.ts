// The sample lists, for each release, the steps of the chapters and the chapters of the plans that it added or changed.
// It begins with the final commit of 0.1.0. It has no exam's plan, because a passed mock exam ends those.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { GoalId } from '../../contracts/lab/goals.ts';
import { GOALS } from '../../shared/goals/goals.ts';
import { isLeft, planOf } from '../../shared/goals/plan.ts';
import { builtInChapters } from '../loader/testing.ts';
import { summaryOf } from '../run/views.ts';
import { Progress } from './progress.ts';
import { splitsOf } from './split-progress.ts';

type Lists = Record<string, string>;
const changes = JSON.parse(readFileSync(path.join(import.meta.dirname, 'samples/released-course.json'), 'utf8')) as {
  release: string;
  chapters: Lists;
  plans?: Lists;
}[];
const releases = changes.map(({ release }, index) => {
  const soFar = changes.slice(0, index + 1);
  const stepsOf = Object.assign({}, ...soFar.map(({ chapters }) => chapters)) as Lists;
  return { release, stepsOf, plans: Object.entries(Object.assign({}, ...soFar.map(({ plans }) => plans)) as Lists) };
});
const course = builtInChapters();

/** Today's chapters, for a learner who finished these in that release. */
function afterFinishing(ids: readonly string[], stepsOf: Lists) {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-released-course-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const finished = (id: string) => ({
    steps: Object.fromEntries(stepsOf[id]!.split(' ').map((step) => [step, { state: 'done' }])),
  });
  const file = path.join(folder, 'progress.json');
  writeFileSync(
    file,
    JSON.stringify({ version: 1, chapters: Object.fromEntries(ids.map((id) => [id, finished(id)])) }),
  );
  const progress = new Progress(file, () => {}, 0, splitsOf(course));
  return course.map((loaded) => summaryOf(loaded, progress.get(loaded.chapter.id), true));
}

describe.each(releases)('what a learner finished in $release', ({ stepsOf, plans }) => {
  test('is still finished, in both halves of a split chapter', () => {
    const ids = Object.keys(stepsOf);
    const halves = splitsOf(course).flatMap(({ chapter, into, steps }) =>
      stepsOf[chapter]?.split(' ').some((step) => steps.includes(step)) ? into : [],
    );
    const finished = afterFinishing(ids, stepsOf).filter(({ stepsDone: done, stepsTotal }) => done === stepsTotal);
    expect(finished.map(({ id }) => id).toSorted()).toEqual([...ids, ...halves].toSorted());
  });

  test.each(plans)('leaves nothing to do in the plan %s', (goal, ids) => {
    const chapters = afterFinishing(ids.split(' '), stepsOf);
    const others = { tasks: [], challenges: [], exams: [], knownChapters: [], now: 0 };
    const { items } = planOf(GOALS[goal as GoalId], { ...others, chapters, placement: 'untried' });
    expect(items.filter(isLeft).map(({ id }) => id)).toEqual([]);
  });
});

import path from 'node:path';
import { expect, test } from 'vitest';
import type { Attempt } from '../../contracts/practice/index.ts';
import { TaskLibrary } from '../tasks/library.ts';
import { judgedEvidence } from './judged-evidence.ts';
import { taskEvidence } from './other-evidence.ts';
import { skillViews, todayOverview } from './overview.ts';
import type { Learner } from './learner.ts';
import { SKILLS, stepOf } from './testing.ts';

const DAY_MS = 86_400_000;
const tasks = new TaskLibrary(path.join(import.meta.dirname, '../../../labs')).summaries;
const skills = [...new Set(tasks.flatMap((task) => task.skills ?? []))].map((id) => ({
  ...SKILLS[0]!,
  id,
  tasks: tasks.filter((task) => task.skills?.includes(id)).map((task) => task.id),
}));

function inExam(task: string, score: number, day = 10): Attempt {
  return { task, score, seed: day, at: day * DAY_MS, source: 'exam', help: 'none' };
}

function learnerAfter(...attempts: Attempt[]): Learner {
  const evidence = judgedEvidence(taskEvidence(attempts, skills), tasks);
  return { skills, evidence, today: evidence.at(-1)!.day };
}

const viewOf = (skill: string, learner: Learner) => skillViews(learner).find(({ id }) => id === skill);

test('a perfect exam over every task makes no skill solid', () => {
  const views = skillViews(learnerAfter(...tasks.map(({ id }) => inExam(id, 1))));
  expect(new Set(views.map(({ state }) => state))).toEqual(new Set(['learning', 'new']));
});

test('solving a task again on a later day makes its skill solid', () => {
  const learner = learnerAfter(inExam('heaviest-pod', 1), inExam('heaviest-pod', 1, 12));
  expect(viewOf('top-pods', learner)?.state).toBe('solid');
});

test.each([
  ['usage-unknown', 'create-autoscaler'],
  ['usage-unknown', 'top-pods'],
  ['ingress-to-gateway', 'create-ingress'],
  ['service-no-answer', 'fix-selector'],
])('%s says nothing about %s, but counts as practice', (task, skill) => {
  const learner = learnerAfter(inExam(task, 1), inExam(task, 0.5, 12));
  expect(viewOf(skill, learner)).toMatchObject({ state: 'new', dueInDays: undefined });
  expect(todayOverview(learner).week).toContainEqual({ isToday: true, isPracticed: true });
});

test.each([0, 0.4])(
  'an exam task that scored %s brings its skills back, and shows none of them as learned',
  (score) => {
    const view = viewOf('bind-cluster-role', learnerAfter(inExam('pipeline-access', score)));
    expect(view).toMatchObject({ state: 'new', basis: 'missed-in-exam', dueInDays: 1 });
  },
);

test('a day on which a step of a chapter was done is marked in the week', () => {
  const { week } = todayOverview({ skills: SKILLS, evidence: [stepOf(SKILLS[0]!.id, 10)], today: 10 });
  expect(week.filter(({ isPracticed }) => isPracticed)).toEqual([{ isToday: true, isPracticed: true }]);
});

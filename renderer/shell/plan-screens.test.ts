// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/svelte/pure';
import { expect, test } from 'vitest';
import type { AttemptView } from '../../app/contracts/ipc/exams.ts';
import type { ChapterSummary } from '../../app/contracts/lab/index.ts';
import type { PracticeOverview, SkillView } from '../../app/contracts/practice/index.ts';
import { planSummary } from '../features/exam/plan-summary.ts';
import Hero from '../features/home/Hero.svelte';
import PlanSection from '../features/home/PlanSection.svelte';
import { paceText } from '../features/plan/words.ts';
import { practice } from '../features/practice/practice.svelte.ts';
import { FakeHosts, overviewOf, renderInApp } from '../testing.ts';

const RESULTS = [
  { id: 'unopened', chapter: 'broken-node', isVisited: false, score: 0, status: 'new' },
  { id: 'half', chapter: 'storage', isVisited: true, score: 0.5, status: 'missed' },
  { id: 'wrong', chapter: 'storage', isVisited: true, score: 0, status: 'missed' },
  { id: 'repair', chapter: 'broken-node', isVisited: true, score: 1, status: 'mastered' },
];

/** Home after a CKA mock exam whose result the learner has seen. */
async function showHome(goal: 'cka' | 'ship') {
  const hosts = new FakeHosts();
  const app = await hosts.startApp();
  const { today, exams } = app;
  await app.change({ goal });
  const chapters = ['storage', 'broken-node'].map(
    (id) =>
      ({ id, title: id, summary: '', minutes: 10, stepsDone: 0, stepsSkipped: 0, stepsTotal: 4 }) as ChapterSummary,
  );
  const tasks = RESULTS.map(({ id, chapter, isVisited, score, status }) => {
    const last = isVisited ? { score, source: 'exam' } : undefined;
    return { id, title: id, chapter, status, last, exam: 'cka', domain: 'all', minutes: 5, skills: [id] };
  });
  const none = { tasks: [], domains: [], suggestions: [] };
  const cka = { ...none, tasks, domains: [{ id: 'all', title: 'All', weight: 100, total: 4, mastered: 1 }] };
  const attempt = { exam: 'cka', state: 'finished', startedAt: 1, endedAt: 3, isResultSeen: true, tasks: RESULTS };
  const skills = [{ id: 'repair', chapter: 'broken-node', main: true }, { basis: 'missed-in-exam' }] as SkillView[];
  app.chapters = chapters;
  practice.overview = { now: 0, exams: { cka, ckad: none, cks: none } } as unknown as PracticeOverview;
  exams.attempts = [{ ...attempt, score: { percent: 30 } } as unknown as AttemptView];
  today.overview = overviewOf({
    skills,
    placement: 'finished',
    placedTodayAt: 2,
    daily: { done: 0, left: 2, minutes: 3 },
  });
  renderInApp(Hero, { chapters, last: undefined, exams, today, onopen() {}, onchangegoal() {} }, app);
  renderInApp(PlanSection, { onbrowse() {} }, app);
  return { app, bridge: hosts.bridge };
}

const textOf = (name: string): string => screen.getByRole('region', { name }).textContent.replaceAll(/\s+/g, ' ');
const headline = (): string => screen.getByRole('heading', { level: 1 }).textContent;

test('Home agrees with the review about every task', async () => {
  const { app } = await showHome('cka');
  expect(planSummary('cka', app.plan.records)).toBe(
    'Your CKA plan brings back 3 tasks that lost points: 2 now and 1 later. Your solutions show that you can skip “broken-node”.',
  );
  expect(textOf('Win back lost points')).toMatch(/half partly solved.*unopened not opened.*One more comes/);
  expect(textOf('Are you ready?')).toContain('1 solved, 1 partly solved, 1 missed, 1 not tried');
});

test('Home leads with a task that was tried, and offers a round on what was missed', async () => {
  await showHome('cka');
  expect(headline()).toBe('half');
  expect(screen.queryByRole('button', { name: 'Open the task' })).not.toBeNull();
  expect(screen.queryByRole('button', { name: /Today: 2 skills/ })).not.toBeNull();
});

test('another goal does not lead with the exam’s score', async () => {
  await showHome('ship');
  expect(headline()).toBe('storage');
});

test('the exam’s date is saved, and can be removed', async () => {
  const { bridge } = await showHome('cka');
  for (const value of ['2030-01-29', '']) {
    await fireEvent.input(screen.getByLabelText('Exam date'), { target: { value } });
    await fireEvent.change(screen.getByLabelText('Exam date'));
  }
  expect(bridge.payloadsOf('settings:set').slice(-2)).toEqual([
    { examDates: { cka: '2030-01-29' } },
    { examDates: {} },
  ]);
});

test.each([
  ['2030-01-29', 'About 50 minutes a day for 28 days'],
  ['2030-01-02', 'The whole plan does not fit into 1 day.'],
  ['2030-01-01', 'Your exam is today. Good luck!'],
  ['2029-12-31', 'That date has passed.'],
])('23 hours until %s: %s', (date, text) => {
  expect(paceText(23 * 60, date, new Date(2030, 0, 1, 23, 30))).toBe(text);
});

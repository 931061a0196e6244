import { expect, test } from 'vitest';
import { COMPETENCIES, type Attempt, type TaskSummary } from '../../contracts/practice/index.ts';
import { taskEvidence } from '../today/other-evidence.ts';
import { skillViews } from '../today/overview.ts';
import type { Learner } from '../today/learner.ts';
import { repOf, SKILLS } from '../today/testing.ts';
import { overviewOf } from './overview.ts';
import { DAY_MS, scheduledStanding } from './standing.ts';

const summaries = Object.entries({
  node: 'cka/troubleshoot-nodes',
  logs: 'cka/container-output',
  role: 'cka/rbac',
  claim: 'cka/persistent-volumes',
  volume: 'cka/persistent-volumes',
}).map(([id, competency]): TaskSummary => {
  const domain = COMPETENCIES.get(competency)!.domain.id;
  return { id, title: id, exam: 'cka', domain, competencies: [competency], minutes: 5, chapter: `about-${id}` };
});

const attempt = (day: number, change: Partial<Attempt> = {}): Attempt => ({
  task: 'claim',
  seed: 1,
  at: day * DAY_MS,
  score: 1,
  source: 'practice',
  help: 'none',
  ...change,
});
const learner = (): Learner => ({ skills: [], evidence: [], today: 100 });
const onDay = (day: number, attempts: Attempt[], completedChapters = new Map<string, string>()) =>
  overviewOf({ summaries, attempts, learner, completedChapters, now: day * DAY_MS }).exams.cka;
const suggested = (...input: Parameters<typeof onDay>): string[] =>
  onDay(...input).suggestions.map(({ task }) => task.id);

test.each([
  ['unaided', [attempt(0)], 'mastered', 8],
  ['in an exam', [attempt(0, { source: 'exam' })], 'mastered', 8],
  ['in part', [attempt(0, { score: 0.75 })], 'missed', 1],
  ['with a hint', [attempt(0, { help: 'hint' })], 'helped', 1],
  ['on a second check', [attempt(0, { help: 'feedback' })], 'helped', 1],
  ['soon after reading the solution', [attempt(0, { score: 0, help: 'solution' }), attempt(0.25)], 'helped', 1.25],
  ['a day after reading the solution', [attempt(0, { score: 0, help: 'solution' }), attempt(1)], 'mastered', 9],
  ['each time it is due', [attempt(0), attempt(7), attempt(28), attempt(88)], 'mastered', 148],
  ['once, then missed in an exam', [attempt(0), attempt(3, { score: 0, source: 'exam' })], 'missed', 4],
])('a task solved %s', (_, attempts, status, dueDay) => {
  expect(scheduledStanding('claim', attempts, learner)).toMatchObject({ status, dueAt: dueDay * DAY_MS });
});

test('a mastered task is due when its skill is, and sooner after that skill was missed in a rep', () => {
  const skills = [{ ...SKILLS[0]!, tasks: ['claim'] }];
  const attempts = [attempt(0)];
  const evidence = taskEvidence(attempts, skills);
  const mastered = { skills, evidence, today: evidence[0]!.day };
  const dueIn = (one: Learner): number => scheduledStanding('claim', attempts, () => one).dueAt! / DAY_MS;
  expect(dueIn(mastered)).toBe(skillViews(mastered)[0]?.dueInDays);
  expect(dueIn({ ...mastered, evidence: [...evidence, repOf(skills[0]!.id, mastered.today + 2, 'miss')] })).toBe(3);
});

test('mastery ignores help and tasks that no longer exist', () => {
  const { domains } = onDay(0, [
    attempt(0),
    attempt(0, { task: 'volume', help: 'hint' }),
    attempt(0, { task: 'gone' }),
  ]);
  expect(domains.at(-1)?.competencies.at(-1)).toMatchObject({ total: 2, mastered: 1, learning: 1 });
});

test('new tasks come from completed chapters, then from different domains by weight', () => {
  expect(suggested(0, [])).toEqual(['node', 'role', 'claim']);
  expect(suggested(0, [], new Map([['about-volume', 'Volumes']]))).toEqual(['volume', 'node', 'role']);
});

test('a missed task gives way to a related one, and returns after a day', () => {
  const missed = [attempt(0, { score: 0.5, source: 'exam' })];
  expect(suggested(0.9, missed)).toEqual(['volume', 'node', 'role']);
  expect(onDay(1, missed).suggestions[0]).toMatchObject({
    task: { id: 'claim' },
    reason: 'You scored 50% in a mock exam a day ago.',
  });
});

test('with everything mastered, the task that is due first is next', () => {
  const all = summaries.toReversed().map(({ id }, day) => attempt(day, { task: id }));
  expect(suggested(5, all)).toEqual(['volume', 'claim', 'role']);
});

test('a task counts in one domain, so the domains add up to the list', () => {
  const task = { ...summaries[0]!, competencies: ['cka/troubleshoot-nodes', 'cka/volume-types'] };
  const attempts = [attempt(0, { task: task.id })];
  const { domains } = overviewOf({ summaries: [task], attempts, learner, completedChapters: new Map(), now: 0 }).exams
    .cka;
  expect(domains.map(({ mastered }) => mastered)).toEqual([1, 0, 0, 0, 0]);
});

test('only a mock exam takes back that a task was solved', () => {
  const wasSolvedAfter = (...sources: Attempt['source'][]) => {
    const misses = sources.map((source, index) => attempt(index + 1, { score: 0, source }));
    return onDay(5, [attempt(0), ...misses]).tasks.find(({ id }) => id === 'claim')?.wasSolved;
  };
  expect([wasSolvedAfter('practice'), wasSolvedAfter('exam', 'practice')]).toEqual([true, undefined]);
});

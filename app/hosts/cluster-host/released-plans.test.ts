import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, expect, test } from 'vitest';
import { GOAL_OF_ROUTE } from '../../contracts/lab/goals.ts';
import { GOALS } from '../../shared/goals/goals.ts';
import { likelyGoal, minutesLeftIn, nextIn, planOf, type Records } from '../../shared/goals/plan.ts';
import { TestHost } from './testing.ts';

let host: TestHost;
afterEach(() => host.remove());

async function opened(release: string): Promise<{ records: Records; route: unknown }> {
  host = new TestHost();
  const sample = path.join(import.meta.dirname, `../../workspaces/samples/${release}-data.tar.br`);
  execFileSync('tar', ['xf', '-'], { cwd: host.data, input: brotliDecompressSync(readFileSync(sample)) });
  // An exam that was left running would now be graded, which takes a minute.
  for (const running of { '7a645c2': ['exam-2'], c92cd49: ['exam-1'] }[release] ?? [])
    rmSync(host.path(`exams/${running}`), { recursive: true });
  const { route } = JSON.parse(readFileSync(host.path('settings.json'), 'utf8')) as { route?: unknown };
  const { now, exams } = await host.ask('practice:overview');
  const { placement, knownChapters, predicted } = await host.ask('today:overview');
  const records: Records = {
    chapters: await host.ask('lab:chapters'),
    tasks: Object.values(exams).flatMap(({ tasks }) => tasks),
    challenges: await host.ask('challenge:list'),
    exams: await host.ask('exam:list'),
    placement,
    knownChapters,
    predicted,
    now,
  };
  return { records, route };
}

test.each([
  ['7a645c2', 'ship', 'first-app', ['first-app', 'roll-out']],
  ['c92cd49', 'architecture', 'first-app', ['first-app']],
  ['0c1f1e7', 'ship', 'first-app', ['first-app', 'roll-out']],
  ['c8609df', 'ship', 'first-app', ['run-the-shop', 'change-the-shop', 'keep-the-shop-up']],
  ['b071380', 'architecture', 'two-halves', ['first-app']],
  ['dbf1d19', 'ship', 'two-halves', ['first-app', 'manifests', 'roll-out', 'a-real-cluster']],
  ['d682f23', 'ship', 'first-app', ['package-the-shop', 'release-from-a-pipeline', 'let-git-drive']],
])('the progress of %s lands in the goal %s, at %s', async (release, goal, next, counted) => {
  const { records, route } = await opened(release);
  const saved = GOAL_OF_ROUTE.get(route);
  const { goal: found, items } = planOf(saved ? GOALS[saved] : likelyGoal(records), records);
  expect([found.id, nextIn(items)?.id]).toEqual([goal, next]);
  expect(items.filter(({ progress }) => progress > 0).map(({ id }) => id)).toEqual(counted);
});

test('the learner of cf838ac is not sent back to the first hour, and keeps their stage and round', async () => {
  const { stages, items } = planOf(GOALS.architecture, (await opened('cf838ac')).records);
  expect(nextIn(items)?.id).toBe('two-halves');
  expect(stages[0]?.items.map(({ id, state }) => `${id} ${state}`)).toEqual([
    'first-app done',
    'switch-it-on optional',
    'what-if-first-hour optional',
    'two-halves open',
    'manifests open',
    'path-of-apply open',
  ]);
  expect(minutesLeftIn(items.filter(({ id }) => id === 'what-if-control-plane'))).toBe(2);
});

test('the mock exam that 7a645c2 graded brings its lost tasks into the plan', async () => {
  const { items } = planOf(GOALS.ckad, (await opened('7a645c2')).records);
  expect(items.find(({ kind }) => kind === 'exam')?.state).toBe('done');
  expect(items.filter(({ wasLost }) => wasLost)).toHaveLength(15);
});

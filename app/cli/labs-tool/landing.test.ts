import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { simulated } from './ground.ts';
import type { Job } from './jobs.ts';
import { changeSince, drawnBy, hasGraderChanged, landingJobs } from './landing.ts';

async function* run() {}
const folderOf = (index: number) => path.resolve(`labs/task-${index}`);
const JOBS: Job[] = [
  { title: 'a figure', read: () => [] },
  ...Array.from({ length: 100 }, (_, index) => ({
    title: `${index}: routes`,
    ground: simulated,
    run,
    routesOf: [folderOf(index)],
    solutionOnly: { title: `${index}: solution`, run },
  })),
];
const titles = (commit: string, files: string[] = []) => landingJobs(JOBS, { commit, files }).map(({ title }) => title);
const routes = (commit: string, files?: string[]) => titles(commit, files).filter((title) => title.endsWith('routes'));

it('plays every figure and solution, and a tenth of the routes', () => {
  expect(titles('a').map((title) => title.split(':')[0])).toEqual(JOBS.map(({ title }) => title.split(':')[0]));
  expect(routes('a')).toHaveLength(10);
});

it('draws the same sample for a commit, and in time every route', () => {
  expect(routes('a')).toEqual(routes('a'));
  expect(new Set(Array.from({ length: 100 }, (_, commit) => routes(String(commit))).flat()).size).toBe(100);
});

it("orders the sweep's plays by the commit, and loses none", () => {
  expect(drawnBy('a', JOBS)).toEqual(drawnBy('a', JOBS.toReversed()));
  expect(drawnBy('a', JOBS)).not.toEqual(drawnBy('b', JOBS));
  expect(new Set(drawnBy('a', JOBS))).toEqual(new Set(JOBS));
});

it('adds the routes of what has changed', () => {
  const played = routes('a', [path.join(folderOf(17), 'files/pod.yaml'), folderOf(42)]);
  expect(played).toEqual(expect.arrayContaining(['17: routes', '42: routes']));
  expect(played).toHaveLength(12);
});

it('sees committed, deleted and new files, and does not guess about an unknown commit', () => {
  const checkout = mkdtempSync(path.join(tmpdir(), 'orrery-landing-'));
  onTestFinished(() => rmSync(checkout, { recursive: true, force: true }));
  const labs = path.join(checkout, 'labs');
  const settings = ['user.name=test', 'user.email=test@example.com', 'commit.gpgsign=false'];
  const git = (...args: string[]) =>
    execFileSync('git', [...settings.flatMap((one) => ['-c', one]), ...args], { cwd: checkout, stdio: 'pipe' });
  mkdirSync(labs);
  for (const name of ['same', 'edited', 'deleted']) writeFileSync(path.join(labs, name), name);
  git('init');
  git('add', '.');
  git('commit', '-m', 'Full run');
  writeFileSync(path.join(labs, 'edited'), '');
  git('commit', '-am', 'Edit');
  rmSync(path.join(labs, 'deleted'));
  writeFileSync(path.join(labs, 'new'), '');
  expect(changeSince(labs, 'HEAD^')?.files).toEqual(['deleted', 'edited', 'new'].map((name) => path.join(labs, name)));
  expect(changeSince(labs, '0123abcd')).toBeUndefined();

  mkdirSync(path.join(checkout, 'app/grading'), { recursive: true });
  writeFileSync(path.join(checkout, 'app/grading/http.test.ts'), '');
  expect(hasGraderChanged(checkout, 'HEAD^')).toBe(false);
  writeFileSync(path.join(checkout, 'app/grading/http.ts'), '');
  expect(hasGraderChanged(checkout, 'HEAD^')).toBe(true);
});

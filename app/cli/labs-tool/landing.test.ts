import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { simulated } from './ground.ts';
import type { Job } from './jobs.ts';
import { changeSince, fixedSample, hasGraderChanged, landingJobs } from './landing.ts';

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
    withWrong: { title: `${index}: wrong`, run },
  })),
];
const titles = (files: string[] = [], jobs = JOBS) => landingJobs(jobs, { files }).map(({ title }) => title);
const routes = (files?: string[], jobs?: Job[]) => titles(files, jobs).filter((title) => title.endsWith('routes'));

it('plays every figure and solution, and about a tenth of the routes', () => {
  expect(titles().map((title) => title.split(':')[0])).toEqual(JOBS.map(({ title }) => title.split(':')[0]));
  expect(Math.abs(routes().length - 10)).toBeLessThanOrEqual(5);
});

it('leaves slow routes out of the sample', () => {
  const slow = JOBS.map((job) => ({ ...job, isSlow: true }));
  expect(routes([folderOf(42)], slow)).toEqual(['42: routes']);
});

it('plays every wrong solution after a change to the grader, and no more of the other routes', () => {
  const played = landingJobs(JOBS, { files: [] }, true).map(({ title }) => title);
  expect(played).toEqual(titles().map((title) => title.replace('solution', 'wrong')));
});

it('samples a route whatever other routes there are', () => {
  expect(JOBS.flatMap((job) => routes([], [job]))).toEqual(routes());
});

it("takes the same sample of the sweep's plays in any order", () => {
  expect(fixedSample(JOBS, 7)).toEqual(fixedSample(JOBS.toReversed(), 7));
  expect(new Set(fixedSample(JOBS, 7)).size).toBe(7);
});

it('adds the routes of what has changed, and no others', () => {
  const played = routes([path.join(folderOf(17), 'files/pod.yaml'), folderOf(42)]);
  expect(played.toSorted()).toEqual([...routes(), '17: routes', '42: routes'].toSorted());
});

it('sees committed, deleted and new files, ignores a rewording, and does not guess about an unknown commit', () => {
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
  const chosen = () => landingJobs(JOBS, changeSince(labs, 'HEAD^')!);
  const before = chosen();
  git('commit', '--amend', '-m', 'The same tree in other words');
  expect(chosen()).toEqual(before);
  expect(changeSince(labs, '0123abcd')).toBeUndefined();

  mkdirSync(path.join(checkout, 'app/grading'), { recursive: true });
  writeFileSync(path.join(checkout, 'app/grading/http.test.ts'), '');
  expect(hasGraderChanged(checkout, 'HEAD^')).toBe(false);
  writeFileSync(path.join(checkout, 'app/grading/http.ts'), '');
  expect(hasGraderChanged(checkout, 'HEAD^')).toBe(true);
});

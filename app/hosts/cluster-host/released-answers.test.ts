// The data folder and the exports of eb35dcc, with a database and two answers that were not understood. Never regenerate them.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { TestHost } from './testing.ts';

const sample = (name: string): string => path.join(import.meta.dirname, '../../workspaces/samples', `eb35dcc-${name}`);
const PATIENTLY = { timeout: 60_000, interval: 500 };
const CHAPTER = 'pods-and-debugging';
const TASK = 'one-container-restarts';
const UNCLEAR_ANSWER = 'I think it is the thing that starts first, größe';

let host: TestHost;
beforeEach(() => void (host = new TestHost()));
afterEach(async () => {
  await host.remove();
  expect(host.notices.filter(({ severity }) => severity !== 'info')).toEqual([]);
});

const read = (file: string): string => readFileSync(host.path(file), 'utf8');
const fourthStep = async () => (await host.ask('lab:open', { chapter: CHAPTER })).steps[3]!;

async function expectProgress(): Promise<void> {
  const chapters = await host.ask('lab:chapters');
  expect(chapters.find(({ id }) => id === CHAPTER)).toMatchObject({ stepsDone: 3, stepsTotal: 6 });
  expect(await host.begunSkills()).toHaveLength(3);
  expect(JSON.parse(read('skills.json'))).toMatchObject({ evidence: { length: 4 } });
  expect(JSON.parse(read('practice.json'))).toMatchObject({ attempts: [{ task: TASK, score: 0.75, isUnclear: true }] });
}

async function finishFourthStep(): Promise<void> {
  const shown = async () => JSON.stringify(await fourthStep());
  await expect.poll(shown, PATIENTLY).toContain('Orrery did not understand that answer.');
  expect(await shown()).toContain(UNCLEAR_ANSWER);
  await host.ask('lab:answer', { chapter: CHAPTER, step: (await fourthStep()).id, answer: 'sh' });
  await expect.poll(fourthStep, PATIENTLY).toMatchObject({ state: 'done' });
}

async function expectPlayground(id: string): Promise<void> {
  await host.ask('workspace:open', { id });
  expect(read(`workspaces/${id}/NOTES.md`)).toContain('my notes: grüße 世界');
  const script = "psql -U postgres -tAc 'select * from kept'; stat -c %u /var/lib/postgresql/data";
  const contents = (): Promise<string> => host.kubectl('exec', 'db-0', '--', 'sh', '-c', script);
  const expected = 'written-by-0.14.0 größe\n70\n';
  await expect.poll(contents, PATIENTLY).toBe(expected);
  await host.kubectl('delete', 'pod', 'db-0', '--wait=false');
  await host.lab('clock', 'skip', '60');
  expect(await contents()).toBe(expected);
}

describe('the data folder', () => {
  beforeEach(() => {
    const input = brotliDecompressSync(readFileSync(sample('data.tar.br')));
    execFileSync('tar', ['xf', '-'], { cwd: host.data, input });
  });

  test('keeps its progress and its Pod, and goes on with the question', async () => {
    await expectProgress();
    await fourthStep();
    expect(await host.kubectl('get', 'pods')).toMatch(/api-54cd7599f4-84svh +1\/1 +Running +0 /);
    await finishFourthStep();
  });

  test('goes on with its task', async () => {
    host.makeAttemptsRecent();
    await host.ask('workspace:open', { id: TASK });
    expect(JSON.stringify(await host.ask('practice:task'))).toContain('the one for a missing queue');
    await host.ask('practice:answer', { id: TASK, answer: '71' });
    await host.ask('practice:check', { id: TASK });
    expect(JSON.parse(read('practice.json'))).toMatchObject({ attempts: [{ score: 1, isUnclear: true }] });
  });

  test('keeps its database, also in a new Pod, and adds nothing to the old segment', async () => {
    const segment = host.path('state/playground-1/cluster/log/00000001.log');
    const before = readFileSync(segment);
    await expectPlayground('playground-1');
    expect(readFileSync(segment).equals(before)).toBe(true);
  });
});

test('the progress export imports whole, and Catch up leads to the question', async () => {
  await host.ask('progress:import', { file: sample('progress.json') });
  await expectProgress();
  await fourthStep();
  await host.ask('lab:catch-up', { chapter: CHAPTER, replay: true });
  await expect.poll(() => host.kubectl('get', 'deployment', 'api'), PATIENTLY).toContain('1/1');
  await finishFourthStep();
});

test('the playground export imports whole', async () => {
  const { id } = await host.ask('playground:import', { file: sample('playground.zip') });
  await expectPlayground(id);
});

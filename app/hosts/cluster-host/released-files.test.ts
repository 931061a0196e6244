// The data folder and the exports of a25ecfb, with files stored as changes and a history that was rewound. Never regenerate them.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { TestHost } from './testing.ts';

const sample = (name: string): string => path.join(import.meta.dirname, '../../workspaces/samples', `a25ecfb-${name}`);
const PATIENTLY = { timeout: 60_000, interval: 500 };
const CHAPTER = 'pods-and-debugging';
const QUERIES = {
  'db-0': "psql -U postgres -tAc 'select * from kept join child on id = kept_id'",
  'mysql-0': "mysql -uroot -pnot-a-secret shop -Nse 'select t from kept'",
  'files-0': 'cd /data; echo * $(cat hard); stat -c "%h %a %u" hard; md5sum */deep/long',
};
const AT_THE_END = `1|written-by-0.15.0 größe|9.50|1
mysql-by-0.15.0 größe
hard lost+found new soft first second third
2 640 101
ac3789336be5efbd8894888ec5d94e06  new/deep/long
`;
const IN_THE_SNAPSHOT = `1|before-the-snapshot|1.00|1
2|deleted-later|2.00|2
before-the-snapshot
gone hard lost+found old first
2 644 0
6a109939dbbdca409a57b9948c5ee22c  old/deep/long
`;

let host: TestHost;
beforeEach(() => void (host = new TestHost()));
afterEach(async () => {
  await host.remove();
  expect(host.notices.filter(({ severity }) => severity !== 'info')).toEqual([]);
});

const read = (file: string): string => readFileSync(host.path(file), 'utf8');
const run = (pod: string, script: string): Promise<string> => host.kubectl('exec', pod, '--', 'sh', '-c', script);
const fourthStep = async () => (await host.ask('lab:open', { chapter: CHAPTER })).steps[3]!;
const configMaps = async () => (await host.kubectl('get', 'configmaps', '-o', 'name')).match(/(?<=\/)[a-z]+$/gm);

async function contents(): Promise<string> {
  const answers = await Promise.all(Object.entries(QUERIES).map(([pod, script]) => run(pod, script)));
  return answers.join('');
}

async function expectProgress(): Promise<void> {
  const chapters = await host.ask('lab:chapters');
  expect(chapters.find(({ id }) => id === CHAPTER)).toMatchObject({ stepsDone: 3, stepsTotal: 6 });
  expect(await host.begunSkills()).toHaveLength(3);
  expect(JSON.parse(read('skills.json'))).toMatchObject({ evidence: { length: 4 } });
}

async function finishFourthStep(): Promise<void> {
  await host.ask('lab:answer', { chapter: CHAPTER, step: (await fourthStep()).id, answer: 'sh' });
  await expect.poll(fourthStep, PATIENTLY).toMatchObject({ state: 'done' });
}

async function expectPlayground(id: string): Promise<void> {
  await host.ask('workspace:open', { id });
  expect(read(`workspaces/${id}/NOTES.md`)).toContain('my notes: grüße 世界');
  await expect.poll(contents, PATIENTLY).toBe(AT_THE_END);
  expect(await configMaps()).toEqual(['last', 'later', 'middle']);
  expect(await run('files-0', 'ls /usr/share/nginx/html; curl -s localhost')).toBe('index.html\nin-the-container\n');
  await host.kubectl('delete', 'pods', ...Object.keys(QUERIES), '--wait=false');
  await host.lab('clock', 'skip', '90');
  expect(await contents()).toBe(AT_THE_END);
}

describe('the data folder', () => {
  beforeEach(() => {
    const input = brotliDecompressSync(readFileSync(sample('data.tar.br')));
    execFileSync('tar', ['xf', '-'], { cwd: host.data, input });
  });

  test("keeps its progress and its Pod's files, resets the step, and goes on", async () => {
    await expectProgress();
    const { id } = await fourthStep();
    expect(await run('deploy/api', 'cat /tmp/note')).toBe('in-step-4\n');
    await host.ask('lab:reset', { chapter: CHAPTER, step: id });
    expect(await run('deploy/api', 'ls /tmp')).not.toContain('note');
    expect(await host.kubectl('get', 'pods')).toMatch(/api-54cd7599f4-s26c2 +1\/1 +Running +0 /);
    await finishFourthStep();
  });

  test('keeps its files and databases with their keys, also in new Pods', async () => {
    await expectPlayground('playground-1');
    const psql = (statement: string) => run('db-0', `psql -U postgres -qtAc "${statement}" 2>&1; true`);
    expect(await psql('insert into child values (2)')).toContain('child_kept_id_fkey');
    expect(await psql("insert into kept (t) values ('new') returning id")).toBe('3\n');
  });

  test('goes back to a revision and to a snapshot, also after it was saved in the new format', async () => {
    await host.ask('workspace:open', { id: 'playground-1' });
    await host.quit();
    await host.ask('workspace:open', { id: 'playground-1' });
    await host.lab('back', '1043');
    await expect.poll(contents, PATIENTLY).toBe(AT_THE_END.replace(' third', ''));
    expect(await configMaps()).toEqual(['middle']);
    await host.lab('back', 'first-draft');
    await expect.poll(contents, PATIENTLY).toBe(IN_THE_SNAPSHOT);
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

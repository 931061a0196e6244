// The data folder and the exports of b7aa140, with programs' memory and a restore of etcd. Never regenerate them.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { TestHost } from './testing.ts';

const sample = (name: string): string => path.join(import.meta.dirname, '../../workspaces/samples', `b7aa140-${name}`);
const PATIENTLY = { timeout: 60_000, interval: 500 };
const CHAPTER = 'pods-and-debugging';
const QUERIES = {
  'db-0': "psql -U postgres -tAc 'select * from kept'",
  'cache-0': 'echo $(redis-cli get word; redis-cli keys "*" | sort)',
  'queue-0': 'redis-cli zscore ranks top',
  'web-0': 'curl -s localhost; cat /tmp/page',
};
const AT_THE_END = `1|written-by-0.16.0 größe|9.50
in-memory größe after-restore hash lasting list word
inf
loaded-config
my-edit
`;
const IN_THE_SNAPSHOT = `1|before-the-snapshot|1.00
before-the-snapshot gone word

first-config
from-the-start-up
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
const configMaps = async () => (await host.kubectl('get', 'configmaps', '-o', 'name')).match(/(?<=\/)[a-z-]+$/gm) ?? [];

async function contents(): Promise<string> {
  const answers = await Promise.all(Object.entries(QUERIES).map(([pod, script]) => run(pod, script)));
  return answers.join('');
}

async function expectProgress(): Promise<void> {
  const chapters = await host.ask('lab:chapters');
  expect(chapters.find(({ id }) => id === CHAPTER)).toMatchObject({ stepsDone: 3, stepsTotal: 6 });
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
  expect(await configMaps()).toEqual(['last', 'middle']);
  const cache = 'ls /data; redis-cli lrange list 0 -1; redis-cli hgetall hash; redis-cli -n 1 get other';
  expect(await run('cache-0', cache)).toBe('a\nb\nc\nfield\nvalue\nin-database-1\n');
  const expiry = Number(await run('cache-0', 'echo $(( $(date +%s) + $(redis-cli ttl lasting) ))'));
  expect(Math.abs(expiry - Date.UTC(2100, 0) / 1_000)).toBeLessThan(5);
  expect(await run('web-0', 'cat /etc/nginx/conf.d/default.conf')).toContain('not-loaded');
  const restarts = await host.kubectl('get', 'pods', '-o', 'jsonpath={..restartCount}');
  expect(restarts).toBe('0 0 0 0');
}

describe('the data folder', () => {
  beforeEach(() => {
    const input = brotliDecompressSync(readFileSync(sample('data.tar.br')));
    execFileSync('tar', ['xf', '-'], { cwd: host.data, input });
  });

  test("keeps its progress and its Pod's files, and goes on", async () => {
    await expectProgress();
    await fourthStep();
    expect(await run('deploy/api', 'cat /tmp/note')).toBe('in-step-4\n');
    expect(await host.kubectl('get', 'pods')).toMatch(/api-84f499bc8b-6ghwp +1\/1 +Running +0 /);
    await finishFourthStep();
  });

  test('keeps what its programs hold, also after it was saved again, until their Pods are deleted', async () => {
    await expectPlayground('playground-1');
    await host.quit();
    await expectPlayground('playground-1');
    const etcd = await host.kubectl('get', 'pod', 'etcd-control-plane', '-n', 'kube-system', '-o', 'yaml');
    expect(etcd).toContain('/var/lib/etcd-restored');
    await host.kubectl('delete', 'pods', ...Object.keys(QUERIES), '--wait=false');
    await host.lab('clock', 'skip', '90');
    expect(await contents()).toMatch(
      /^1\|written-by-0\.16\.0 größe\|9\.50\n\ninf\n.*Welcome to nginx!.*\nfrom-the-start-up\n$/s,
    );
    expect(await run('db-0', `psql -U postgres -qtAc "insert into kept (t) values ('new') returning id"`)).toBe('2\n');
  });

  test('goes back to both sides of the restore, to a change of memory and to a snapshot', async () => {
    const aroundTheRestore = AT_THE_END.replace(' after-restore', '');
    await host.ask('workspace:open', { id: 'playground-1' });
    await host.lab('back', '1088.2');
    await expect.poll(contents, PATIENTLY).toBe(aroundTheRestore);
    expect(await configMaps()).toEqual(['middle']);
    expect(await host.lab('back', '1088')).toContain('This is 1088.1, and not 1088.2');
    await expect.poll(contents, PATIENTLY).toBe(aroundTheRestore);
    expect(await configMaps()).toEqual(['lost-in-restore', 'middle']);
    await host.lab('back', '1056');
    await expect.poll(() => run('cache-0', QUERIES['cache-0']), PATIENTLY).toBe('in-memory größe gone word\n');
    await host.lab('back', 'first-draft');
    await expect.poll(contents, PATIENTLY).toBe(IN_THE_SNAPSHOT);
    expect(await configMaps()).toEqual([]);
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
  expect(await host.lab('back', 'undo')).toContain('there is nothing to undo');
});

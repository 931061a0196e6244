// The data folder and the exports of 743c4ee, whose learner is in the second incident of find-the-fault. Never regenerate them.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { validators } from '../../contracts/ipc/requests.ts';
import { TestHost } from './testing.ts';

const sample = (name: string) => path.join(import.meta.dirname, '../../workspaces/samples', `743c4ee-${name}`);
const PATIENTLY = { timeout: 60_000, interval: 500 };
const chapter = 'find-the-fault';

let host: TestHost;
beforeEach(() => void (host = new TestHost()));
afterEach(async () => {
  await host.remove();
  expect(host.notices.filter(({ severity }) => severity !== 'info')).toEqual([]);
});

const read = (file: string) => readFileSync(host.path(file), 'utf8');
const md5 = (file: string) => createHash('md5').update(read(file)).digest('hex');
const open = () => host.ask('lab:open', { chapter });
const step = async (id: string) => (await open()).steps.find((one) => one.id === id);

async function expectProgress() {
  const chapters = await host.ask('lab:chapters');
  expect(chapters.find(({ id }) => id === 'first-app')).toMatchObject({ stepsDone: 7, isFinished: true });
  expect(chapters.find(({ id }) => id === chapter)).toMatchObject({ stepsDone: 4, stepsTotal: 6 });
  expect(await host.begunSkills()).toEqual([
    'create-deployment',
    'expose-deployment',
    'find-first-no',
    'request-from-a-pod',
    'scale-deployment',
  ]);
  expect((JSON.parse(read('skills.json')) as { evidence: object[] }).evidence).toHaveLength(9);
}

async function expectPlayground(id: string) {
  await host.ask('workspace:open', { id });
  expect(await host.ask('workspace:current')).toMatchObject({ title: 'Playground' });
  expect(md5(`workspaces/${id}/NOTES.md`)).toBe('519a9fadabfceb8f6917258346e894f8');
  expect(read(`workspaces/${id}/db.yaml`)).toContain('postgres:17');
  expect(await host.kubectl('get', 'configmap', 'gruss', '-o', 'jsonpath={.data.text}')).toBe('my notes: grüße 世界');
  const row = () => host.kubectl('exec', 'db-0', '--', 'psql', '-U', 'postgres', '-tAc', 'select * from kept');
  await expect.poll(row, PATIENTLY).toBe('written-by-0.11.0\n');
  await host.kubectl('delete', 'pod', 'db-0', '--wait=false');
  await host.lab('clock', 'skip', '60');
  expect(await row()).toBe('written-by-0.11.0\n');
}

describe('the data folder', () => {
  beforeEach(() => {
    const input = brotliDecompressSync(readFileSync(sample('data.tar.br')));
    execFileSync('tar', ['xf', '-'], { cwd: host.data, input });
  });

  test('keeps its settings, skills and finished chapter', async () => {
    const settings: unknown = JSON.parse(read('settings.json'));
    expect(validators['settings:set'].parse(settings)).toEqual(settings);
    await expectProgress();
    const { quiz } = await host.ask('lab:open', { chapter: 'first-app' });
    expect(quiz[0]).toMatchObject({ verdict: 'right' });
    expect(read('progress.json')).toContain('A new Pod appears');
    expect(await host.kubectl('get', 'service', 'blog', '-o', 'jsonpath={.spec.clusterIP}')).toBe('10.96.195.211');
    await expect.poll(() => host.lab('http', 'blog.default'), PATIENTLY).toContain('HTTP 200');
  });

  test('goes on in its second incident, which the repair alone finishes', async () => {
    const view = await open();
    expect(view).toMatchObject({ setup: { state: 'ready' }, stepsDone: 4, stepsTotal: 6 });
    expect(view.quiz[0]).toMatchObject({ verdict: 'right' });
    expect(view.drills[0]?.calls[1]?.report).toContain('archive.shop');
    expect(md5(`workspaces/${chapter}/invoices.yaml`)).toBe('0c24e316ccd55b519842569fa1af3bd7');
    expect(await host.kubectl('get', 'pods', '-n', 'shop')).toMatch(/archive-5c75bd9576-8s2jf +0\/1 +Pending/);

    const started = await step('shift-2');
    expect(started?.question).toBeUndefined();
    expect(started?.heldBack).toEqual(['map', 'unreported', 'explanations']);

    const claimName = '/spec/template/spec/volumes/0/persistentVolumeClaim/claimName';
    const repair = JSON.stringify([{ op: 'replace', path: claimName, value: 'archive-pages' }]);
    await host.kubectl('patch', 'deployment', 'archive', '-n', 'shop', '--type=json', '-p', repair);
    await host.lab('clock', 'skip', '30');
    await expect.poll(() => step('shift-2'), PATIENTLY).toMatchObject({ state: 'done' });
    expect((await step('shift-3'))?.question).toBeDefined();
    expect(JSON.parse(read('progress.json'))).toMatchObject({
      chapters: { [chapter]: { drawn: { shift: ['misspelt-program', 'other-claim', 'wrong-system'] } } },
    });
  });

  test('keeps its database, also in a new Pod', () => expectPlayground('playground-1'));
});

test('the progress export imports whole, and Catch up leads to its second incident', async () => {
  await host.ask('progress:import', { file: sample('progress.json') });
  await expectProgress();
  await open();
  await host.ask('lab:catch-up', { chapter, replay: true });
  const deployments = () => host.kubectl('get', 'deployments', '-n', 'shop');
  await expect.poll(deployments, PATIENTLY).toMatch(/archive +0\/1/);
  expect(await step('shift-2')).toMatchObject({ isActive: true });
});

test('the playground export imports whole', async () => {
  const { id } = await host.ask('playground:import', { file: sample('playground.zip') });
  await expectPlayground(id);
});

// The data folder and the exports of 7e5e5e8, whose learner is halfway through the diagnosis of an incident. Never regenerate them.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { validators } from '../../contracts/ipc/requests.ts';
import { TestHost } from './testing.ts';

const sample = (name: string): string => path.join(import.meta.dirname, '../../workspaces/samples', `7e5e5e8-${name}`);
const PATIENTLY = { timeout: 60_000, interval: 500 };
const FAULTS = 'find-the-fault';
const SHOP = 'change-the-shop';

let host: TestHost;
beforeEach(() => void (host = new TestHost()));
afterEach(async () => {
  await host.remove();
  expect(host.notices.filter(({ severity }) => severity !== 'info')).toEqual([]);
});

const read = (file: string): string => readFileSync(host.path(file), 'utf8');
const md5 = (file: string): string => createHash('md5').update(read(file)).digest('hex');
const step = async (id: string) => (await host.ask('lab:open', { chapter: FAULTS })).steps.find((one) => one.id === id);

async function expectProgress(): Promise<void> {
  const chapters = await host.ask('lab:chapters');
  expect(chapters.find(({ id }) => id === FAULTS)).toMatchObject({ stepsDone: 4, stepsTotal: 6 });
  expect(chapters.find(({ id }) => id === SHOP)).toMatchObject({ stepsDone: 3, stepsTotal: 9 });
  expect(await host.begunSkills()).toEqual(['find-first-no', 'find-unguarded-rollout', 'request-from-a-pod']);
  expect((JSON.parse(read('skills.json')) as { evidence: object[] }).evidence).toHaveLength(5);
}

/** Its first question has been answered, so the second answer and the repair finish it. */
async function finishSecondIncident(): Promise<void> {
  const answer = "The Service also sends requests to a Pod that is not the Deployment's";
  await host.ask('lab:answer', { chapter: FAULTS, step: 'shift-2', answer });
  await host.kubectl('label', 'pod', 'orders-preview', '-n', 'shop', 'app-');
  await host.lab('clock', 'skip', '30');
  await expect.poll(() => step('shift-2'), PATIENTLY).toMatchObject({ state: 'done' });
}

async function expectShop(): Promise<void> {
  await expect.poll(() => host.kubectl('get', 'deployments'), PATIENTLY).toMatch(/db +1\/1[^]*shop +2\/2/);
  expect(read(`workspaces/${SHOP}/deploy/shop.yaml`)).toContain('/healthz');
  expect(await host.kubectl('get', 'deployment', 'shop', '-o', 'yaml')).toContain('/healthz');
  await expect.poll(() => host.lab('http', 'shop.default/cgi-bin/orders'), PATIENTLY).toContain('HTTP 200');
}

async function expectPlayground(id: string): Promise<void> {
  await host.ask('workspace:open', { id });
  expect(await host.ask('workspace:current')).toMatchObject({ title: 'Playground' });
  expect(md5(`workspaces/${id}/NOTES.md`)).toBe('519a9fadabfceb8f6917258346e894f8');
  expect(await host.kubectl('get', 'configmap', 'gruss', '-o', 'jsonpath={.data.text}')).toBe('my notes: grüße 世界');
  const inDatabase = (...command: string[]): Promise<string> => host.kubectl('exec', 'db-0', '--', ...command);
  const row = (): Promise<string> => inDatabase('psql', '-U', 'postgres', '-tAc', 'select * from kept');
  await expect.poll(row, PATIENTLY).toBe('written-by-0.12.0 größe\n');
  await host.kubectl('delete', 'pod', 'db-0', '--wait=false');
  await host.lab('clock', 'skip', '60');
  expect(await row()).toBe('written-by-0.12.0 größe\n');
  expect(await inDatabase('cat', '/var/lib/postgresql/18/docker/PG_VERSION')).toBe('18\n');
  // Neither the rules of earlier formats nor a second server apply.
  expect(await host.kubectl('logs', 'db-0')).not.toContain('Orrery:');
}

describe('the data folder', () => {
  beforeEach(() => {
    const input = brotliDecompressSync(readFileSync(sample('data.tar.br')));
    execFileSync('tar', ['xf', '-'], { cwd: host.data, input });
  });

  test('keeps its settings, progress and skills', async () => {
    const settings: unknown = JSON.parse(read('settings.json'));
    expect(validators['settings:set'].parse(settings)).toEqual(settings);
    await expectProgress();
  });

  test('goes on with the second question of its second incident', async () => {
    const view = await host.ask('lab:open', { chapter: FAULTS });
    expect(view).toMatchObject({ setup: { state: 'ready' }, stepsDone: 4 });
    expect(view.drills[0]?.calls[1]?.report).toContain('orders.shop');
    expect(md5(`workspaces/${FAULTS}/invoices.yaml`)).toBe('4b25bbf325d8a4cf02763ec6f0dd5db6');
    expect(await host.kubectl('get', 'pods', '-n', 'shop')).toMatch(/orders-677b6f9b57-6bxc9 +1\/1[^]*orders-preview/);
    await finishSecondIncident();
    expect(JSON.parse(read('progress.json'))).toMatchObject({
      chapters: { [FAULTS]: { drawn: { shift: ['wrong-system', 'stray-pod', 'never-ready'] } } },
    });
  });

  test('keeps the shop, with its files and its image', async () => {
    expect(await host.ask('lab:open', { chapter: SHOP })).toMatchObject({ setup: { state: 'ready' }, stepsDone: 3 });
    expect(md5(`workspaces/${SHOP}/deploy/shop.yaml`)).toBe('db6250f20f455d9da15dca0fc26d5b47');
    expect(await host.lab('image', 'ls')).toContain('98db91f0c41f');
    await expectShop();
  });

  test('keeps its database, also in a new Pod', () => expectPlayground('playground-1'));
});

test('the progress export imports whole, and Catch up leads to where both chapters were left', async () => {
  await host.ask('progress:import', { file: sample('progress.json') });
  await expectProgress();
  await host.ask('lab:open', { chapter: FAULTS });
  await host.ask('lab:catch-up', { chapter: FAULTS, replay: true });
  await expect.poll(() => host.kubectl('get', 'pods', '-n', 'shop'), PATIENTLY).toMatch(/orders-preview +1\/1/);
  await finishSecondIncident();
  await host.ask('lab:open', { chapter: SHOP });
  await host.ask('lab:catch-up', { chapter: SHOP, replay: true });
  await expectShop();
});

test('the playground export imports whole', async () => {
  const { id } = await host.ask('playground:import', { file: sample('playground.zip') });
  await expectPlayground(id);
});

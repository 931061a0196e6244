// The data folder and the exports of 567d500, with two databases and a chapter that was caught up. Never regenerate them.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { validators } from '../../contracts/ipc/requests.ts';
import { TestHost } from './testing.ts';

const sample = (name: string): string => path.join(import.meta.dirname, '../../workspaces/samples', `567d500-${name}`);
const PATIENTLY = { timeout: 60_000, interval: 500 };
const FAULTS = 'find-the-fault';
const RUN = 'run-the-shop';
const CHANGE = 'change-the-shop';

let host: TestHost;
beforeEach(() => void (host = new TestHost()));
afterEach(async () => {
  await host.remove();
  expect(host.notices.filter(({ severity }) => severity !== 'info')).toEqual([]);
});

const read = (file: string): string => readFileSync(host.path(file), 'utf8');
const md5 = (file: string): string => createHash('md5').update(read(file)).digest('hex');
const step = async (chapter: string, id: string) =>
  (await host.ask('lab:open', { chapter })).steps.find((one) => one.id === id);
const orders = (): Promise<string> => host.lab('http', 'shop.default/cgi-bin/orders');

async function expectProgress(): Promise<void> {
  const chapters = await host.ask('lab:chapters');
  expect(chapters.find(({ id }) => id === FAULTS)).toMatchObject({ stepsDone: 4, stepsTotal: 6 });
  expect(chapters.find(({ id }) => id === RUN)).toMatchObject({ stepsDone: 3, stepsTotal: 7 });
  expect(chapters.find(({ id }) => id === CHANGE)).toMatchObject({ stepsDone: 3, stepsTotal: 9 });
  expect(await host.begunSkills()).toHaveLength(4);
  expect((JSON.parse(read('skills.json')) as { evidence: object[] }).evidence).toHaveLength(6);
}

/** Its first question has been answered, so the second answer and the repair finish it. */
async function finishSecondIncident(): Promise<void> {
  await host.ask('lab:answer', {
    chapter: FAULTS,
    step: 'shift-2',
    answer: 'No node has the label that the Pod selects',
  });
  const patch = { spec: { template: { spec: { nodeSelector: { 'kubernetes.io/os': 'linux' } } } } };
  await host.kubectl('patch', 'deployment', 'returns', '-n', 'shop', '-p', JSON.stringify(patch));
  await host.lab('clock', 'skip', '30');
  await expect.poll(() => step(FAULTS, 'shift-2'), PATIENTLY).toMatchObject({ state: 'done' });
  expect(JSON.parse(read('progress.json'))).toMatchObject({
    chapters: {
      [FAULTS]: {
        drawn: { shift: ['misspelt-program', 'wrong-system', 'stray-pod'] },
        steps: { 'shift-1': { hints: 0 }, 'shift-2': { hints: 2 } },
      },
    },
  });
}

async function expectChangedShop(): Promise<void> {
  await expect.poll(() => host.kubectl('get', 'deployments'), PATIENTLY).toMatch(/db +1\/1[^]*shop +2\/2/);
  expect(await host.kubectl('get', 'deployment', 'shop', '-o', 'yaml')).toContain('/healthz');
  await expect.poll(orders, PATIENTLY).toContain('HTTP 200');
  expect(JSON.parse(read('progress.json'))).toMatchObject({
    chapters: { [CHANGE]: { steps: { readiness: { state: 'done', wasCaughtUp: true } } } },
  });
}

async function expectPlayground(id: string): Promise<void> {
  await host.ask('workspace:open', { id });
  expect(read(`workspaces/${id}/NOTES.md`)).toContain('my notes: grüße 世界');
  const run = (pod: string, ...command: string[]): Promise<string> => host.kubectl('exec', pod, '--', ...command);
  const contents = async (): Promise<string[]> => [
    await run('db-0', 'psql', '-U', 'postgres', '-tAc', 'select * from kept'),
    await run('deploy/mysql', 'sh', '-c', 'mysql -uroot -pnot-a-secret shop -Nse "select * from kept" 2>/dev/null'),
    await run('db-0', 'stat', '-c', '%u', '/var/lib/postgresql/data'),
  ];
  const expected = ['written-by-0.13.0 größe\n', 'mysql-by-0.13.0 größe\n', '70\n'];
  await expect.poll(contents, PATIENTLY).toEqual(expected);
  await host.kubectl('delete', 'pods', '--all', '--wait=false');
  await host.lab('clock', 'skip', '90');
  expect(await contents()).toEqual(expected);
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
    expect(view.drills[0]?.calls[1]?.report).toContain('A customer wants to send a parcel back');
    expect(md5(`workspaces/${FAULTS}/invoices.yaml`)).toBe('54cb02c428fc49a8f98bdd44a12d70ac');
    expect(await host.kubectl('get', 'pods', '-n', 'shop')).toMatch(/returns-6dfc9784f5-npgn7 +0\/1 +Pending/);
    await finishSecondIncident();
  });

  test('keeps the first shop with its order, and goes on by losing it', async () => {
    expect(await host.ask('lab:open', { chapter: RUN })).toMatchObject({ setup: { state: 'ready' }, stepsDone: 3 });
    expect(md5(`workspaces/${RUN}/deploy/shop.yaml`)).toBe('2008be7506c22ad5fe2100a5ca1d470f');
    await expect.poll(orders, PATIENTLY).toContain('Orders so far: 1');
    await host.kubectl('delete', 'pod', '-l', 'app=db', '--wait=false');
    await host.lab('clock', 'skip', '60');
    await host.ask('lab:answer', { chapter: RUN, step: 'lose-orders', answer: 'Only the files of its image' });
    await expect.poll(() => step(RUN, 'lose-orders'), PATIENTLY).toMatchObject({ state: 'done' });
  });

  test('keeps the shop that was caught up', async () => {
    expect(await host.ask('lab:open', { chapter: CHANGE })).toMatchObject({ setup: { state: 'ready' }, stepsDone: 3 });
    expect(md5(`workspaces/${CHANGE}/deploy/shop.yaml`)).toBe('ece73949d0263c354f4e52e7492be262');
    await expectChangedShop();
  });

  test('keeps both databases, also in new Pods', () => expectPlayground('playground-1'));
});

test('the progress export imports whole, and Catch up leads to where the chapters were left', async () => {
  const catchUp = async (chapter: string): Promise<void> => {
    await host.ask('lab:open', { chapter });
    await host.ask('lab:catch-up', { chapter, replay: true });
  };
  await host.ask('progress:import', { file: sample('progress.json') });
  await expectProgress();
  await catchUp(FAULTS);
  await expect.poll(() => host.kubectl('get', 'pods', '-n', 'shop'), PATIENTLY).toMatch(/returns-\S+ +0\/1 +Pending/);
  await finishSecondIncident();
  await catchUp(RUN);
  await expect.poll(orders, PATIENTLY).toContain('No orders yet');
  await catchUp(CHANGE);
  await expectChangedShop();
}, 300_000);

test('the playground export imports whole', async () => {
  const { id } = await host.ask('playground:import', { file: sample('playground.zip') });
  await expectPlayground(id);
});

// The data folder of 678ad26, whose learner is in the middle of the first hour. Never regenerate the sample.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { validators } from '../../contracts/ipc/requests.ts';
import { dayOf } from '../../practice/today/days.ts';
import { TestHost } from './testing.ts';

const SAMPLE = path.join(import.meta.dirname, '../../workspaces/samples/678ad26-data.tar.br');
const POD_COLUMNS = 'custom-columns=:metadata.name,:status.phase,:spec.nodeName';

let host: TestHost;
beforeEach(() => {
  host = new TestHost();
  execFileSync('tar', ['xf', '-'], { cwd: host.data, input: brotliDecompressSync(readFileSync(SAMPLE)) });
});
afterEach(async () => {
  await host.remove();
  expect(host.notices).toEqual([]);
});

const read = (file: string) => readFileSync(host.path(file), 'utf8');

async function pods() {
  const table = await host.kubectl('get', 'pods', '--no-headers', '-o', POD_COLUMNS);
  return table.trim().replaceAll(/ +/g, ' ').split('\n');
}

test('keeps its settings, and opens the first chapter with its answer and its app', async () => {
  const settings = validators['settings:set'].parse(JSON.parse(read('settings.json')));
  expect(settings).toEqual(JSON.parse(read('settings.json')));
  const view = await host.ask('lab:open', { chapter: 'first-app' });
  expect(view).toMatchObject({ setup: { state: 'ready' }, stepsDone: 7 });
  expect(view.steps[2]?.question?.given).toBe('WELCOME TO NGINX!');
  expect(await host.kubectl('get', 'deployment', 'blog')).toContain('2/2');
  expect(await host.lab('http', 'blog.default')).toContain('It works!');
});

test('opens the cluster with four components on, and runs the same Pods once the workers are', async () => {
  const open = () => host.ask('lab:open', { chapter: 'switch-it-on' });
  expect(await open()).toMatchObject({
    setup: { state: 'ready' },
    stepsDone: 4,
    predictions: { 'without-api': 'It cannot connect', 'only-stored': 'Two Pods start' },
  });
  expect(read('workspaces/switch-it-on/NOTES.md')).toBe('my notes: grüße 世界\n');
  const components = await host.lab('component', 'list');
  for (const id of ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'])
    expect(components).toMatch(new RegExp(`^${id} +running`, 'm'));
  for (const id of [
    'cloud-controller-manager',
    'container-runtime/worker-1',
    'kubelet/worker-2',
    'kube-proxy/worker-1',
  ])
    expect(components).toMatch(new RegExp(`^${id} +stopped`, 'm'));
  expect(await pods()).toEqual(['hello-54f9b65d48-4qq6w Pending worker-1', 'hello-54f9b65d48-6k6jc Pending worker-2']);

  /** A step counts only what was read after its component had started. */
  async function finishStep(number: number, component: string, look: () => Promise<unknown>) {
    await host.lab('component', 'start', component);
    await host.lab('clock', 'skip', '15');
    const stepsDone = () => look().then(async () => (await open()).stepsDone);
    await expect.poll(stepsDone, { timeout: 30_000, interval: 500 }).toBe(number);
  }
  await finishStep(5, 'container-runtime', pods);
  await finishStep(6, 'kubelet', pods);
  await finishStep(7, 'kube-proxy', () => host.lab('http', 'hello.default'));
  expect(await pods()).toEqual(['hello-54f9b65d48-4qq6w Running worker-1', 'hello-54f9b65d48-6k6jc Running worker-2']);
});

test('goes on with its round of What if, and keeps the scores', async () => {
  const stored = JSON.parse(read('skills.json')) as { evidence: object[] };
  const evidence = stored.evidence.map((one) => ({ ...one, day: dayOf(Date.now()) }));
  writeFileSync(host.path('skills.json'), JSON.stringify({ ...stored, evidence }));
  expect((await host.ask('today:overview')).openWhatIf).toEqual({ planned: 'what-if-first-hour', left: 1 });
  await host.ask('today:start', { mode: 'what-if', planned: 'what-if-first-hour' });
  await host.ask('workspace:open', { id: 'today' });
  expect(await host.ask('today:round')).toMatchObject({
    size: 3,
    situation: { number: 3, title: 'Nobody is watching' },
    predictions: [
      { result: 'pass', score: { right: 3, asked: 3 } },
      { result: 'miss', score: { right: 1, asked: 2 } },
    ],
  });
});

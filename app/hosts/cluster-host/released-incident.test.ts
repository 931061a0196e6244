// The data folder of 00382b3, whose learner is in the middle of an incident. Never regenerate the sample.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { validators } from '../../contracts/ipc/requests.ts';
import { TestHost } from './testing.ts';

const SAMPLE = path.join(import.meta.dirname, '../../workspaces/samples/00382b3-data.tar.br');
const PATIENTLY = { timeout: 60_000, interval: 500 };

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

test('keeps its settings and skills, and has finished no plan', async () => {
  const settings: unknown = JSON.parse(read('settings.json'));
  expect(validators['settings:set'].parse(settings)).toEqual(settings);
  expect(await host.begunSkills()).toEqual(['kubelet-or-runtime', 'proxy-or-cloud']);
  expect(await host.ask('lab:finished-plans')).toEqual({});
});

test('goes on in its second incident, with the same draw, answers and fault', async () => {
  const chapter = 'find-the-component';
  const open = () => host.ask('lab:open', { chapter });
  const step = async (id: string) => (await open()).steps.find((one) => one.id === id);
  expect(await open()).toMatchObject({ setup: { state: 'ready' }, stepsDone: 2, stepsTotal: 5 });
  expect(JSON.parse(read('progress.json'))).toMatchObject({
    version: 2,
    chapters: { [chapter]: { drawn: { search: ['controller-manager', 'proxy', 'cloud', 'kubelet'] } } },
  });
  expect((await open()).drills[0]?.calls[1]?.report).toContain('prices');
  await host.ask('lab:check', { chapter, step: 'search-2' });
  expect((await step('search-1'))?.question).toMatchObject({ given: 'kube-controller-manager', verdict: 'right' });
  expect((await step('search-2'))?.question).toMatchObject({ given: 'kube-scheduler', verdict: 'wrong' });
  await expect.poll(() => host.lab('http', 'prices.default', 'worker-1'), PATIENTLY).toContain('HTTP 200');
  expect(await host.lab('http', 'prices.default', 'worker-2')).toContain('no answer within 3 s');

  await host.ask('lab:answer', { chapter, step: 'search-2', answer: 'kube-proxy' });
  await host.lab('component', 'start', 'kube-proxy');
  await expect.poll(() => step('search-3'), PATIENTLY).toMatchObject({ isActive: true });
});

test('opens the playground with its scheduler stopped, and runs the waiting Pod once it is started', async () => {
  await host.ask('workspace:open', { id: 'playground-1' });
  const pod = (field: string) => host.kubectl('get', 'pod', 'waits', '-o', `jsonpath={${field}}`);
  expect(read('workspaces/playground-1/NOTES.md')).toBe('my notes: grüße 世界\n');
  expect(await host.kubectl('get', 'configmap', 'gruss', '-o', 'jsonpath={.data.text}')).toBe('grüße 世界');
  expect(await host.lab('component', 'list')).toMatch(/^kube-scheduler +stopped/m);
  expect(await pod('.status.phase')).toBe('Pending');
  await host.lab('component', 'start', 'kube-scheduler');
  await host.lab('clock', 'skip', '60');
  expect(await pod('.status.containerStatuses[0].ready')).toBe('true');
});

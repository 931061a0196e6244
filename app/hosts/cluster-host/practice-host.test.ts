import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { TaskView } from '../../contracts/practice/index.ts';
import { drawFromSource } from '../../practice/index.ts';
import { readSession } from '../../practice/session/saved-session.ts';
import { KEPT_TASKS } from '../../practice/session/task-kind.ts';
import { WorkspaceStore } from '../../workspaces/store.ts';
import { TestHost } from './testing.ts';

const id = 'service-no-answer';
const SESSION = `state/${id}/data/task.json`;
const NOTES = `workspaces/${id}/notes.txt`;
let host: TestHost;
beforeEach(() => {
  // Some of the host's subscriptions end with its process.
  host = new TestHost();
});
afterEach(() => host.remove());

const view = async (): Promise<TaskView> => (await host.ask('practice:task'))!;
const open = (): Promise<TaskView> => host.ask('workspace:open', { id }).then(view);
const check = (): Promise<TaskView> => host.ask('practice:check', { id }).then(view);

function valueOf(name: string): string {
  const { source, seed } = readSession(host.path(SESSION))!;
  return String(drawFromSource(source, seed).values[name]);
}

async function patch(resource: 'services' | 'deployments', spec: object): Promise<void> {
  const api = resource === 'services' ? 'api/v1' : 'apis/apps/v1';
  const url = `/${api}/namespaces/${valueOf('NS')}/${resource}/${valueOf('APP')}`;
  const request = { body: { spec }, headers: { 'content-type': 'application/merge-patch+json' } };
  expect(await host.withClient((client) => client.raw('PATCH', url, request))).toMatchObject({ code: 200 });
}

function fixService(nodePort: number): Promise<void> {
  const ports = [{ port: Number(valueOf('PORT')), targetPort: 80, nodePort }];
  return patch('services', { type: 'NodePort', selector: { app: valueOf('APP') }, ports });
}

test('an answer that is not one value uses up no check, whether or not it is right', async () => {
  const id = 'heaviest-pod';
  await host.ask('workspace:open', { id });
  for (const node of ['worker-1', 'worker-2']) {
    await host.ask('practice:answer', { id, answer: `it runs on node ${node}` });
    await expect(host.ask('practice:check', { id })).rejects.toThrow('Nothing was checked. Give just the name');
  }
  expect(await view()).toMatchObject({ checkCount: 0, result: undefined, help: 'none', canMaster: true });
});

test('work earns part of the points, also while paused; a broken rule earns none', async () => {
  expect(await open()).toMatchObject({ result: undefined, solution: undefined, hints: [] });
  await host.ask('time:set', { paused: true });
  await fixService(30_001);
  expect(await check()).toMatchObject({ result: { points: 3, score: 0.75 }, standing: { status: 'missed' } });
  expect(await host.ask('time:state')).toMatchObject({ paused: true, speed: 1 });
  await patch('deployments', { replicas: 1 });
  expect((await check()).result).toMatchObject({ points: 0, score: 0 });
});

test('an attempt survives a restart and damage to its file; the solution is free once it is solved', async () => {
  const { seed } = await open();
  await fixService(Number(valueOf('NODE_PORT')));
  await host.quit();
  writeFileSync(host.path(SESSION), '{');
  await open();
  await check();
  await host.ask('practice:solution', { id });
  expect(await view()).toMatchObject({ seed, isSolved: true, help: 'none', standing: { status: 'mastered' } });
});

test('Why counts as help, which a reset does not hide; undo brings values and files back', async () => {
  const before = await open();
  expect(await host.lab('why', `service/${valueOf('APP')}`, '-n', valueOf('NS'))).toContain('counts as a hint');
  writeFileSync(host.path(NOTES), 'mine');
  await host.ask('cluster:reset');
  expect((await view()).statement).not.toEqual(before.statement);
  expect([before.canMaster, (await view()).canMaster]).toEqual([true, false]);
  expect(existsSync(host.path(NOTES))).toBe(false);
  await fixService(Number(valueOf('NODE_PORT')));
  expect(await check()).toMatchObject({ isSolved: true, standing: { status: 'helped' } });
  await host.ask('workspace:undo-reset');
  expect(await view()).toMatchObject({ seed: before.seed, help: 'hint' });
  expect(readFileSync(host.path(NOTES), 'utf8')).toBe('mine');
});

test('a task that has come due opens with new values, and the oldest cluster is freed', async () => {
  const { seed } = await open();
  await host.ask('practice:solution', { id });
  await host.quit();
  for (const file of [host.path('practice.json'), host.path('practice.json.bak')])
    writeFileSync(file, readFileSync(file, 'utf8').replace(/"at":[\d.]+/, '"at":0'));
  const store = new WorkspaceStore(host.data);
  store.update(id, { openedAt: 0 });
  const others = Array.from({ length: KEPT_TASKS }, (_, index) => `other-${index}`);
  for (const [openedAt, other] of others.entries()) {
    store.update(other, { kind: 'task', openedAt });
    mkdirSync(store.folders(other).cluster);
  }
  const returned = await open();
  expect(returned.seed).not.toBe(seed);
  expect(returned.solution).toBeUndefined();
  expect(await host.ask('workspace:current')).toMatchObject({ phase: 'open', canUndoReset: true });
  expect(others.filter((other) => !existsSync(store.folders(other).cluster))).toEqual(['other-0']);
});

test.each([
  ['lab component start', () => host.lab('component', 'start', 'kube-scheduler')],
  ['lab cloud start', () => host.lab('cloud', 'start', 'worker-1')],
])('%s counts as help, but looking and a mistyped command do not', async (_name, start) => {
  await open();
  await host.ask('cluster:inspect', { id: 'kube-scheduler' });
  expect(await host.lab('component', 'list')).toContain('kube-scheduler');
  expect(await host.lab('component', 'start')).toContain('usage');
  expect((await view()).help).toBe('none');
  await start();
  expect((await view()).help).toBe('hint');
  expect(host.notices.at(-1)?.title).toBe('The power switch counts as help');
});

test('an attempt keeps its conditions, and a new one takes the chosen ones', async () => {
  const conditions = async () => (await host.ask('workspace:current'))?.examConditions;
  await open();
  await host.ask('practice:set-conditions', { examConditions: true });
  expect(await conditions()).toBe(false);
  await host.ask('cluster:reset');
  await host.ask('practice:solution', { id });
  expect([await conditions(), (await view()).solution?.parts[0]?.text]).toEqual([true, 'ssh control-plane']);
  await host.ask('workspace:undo-reset');
  expect(await conditions()).toBe(false);
});

// The two workspaces that start with every component off.
import { readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { OWN_ORDER } from '../../contracts/ipc/index.ts';
import { TestHost } from './testing.ts';

let host: TestHost;
beforeEach(() => void (host = new TestHost()));
afterEach(async () => {
  await host.remove();
  expect(host.notices).toEqual([]);
});

const ONLY_REFUSAL = /^The connection to the server \S+ was refused.*\n$/;

/** With the cache of Orrery's terminals. */
const kubectl = (...args: string[]) => host.kubectl('--cache-dir', host.path('kube-cache'), ...args);
const failureOf = (...args: string[]) => kubectl(...args).catch(({ stderr }: { stderr: string }) => stderr);
const running = async () =>
  [...(await host.lab('component', 'list')).matchAll(/^(\S+) +running/gm)].map(([, id]) => id);
const isOfWorkersOrPlane = (id: string | undefined) => !id!.endsWith('/control-plane');

test('“Try your own order” serves its visitors after a wrong order, and a reset switches it off again', async () => {
  const spec = { name: OWN_ORDER.title, workers: 2, controlPlanes: 3, addons: [], sample: OWN_ORDER.id };
  const { id } = await host.ask('playground:create', spec);
  await host.ask('workspace:open', { id });
  expect(await host.ask('workspace:current')).toMatchObject({ phase: 'open', switches: true, isSimulatorOnly: true });
  expect((await running()).filter(isOfWorkersOrPlane)).toEqual([]);
  expect(await failureOf('get', 'nodes')).toMatch(ONLY_REFUSAL);

  const app = host.path(`workspaces/${id}/app.yaml`);
  await host.lab('component', 'start', 'proxy', 'kubelet', 'etcd', 'kube-apiserver');
  await kubectl('apply', '-f', app);
  await host.lab('component', 'start', 'controllers');
  await host.lab('clock', 'skip', '120');
  await host.lab('component', 'start', 'scheduler');
  await host.lab('clock', 'skip', '5');
  expect(await kubectl('get', 'pods', '-o', 'wide')).toMatch(/Pending.*worker-/);
  await host.lab('component', 'start', 'cloud', 'runtime');
  await host.lab('clock', 'skip', '60');
  await expect.poll(async () => (await host.ask('traffic:view', {})).status.byPod).not.toEqual({});

  const edited = `${readFileSync(app, 'utf8')}# mine\n`;
  writeFileSync(app, edited);
  await host.ask('cluster:reset');
  expect((await running()).filter(isOfWorkersOrPlane)).toEqual([]);
  expect(readFileSync(app, 'utf8')).toBe(edited);
  expect((await host.ask('traffic:view', {})).state).toBe('on');
});

test('kubectl says only that it cannot connect, also after a restart, and later finds every API', async () => {
  await host.ask('lab:open', { chapter: 'switch-it-on' });
  expect(await failureOf('get', 'nodes')).toMatch(ONLY_REFUSAL);
  await host.quit();
  await host.ask('lab:open', { chapter: 'switch-it-on' });
  expect(await failureOf('get', 'deploy')).toMatch(ONLY_REFUSAL);
  await host.lab('component', 'start', 'control-plane', 'runtime', 'kubelet', 'proxy');
  await host.lab('clock', 'skip', '120');
  expect(await kubectl('top', 'nodes')).toContain('worker-1');
});

test('a component that is switched on early is noted for the predictions that it can change', async () => {
  const open = () => host.ask('lab:open', { chapter: 'switch-it-on' });
  const noted = async () => Object.entries((await open()).predictions).filter(([, names]) => names);
  await open();
  await host.lab('component', 'start', 'etcd', 'kube-apiserver');
  await kubectl('get', 'nodes');
  await expect.poll(async () => (await open()).stepsDone, { timeout: 30_000 }).toBe(1);
  expect(await noted()).toEqual([]);
  await host.lab('component', 'start', 'kubelet');
  await expect
    .poll(noted)
    .toEqual(
      ['only-stored', 'pods-appear', 'pods-placed', 'runtime-waits', 'pods-run'].map((id) => [
        `${id}/early`,
        'kubelet',
      ]),
    );
});

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Pod, Service } from '../../contracts/k8s/index.ts';
import { SimCluster } from '../../sim/assembly/sim-cluster.ts';
import { SAMPLES } from '../../workspaces/playground/samples.ts';
import { WorkspaceStore } from '../../workspaces/store.ts';
import { TestHost } from './testing.ts';
import { KUBERNETES_MINOR } from '../../contracts/kubernetes.ts';

vi.setConfig({ testTimeout: 120_000 });

const CHAPTER = 'path-of-apply';
const CONFIG_MAPS = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default' };
const SMALL = { name: 'Small', workers: 1, addons: [] };

let host: TestHost;
beforeEach(() => {
  host = new TestHost();
});
afterEach(() => host.remove());

const open = (id: string) => host.ask('workspace:open', { id });
const current = () => host.ask('workspace:current');
const read = (file: string) => readFileSync(host.path(file), 'utf8');

async function createConfigMap(name: string): Promise<void> {
  const request = { body: { metadata: { name } }, headers: { 'user-agent': `kubectl/v${KUBERNETES_MINOR}.0` } };
  const { code } = await host.withClient((client) =>
    client.raw('POST', '/api/v1/namespaces/default/configmaps', request),
  );
  expect(code).toBe(201);
}

async function configMaps(): Promise<unknown[]> {
  const { items } = await host.withClient((client) => client.list(CONFIG_MAPS));
  return items.map(({ metadata }) => metadata?.name).filter((name) => name !== 'kube-root-ca.crt');
}

async function expectReadyPods(inDefault: number): Promise<void> {
  const { items } = await host.withClient((client) => client.list<Pod>({ group: '', version: 'v1', resource: 'pods' }));
  const unready = items.filter(
    (pod) => !pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'),
  );
  expect(unready.map(({ metadata }) => metadata?.name)).toEqual([]);
  expect(items.filter(({ metadata }) => metadata?.namespace === 'default')).toHaveLength(inDefault);
}

async function openSmallPlayground(): Promise<string> {
  const { id } = await host.ask('playground:create', SMALL);
  await open(id);
  return id;
}

describe('a chapter', () => {
  test('opens settled, and keeps its cluster, clock and kubeconfig while another is open and after a quit', async () => {
    await open('the-only-door');
    await expectReadyPods(2);
    await createConfigMap('mine');
    await host.ask('time:set', { paused: true });
    writeFileSync(host.path('kubeconfig'), read('kubeconfig').replace(/^( +)user: \S+$/m, '$&\n$1namespace: team'));

    await openSmallPlayground();
    expect(await configMaps()).toEqual([]);
    expect(read('kubeconfig')).not.toContain('namespace: team');
    await host.quit();

    await open('the-only-door');
    expect(await configMaps()).toEqual(['mine']);
    expect(await host.ask('time:state')).toMatchObject({ paused: true });
    expect(read('kubeconfig')).toContain('namespace: team');
    await expectReadyPods(2);
    expect(await host.lab('open')).toMatch(/^playground-1 +Small$/m);
    await expect(open('no-such-thing')).rejects.toMatchObject({ code: 'no-workspace' });
    expect(await current()).toMatchObject({ id: 'the-only-door', phase: 'open' });
    expect(host.notices).toEqual([]);
  });

  test.each(['chapter', 'step'])('a %s reset can be undone, even after a quit', async (scope) => {
    const file = `workspaces/${CHAPTER}/pod.yaml`;
    const step = (await host.ask('lab:open', { chapter: CHAPTER })).steps[0]!.id;
    await createConfigMap('mine');
    await host.ask('lab:skip', { chapter: CHAPTER, step });
    writeFileSync(host.path(file), 'edited');
    writeFileSync(host.path('kubeconfig'), read('kubeconfig').replace(/^( +)user: \S+$/m, '$&\n$1namespace: team'));

    const afterReset = await host.ask('lab:reset', { chapter: CHAPTER, ...(scope === 'step' && { step }) });
    expect(afterReset.stepsSkipped).toBe(0);
    expect(read('kubeconfig').includes('namespace: team')).toBe(scope === 'step');
    expect(await configMaps()).toEqual([]);
    expect(read(file)).toContain(scope === 'step' ? 'edited' : 'kind: Pod');
    await host.quit();

    await open(CHAPTER);
    await host.ask('workspace:undo-reset');
    expect(await host.ask('lab:open', { chapter: CHAPTER })).toMatchObject({
      stepsSkipped: 1,
      setup: { state: 'ready' },
    });
    expect(await configMaps()).toEqual(['mine']);
    expect(read(file)).toBe('edited');
    await expect(host.ask('workspace:undo-reset')).rejects.toMatchObject({ code: 'no-undo' });
  });

  test('a step reset that was undone can be repeated', async () => {
    const step = (await host.ask('lab:open', { chapter: CHAPTER })).steps[0]!.id;
    await createConfigMap('mine');
    await host.ask('lab:reset', { chapter: CHAPTER, step });
    await host.ask('workspace:undo-reset');
    expect(await configMaps()).toEqual(['mine']);
    await host.ask('lab:reset', { chapter: CHAPTER, step });
    expect(await configMaps()).toEqual([]);
  });

  test('a step reset also takes back a step that was resumed since', async () => {
    const chapter = 'two-halves';
    await host.ask('lab:open', { chapter });
    await host.ask('lab:skip', { chapter, step: 'count-nodes' });
    await host.ask('lab:answer', { chapter, step: 'find-etcd', answer: 'control-plane' });
    await host.ask('lab:resume', { chapter, step: 'count-nodes' });
    expect(await host.ask('lab:answer', { chapter, step: 'count-nodes', answer: '3' })).toMatchObject({ stepsDone: 2 });
    expect(await host.ask('lab:reset', { chapter, step: 'read-a-log' })).toMatchObject({
      stepsDone: 1,
      stepsSkipped: 1,
      setup: { state: 'ready' },
    });
  });

  test('of several chosen in a hurry, only the last gets a cluster', async () => {
    await Promise.all(['scheduler', 'controllers', CHAPTER].map(open));
    expect(readdirSync(host.path('state'))).toEqual([CHAPTER]);
  });
});

describe('a playground', () => {
  // That one starts with everything off: see switched-off.test.ts.
  test.each(SAMPLES.filter(({ id }) => id !== 'own-order'))(
    'starts the sample $id with only the add-ons that it needs',
    async ({ id: sample }) => {
      const { id } = await host.ask('playground:create', { ...SMALL, sample });
      await open(id);
      await expectReadyPods(3);
      expect(read(`workspaces/${id}/${sample}.yaml`)).toContain('kind: Deployment');
    },
  );

  test('is exported and imported with its cluster and files', async () => {
    const file = host.path('small.zip');
    writeFileSync(host.path(`workspaces/${await openSmallPlayground()}/notes.txt`), 'hello');
    await createConfigMap('mine');
    await host.ask('playground:export', { file });
    const { id } = await host.ask('playground:import', { file });
    await open(id);
    expect(await current()).toMatchObject({ title: 'Small 2', phase: 'open' });
    expect(await configMaps()).toEqual(['mine']);
    expect(read(`workspaces/${id}/notes.txt`)).toBe('hello');
  });

  test('has a name of its own, by which it opens', async () => {
    await host.ask('playground:create', SMALL);
    const { id } = await host.ask('playground:create', SMALL);
    await expect(host.ask('playground:rename', { id, name: 'Small' })).rejects.toThrow('Another playground is named');
    await host.ask('playground:rename', { id, name: 'My shop' });
    await open('My shop');
    expect(await current()).toMatchObject({ id });
    await host.ask('playground:rename', { id, name: 'playground-1' });
    await open('playground-1');
    expect(await current()).toMatchObject({ title: 'Small' });
  });

  test('never changes the folder of its user, and says when it is gone', async () => {
    const folder = host.path('own');
    mkdirSync(folder);
    const { id } = await host.ask('playground:create', { ...SMALL, folder });
    rmSync(folder, { recursive: true });
    await open(id);
    expect(await current()).toMatchObject({ phase: 'failed', error: { code: 'no-folder' } });

    mkdirSync(folder);
    writeFileSync(host.path('own/app.yaml'), 'mine');
    await host.ask('cluster:reset');
    expect(await current()).toMatchObject({ phase: 'open', filesFolder: folder });
    expect((await host.ask('workspace:disk-use'))[0]?.clusterBytes).toBeGreaterThan(100_000);
    await host.ask('workspace:free', { id });
    expect(await host.ask('workspace:disk-use')).toMatchObject([{ clusterBytes: 0 }]);
    await host.ask('playground:delete', { id });
    expect(await host.ask('workspace:list')).toEqual([]);
    expect(readdirSync(folder)).toEqual(['app.yaml']);
    expect(read('own/app.yaml')).toBe('mine');
  });
});

test('a Service answers at once after a return, also while components are stopped', async () => {
  const { id } = await host.ask('playground:create', { ...SMALL, sample: 'web' });
  await open(id);
  const service = await host.withClient((client) =>
    client.get<Service>({ ...CONFIG_MAPS, resource: 'services' }, 'web'),
  );
  for (const stopped of ['kube-scheduler', 'kube-proxy/worker-1', 'kube-apiserver']) {
    await host.lab('component', 'stop', stopped);
    await host.ask('workspace:close');
    await open(id);
    for (const node of ['control-plane', 'worker-1']) {
      expect(await host.lab('http', service!.spec!.clusterIP!, node), `${node} without ${stopped}`).toContain(
        'HTTP 200',
      );
    }
  }
});

test('after two failures the cluster is not started until the learner chooses how', async () => {
  const id = await openSmallPlayground();
  await createConfigMap('harmless');
  const { now } = await host.ask('time:set', { paused: true });
  while ((await host.ask('time:step')).now < now + 2_000);
  await createConfigMap('culprit');
  const failTwice = async (): Promise<void> => {
    await host.quit();
    new WorkspaceStore(host.data).update(id, { uncleanRuns: 2 });
    await open(id);
    expect(await current()).toMatchObject({ phase: 'crashed' });
    await expect(host.ask('cluster:snapshot')).rejects.toMatchObject({ code: 'nothing-open' });
  };

  await failTwice();
  await host.ask('workspace:recover', { how: 'hold-containers' });
  expect(await current()).toMatchObject({ phase: 'open', containersHeld: true });
  expect(await configMaps()).toEqual(['culprit', 'harmless']);

  await failTwice();
  await host.ask('workspace:recover', { how: 'go-back' });
  expect(await configMaps()).toEqual(['harmless']);

  await failTwice();
  await host.ask('cluster:reset');
  expect(await configMaps()).toEqual([]);
});

test('the last workspace is prepared without a change to its data, unless it did not stop cleanly', async () => {
  const id = await openSmallPlayground();
  await createConfigMap('kept');
  await host.quit();
  const savedState = () => [read(`state/${id}/workspace.json`), read(`state/${id}/cluster/log/position`)];
  const before = savedState();
  using builds = vi.spyOn(SimCluster, 'create');
  await host.ask('workspace:warm-up', { scope: 'last' });
  expect(savedState()).toEqual(before);
  expect(builds).toHaveBeenCalledOnce();
  await open(id);
  expect(await configMaps()).toEqual(['kept']);
  await host.ask('workspace:prepare', { id });
  await host.quit();
  new WorkspaceStore(host.data).update(id, { uncleanRuns: 1 });
  await host.ask('workspace:warm-up', { scope: 'last' });
  expect(builds).toHaveBeenCalledOnce();
});

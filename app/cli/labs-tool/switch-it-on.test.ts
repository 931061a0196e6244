// The chapter `switch-it-on`, played in orders that its text does not ask for.
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { SeededRandom } from '../../base/clock/index.ts';
import { ClusterMap } from '../../cluster/map/cluster-map.ts';
import type { Deployment } from '../../contracts/k8s/index.ts';
import { loadChapter } from '../../course/loader/loader.ts';
import { ObjectCache } from '../../explain/objects/object-cache.ts';
import { runCheck } from '../../grading/checks/index.ts';
import { act } from '../../grading/faults/actions.ts';
import { runLabCommand } from '../../lab-server/lab-command.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';
import { mapStateAt } from './map-state.ts';
import { Seats } from '../../shared/map/layout/seats.ts';
import { LAPTOP_VIEW } from '../../shared/map/layout/layout.ts';
import { buildScene } from '../../shared/map/scene.ts';
import { sentencesOf } from '../../shared/map/sentences.ts';
import { workOnly } from '../../shared/map/switched-off.ts';

const CHAPTER = loadChapter(path.resolve('labs/054-switch-it-on'));
const IN_ORDER = [
  ...['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
  ...['container-runtime', 'kubelet', 'kube-proxy', 'cloud-controller-manager'],
];
const PAGE = { url: 'http://172.18.255.201', node: 'internet', body: 'Welcome to nginx' };

let bench: Bench;
beforeEach(async () => {
  await (bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated)).start();
  await bench.open(CHAPTER);
});
afterEach(() => bench.dispose());

const lab = async (line: string) => (await runLabCommand(line.split(' '), bench.labContext)).output;
const applyApp = () => act([{ apply: 'files/app.yaml' }], bench.run.context());
const isServed = async () => (await runCheck({ http: PAGE }, bench.run.context())).passed;
const beats = () => workOnly(bench.explanations.journeys.lastChange()!).beats.map(({ summary }) => summary);
const reopen = async () => {
  const snapshots = bench.cluster.capability('snapshots')!;
  await snapshots.goTo({ snapshot: (await snapshots.save('now')).id }, new AbortController().signal);
};

async function alarms() {
  const state = await mapStateAt({ ...bench.run.step('scheduler') }, bench);
  const measure = (text: string) => text.length * 6;
  const { items } = buildScene({ ...state, size: LAPTOP_VIEW, measure, seats: new Seats() });
  const alarming = items.filter(
    (item) =>
      ['failed', 'stopped'].includes(item.state!) || item.texts?.some(({ tone }) => tone === 'bad' || tone === 'warn'),
  );
  return [...alarming.map(({ label, id }) => label ?? id), ...[sentencesOf(state).wait?.sentence ?? []].flat()];
}

test('in order and with long rests, each switch tells its work and nothing alarms', async () => {
  const told: Record<string, string> = {};
  for (const name of IN_ORDER) {
    // Longer than a Deployment's usual deadline once, and otherwise than a node's usual grace period.
    await bench.pass(name === 'kube-scheduler' ? 620_000 : 60_000);
    expect(await alarms(), `before ${name}`).toEqual([]);
    expect(await isServed(), `before ${name}`).toBe(false);
    await lab(`component start ${name}`);
    await bench.pass(15_000);
    told[name] = beats().join(' ');
    if (name === 'kube-apiserver') await applyApp();
  }
  expect(await isServed()).toBe(true);
  // The app has no progress deadline, and its controller must then leave it alone.
  await bench.explanations.objects.sync();
  const { metadata, status } = bench.explanations.objects.get<Deployment>({
    kind: 'Deployment',
    namespace: 'default',
    name: 'hello',
  })!;
  expect(status!.conditions!.map(({ type }) => type)).toEqual(['Available']);
  expect(Number(metadata.resourceVersion)).toBeLessThan(10_000);
  expect(Object.values(told).join(' ')).not.toMatch(/is stopped|nowhere to send/);
  expect(told).toMatchObject({
    etcd: expect.stringContaining('etcd runs, and keeps'),
    'kube-apiserver': expect.stringContaining('kube-apiserver runs, and answers kubectl'),
    'kube-controller-manager': expect.stringContaining('so kube-controller-manager creates 2'),
    'kube-scheduler': expect.stringContaining('so kube-scheduler picks worker-1 and worker-2'),
    'container-runtime': expect.stringContaining('On worker-1 and worker-2, the container runtime runs'),
    kubelet: expect.stringContaining('2 of 2 Pods ready'),
    'cloud-controller-manager': expect.stringContaining('so cloud-controller-manager gives it the address'),
  });
});

test.each([1, 2, 3])(
  'in any order, with rests and restarts, visitors get the page in the end (seed %i)',
  async (seed) => {
    const random = new SeededRandom(seed);
    const left = [...IN_ORDER];
    while (left.length > 0) {
      const [name] = left.splice(random.int(left.length), 1);
      expect(await lab(`component start ${name!}`)).toContain('started');
      await bench.pass([1_000, 20_000, 200_000][random.int(3)]!);
      if (random.int(4) === 0) await reopen();
    }
    const isApplied = () =>
      applyApp().then(
        () => true,
        () => false,
      );
    // An API server that was left without etcd is restarted after a back-off.
    expect(await bench.eventually(isApplied, 310_000)).toBe(true);
    expect(await bench.eventually(isServed, 60_000)).toBe(true);
  },
);

test('a cluster that opens without its control plane still has its objects drawn, and serves', async () => {
  await lab('component start control-plane container-runtime kubelet kube-proxy');
  await bench.pass(5_000);
  await applyApp();
  expect(await bench.eventually(isServed, 60_000)).toBe(true);
  expect(await lab('component stop control-plane')).toMatch(/^(\S+ stopped\n){5}$/);
  await reopen();
  await bench.pass(5_000);

  const map = new ClusterMap(bench.cluster, bench.clock);
  const cache = new ObjectCache(bench.cluster);
  await Promise.all([map.start(), cache.sync()]);
  const { nodes, pods, wanted } = map.snapshot();
  expect(nodes.map(({ status }) => status)).toEqual(['Ready', 'Ready', 'Ready']);
  expect(pods.filter(({ namespace }) => namespace === 'default').map(({ status }) => status)).toEqual([
    'Running',
    'Running',
  ]);
  expect(wanted!.filter(({ ref }) => ref.name === 'hello')).toHaveLength(2);
  expect([cache.list('Pod', 'default').length, cache.isStale]).toEqual([2, true]);
  expect(await isServed()).toBe(true);
  map.dispose();
  cache.dispose();
});

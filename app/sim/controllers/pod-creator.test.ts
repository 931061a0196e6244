import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { setLimits } from '../../base/limits/index.ts';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import type { ResourceType } from '../client/api-client.ts';
import { jobs, pods, replicaSets, statefulSets } from '../client/resource-types.ts';
import { USUAL_SETTINGS } from './settings.ts';
import { ControllerBench } from './testing.ts';

const LOOPS = ['replicaset', 'statefulset', 'job'];
let bench: ControllerBench;
beforeEach(async () => (bench = await ControllerBench.create({ loops: LOOPS, nodes: [] })));
afterEach(() => bench.dispose());

const pass = (ms: number): Promise<void> => bench.api.clock.advance(ms);
const count = async (): Promise<number> => (await bench.pods()).length;
const template = (name: string, spec: object = {}): object => ({
  metadata: { labels: { app: name } },
  spec: { containers: [{ name: 'main', image: 'nginx:1.27' }], ...spec },
});

function create(type: ResourceType<object>, name: string, spec: object): Promise<unknown> {
  const selector = { matchLabels: { app: name } };
  const body = { metadata: { name }, spec: { selector, template: template(name, { nodeName: 'w1' }), ...spec } };
  return bench.client.create(type, 'default', body, []);
}

describe('the pace of new Pods', () => {
  const job = { selector: undefined, parallelism: 60, template: template('web', { restartPolicy: 'Never' }) };
  it.each<[string, ResourceType<object>, object]>([
    ['ReplicaSet', replicaSets, { replicas: 60 }],
    ['StatefulSet', statefulSets, { replicas: 60, podManagementPolicy: 'Parallel' }],
    ['Job', jobs, job],
  ])('is 30 at once and then 20 a second for a %s', async (_, type, spec) => {
    await create(type, 'web', spec);
    await pass(40);
    expect(await count()).toBe(30);
    await pass(1_000);
    expect(await count()).toBe(50);
    await pass(1_000);
    expect(await count()).toBe(60);
  });

  it('follows the flags, for each controller by itself, and does not slow deletions', async () => {
    bench.manager.configure({ ...USUAL_SETTINGS, kubeApiQps: 1, kubeApiBurst: 2 });
    await create(replicaSets, 'a', { replicas: 3, template: template('a') });
    await create(replicaSets, 'b', { replicas: 3, template: template('b') });
    await create(statefulSets, 'c', { replicas: 2, podManagementPolicy: 'Parallel' });
    await pass(500);
    expect(await count()).toBe(4);
    await pass(4_000);
    expect(await count()).toBe(8);
    for (const name of ['a', 'b'])
      await bench.client.patch(replicaSets, 'default', name, { spec: { replicas: 0 } }, []);
    await pass(100);
    expect(await count()).toBe(2);
  });

  it('has no limit at a negative rate', async () => {
    bench.manager.configure({ ...USUAL_SETTINGS, kubeApiQps: -1 });
    await create(replicaSets, 'web', { replicas: 40 });
    await pass(40);
    expect(await count()).toBe(40);
  });

  it('leaves no request behind when the controller manager stops', async () => {
    await create(replicaSets, 'web', { replicas: 60 });
    await pass(40);
    bench.manager.stop();
    await pass(5_000);
    expect(await count()).toBe(30);
  });
});

describe('the limit of failed Pods', () => {
  const LIMIT = 15;
  let restoreLimits: () => void;
  beforeEach(() => void (restoreLimits = setLimits({ 'failed-pods': LIMIT })));
  afterEach(() => restoreLimits());

  const pending = async (): Promise<Stored<Pod>[]> =>
    (await bench.pods()).filter(({ status }) => status?.phase === 'Pending');
  const remove = ({ metadata }: Stored<Pod>): Promise<unknown> =>
    bench.client.delete(pods, 'default', metadata.name, { gracePeriodSeconds: 0 }, []);

  /** Plays a kubelet that refuses every Pod, for twice as long as the limit needs. Returns how many it refused. */
  async function refuseAll(): Promise<number> {
    const status = { phase: 'Failed', reason: 'OutOfcpu', message: 'Pod was rejected: no room' };
    let refused = 0;
    for (let turn = 0; turn < 2 * LIMIT; turn++) {
      await pass(100);
      for (const { metadata } of await pending()) {
        await bench.client.patch(pods, 'default', metadata.name, { status }, [], 'status');
        refused++;
      }
    }
    return refused;
  }

  it.each<[string, ResourceType<object>]>([
    ['ReplicaSet, which keeps them,', replicaSets],
    ['StatefulSet, which deletes them,', statefulSets],
  ])('stops a %s until its template changes', async (_, type) => {
    await create(type, 'web', {});
    expect(await refuseAll()).toBe(LIMIT);
    expect((await bench.eventLines()).filter((line) => line.startsWith('FailedCreate'))).toEqual([
      expect.stringMatching(/at most 15 failed Pods for one owner .* failed on node w1 with OutOfcpu: .*no room\.$/),
    ]);
    await bench.client.patch(type, 'default', 'web', { spec: { template: { spec: { nodeName: 'w2' } } } }, []);
    await pass(100);
    expect((await pending()).map(({ spec }) => spec?.nodeName)).toEqual(['w2']);
    await remove((await pending())[0]!);
    await pass(100);
    expect(await pending()).toHaveLength(1);
  });

  it('gives one try to a change or a restart that cures nothing, and ends when the failed Pods are deleted', async () => {
    await create(replicaSets, 'web', {});
    await refuseAll();
    await bench.client.patch(replicaSets, 'default', 'web', { spec: { minReadySeconds: 1 } }, []);
    expect(await refuseAll()).toBe(1);
    bench.manager.stop();
    bench.manager.start();
    expect(await refuseAll()).toBe(1);
    for (const pod of await bench.pods()) await remove(pod);
    await pass(100);
    expect(await pending()).toHaveLength(1);
  });
});

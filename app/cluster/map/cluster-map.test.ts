import { expect, test, vi } from 'vitest';
import { VirtualClock } from '../../base/clock/index.ts';
import type { Cluster } from '../cluster.ts';
import { ClusterMap } from './cluster-map.ts';

test('sends a caption that changed without a watch event, and nothing while idle or after disposal', async () => {
  let caption = '12 rules';
  const silent = () => ({ dispose() {} });
  const cluster = {
    status: { state: 'running' },
    onDidChangeStatus: silent,
    capability: (name: string) =>
      name === 'machines'
        ? undefined
        : {
            onDidChange: silent,
            onDidAppend: silent,
            list: () => [{ id: 'kube-proxy/a', running: true, now: caption }],
          },
    client: { watchRows: silent, raw: () => Promise.resolve({ body: '{}' }) },
  } as unknown as Cluster;
  const clock = new VirtualClock({ start: 0, paused: true });
  const map = new ClusterMap(cluster, clock);
  const sent: string[] = [];
  const listener = map.onDidChange(({ parts }) => sent.push(parts[0]!.now));
  void map.start();
  await clock.advance(5_000);

  caption = '13 rules';
  await clock.advance(500);
  listener.dispose();
  map.dispose();
  expect(sent).toEqual(['12 rules', '13 rules']);
  expect(await clock.step()).toBe(false);
});

test('is calm while only Leases change, and says at once when another write ends that', async () => {
  const list = vi.fn(() => []);
  const silent = () => ({ dispose() {} });
  const onDidAppend = vi.fn((_listener: (event: object) => void) => silent());
  const cluster = {
    status: { state: 'running' },
    onDidChangeStatus: silent,
    capability: (name: string) =>
      ['machines', 'time'].includes(name) ? undefined : { onDidChange: silent, onDidAppend, list },
    client: { watchRows: silent, raw: () => Promise.resolve({ body: '{}' }) },
  } as unknown as Cluster;
  const clock = new VirtualClock({ start: 0, paused: true });
  const map = new ClusterMap(cluster, clock);
  async function readsAfterWriting(resource: string, withinMs: number): Promise<number> {
    list.mockClear();
    onDidAppend.mock.calls[0]![0]({ kind: 'store', object: { resource }, label: '' });
    await clock.advance(withinMs);
    return list.mock.calls.length;
  }
  const calms: boolean[] = [];
  const listener = map.onDidChange(({ isCalm }) => calms.push(isCalm ?? false));
  void map.start();
  await clock.advance(21_000);
  expect(await readsAfterWriting('leases', 30_000)).toBe(2);
  expect(calms).toEqual([false, true]);

  await readsAfterWriting('configmaps', 10);
  expect(calms).toEqual([false, true, false]);
  expect(await readsAfterWriting('configmaps', 1_000)).toBe(2);
  listener.dispose();
  map.dispose();
});

test.each([
  ['starting', undefined, false],
  ['running', 10, false],
  ['running', 1, true],
])('with the cluster %s at speed %s, calm is %s', async (state, speed, isCalm) => {
  const silent = () => ({ dispose() {} });
  const time = {
    onDidChange: silent,
    get state() {
      if (speed === undefined) throw new Error('The cluster has not started yet.');
      return { speed };
    },
  };
  const capabilities: Record<string, object> = { time, components: { onDidChange: silent, list: () => [] } };
  const cluster = {
    status: { state },
    onDidChangeStatus: silent,
    capability: (name: string) => capabilities[name],
    client: { watchRows: silent, raw: () => Promise.resolve({ body: '{}' }) },
  } as unknown as Cluster;
  const clock = new VirtualClock({ start: 0, paused: true });
  const map = new ClusterMap(cluster, clock);
  const calms: unknown[] = [];
  const listener = map.onDidChange((snapshot) => calms.push(snapshot.isCalm));
  void map.start();
  await clock.advance(60_000);
  listener.dispose();
  map.dispose();
  expect(calms.includes(true)).toBe(isCalm);
});

function startMap() {
  const watches: { onChange: (rows: Map<string, unknown>) => void; onError: () => void }[] = [];
  const silent = () => ({ dispose() {} });
  const watchRows = (_ref: unknown, onChange: () => void, onError: () => void) => {
    watches.push({ onChange, onError });
    return silent();
  };
  const cluster = {
    status: { state: 'running' },
    onDidChangeStatus: silent,
    capability: () => undefined,
    client: { watchRows, raw: () => Promise.resolve({ body: '{}' }) },
  } as unknown as Cluster;
  const clock = new VirtualClock({ start: 0, paused: true });
  const map = new ClusterMap(cluster, clock);
  const onStarted = vi.fn();
  void map.start().then(onStarted);
  return { map, clock, watches, onStarted };
}

test('has started once every collection is listed or has failed', async () => {
  const { map, clock, watches, onStarted } = startMap();
  for (const { onChange } of watches.slice(1)) onChange(new Map());
  await clock.advance(20);
  expect(onStarted).not.toHaveBeenCalled();
  watches[0]!.onError();
  await clock.advance(20);
  expect(onStarted).toHaveBeenCalled();
  map.dispose();
});

test('does not wait long for an API server that does not answer', async () => {
  const { map, clock, onStarted } = startMap();
  await clock.advance(500);
  expect(onStarted).toHaveBeenCalled();
  map.dispose();
});

test.each([
  { costMs: 0, pushes: 20 },
  { costMs: 100, pushes: 5 },
])('sends $pushes snapshots in four busy seconds when one takes $costMs ms', async ({ costMs, pushes }) => {
  const { map, clock, watches } = startMap();
  const now = vi.spyOn(clock, 'now');
  const onPush = vi.fn(() => void now.mockReturnValueOnce(clock.now() + costMs));
  const listener = map.onDidChange(onPush);
  for (let elapsed = 0; elapsed < 4_000; elapsed += 100) {
    watches[0]!.onChange(new Map());
    await clock.advance(100);
  }
  listener.dispose();
  map.dispose();
  expect(onPush).toHaveBeenCalledTimes(pushes);
});

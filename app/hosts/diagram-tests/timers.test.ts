import { afterEach, beforeEach, expect, test } from 'vitest';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Countdown } from '../../contracts/explain/timers.ts';
import type { Deployment, Node, Pod } from '../../contracts/k8s/index.ts';
import { inferCountdowns } from '../../explain/timers/inferred.ts';
import { simTimers } from '../../sim/provider/sim-timers.ts';
import { diagramBench, podWith, type DiagramBench } from './testing.ts';

let bench: DiagramBench;
beforeEach(async () => void (bench = await diagramBench()));
afterEach(() => bench.sim.close());

const timers = () => simTimers(() => bench.sim).read();
const get = <T = Pod>(kind: string, name: string) => bench.objects().get<T>({ kind, namespace: 'default', name })!;
const find = (countdowns: readonly Countdown[], end: string, name: string) =>
  countdowns.find((one) => one.end === end && one.object.name.startsWith(name))!;

/** The event has not happened just before the countdown ends, and has just after. Inference comes within `slackMs`. */
async function expectAtEnd(end: string, name: string, hasHappened: (object: ObjectRef) => boolean, slackMs?: number) {
  const { countdowns, heartbeats, now } = timers();
  const { dueAt, since, object } = find(countdowns, end, name);
  expect(since).toBeLessThanOrEqual(now);
  if (slackMs !== undefined) {
    const inferred = find(inferCountdowns(bench.objects(), heartbeats, now), end, object.name);
    expect(Math.abs(inferred.dueAt - dueAt)).toBeLessThanOrEqual(slackMs);
  }
  await bench.sim.clock.advance(dueAt - now - 200);
  expect(hasHappened(object)).toBe(false);
  await bench.sim.clock.advance(1_500);
  expect(hasHappened(object)).toBe(true);
}

test('a silent node becomes NotReady, and its Pod is evicted, when their countdowns end', async () => {
  await bench.run('create deployment web nginx:1.27 2', 'advance 10s', 'stop kubelet/worker-1', 'advance 20s');
  const { heartbeats, now } = timers();
  const late = heartbeats.filter(({ lastAt, periodMs }) => now - lastAt > 1.5 * periodMs);
  expect(late.map(({ node }) => node)).toEqual(['worker-1']);

  const ready = () => get<Node>('Node', 'worker-1').status!.conditions!.find(({ type }) => type === 'Ready')!.status;
  await expectAtEnd('not-ready', 'worker-1', () => ready() !== 'True', 10_000);
  await bench.run('advance 10s');
  expect(find(timers().countdowns, 'not-ready', 'worker-1')).toBeUndefined();
  await expectAtEnd('eviction', 'web', ({ name }) => 'deletionTimestamp' in get('Pod', name).metadata, 1_000);
});

test('a stopped controller manager counts nothing', async () => {
  await bench.run('stop kubelet/worker-1', 'advance 20s', 'stop kube-controller-manager');
  expect(timers().countdowns).toEqual([]);
});

test.each(['kube-apiserver', 'etcd'])('without %s, only the kubelets count down', async (component) => {
  await bench.run(podWith('crash', { image: 'busybox:1.36', command: ['sh', '-c', 'sleep 3; exit 3'] }), 'advance 35s');
  await bench.run('stop kubelet/control-plane', 'advance 20s');
  const ends = () => new Set(timers().countdowns.map(({ end }) => end));
  expect(ends()).toEqual(new Set(['not-ready', 'restart']));
  await bench.run(`stop ${component}`);
  expect(ends()).toEqual(new Set(['restart']));
});

test('a controller manager that has just got the Lease gives each node its whole grace period', () => {
  const { heartbeats, now } = timers();
  const countdowns = inferCountdowns(bench.objects(), heartbeats, now + 30_000, new Set(), now + 20_000);
  expect(find(countdowns, 'not-ready', 'worker').dueAt).toBe(now + 70_000);
});

test('no countdown is inferred for a component that is stopped', async () => {
  await bench.run(podWith('crash', { image: 'busybox:1.36', command: ['sh', '-c', 'sleep 3; exit 3'] }), 'advance 55s');
  const { heartbeats, now } = timers();
  const endsWithout = (...stopped: string[]) => [
    ...new Set(inferCountdowns(bench.objects(), heartbeats, now, new Set(stopped)).map(({ end }) => end)),
  ];
  expect(endsWithout()).toEqual(['not-ready', 'restart']);
  expect(endsWithout('kube-controller-manager')).toEqual(['restart']);
  expect(endsWithout(`kubelet/${get('Pod', 'crash').spec!.nodeName}`)).toEqual(['not-ready']);
  expect(endsWithout('kube-apiserver')).toEqual([]);
});

test('a crashed container starts again when its back-off ends', async () => {
  await bench.run(podWith('crash', { image: 'busybox:1.36', command: ['sh', '-c', 'sleep 3; exit 3'] }));
  const status = () => get('Pod', 'crash').status!.containerStatuses![0]!;
  await bench.run('advance 55s');
  expect(status().restartCount).toBe(3);
  await expectAtEnd('restart', 'crash', () => status().restartCount === 4, 1_000);
});

test('a container that ignores SIGTERM is killed when its grace period ends', async () => {
  await bench.run(podWith('stubborn', { image: 'busybox:1.36', command: ['sleep', '3600'] }), 'advance 10s');
  await bench.run('delete pod stubborn', 'advance 2s');
  const isRunning = () => get('Pod', 'stubborn')?.status!.containerStatuses![0]!.state!.running !== undefined;
  await expectAtEnd('kill', 'stubborn', () => !isRunning(), 1_000);
});

test('a CronJob creates its Job, and the Job retries, when their countdowns end', async () => {
  const containers = [{ name: 'main', image: 'busybox:1.36', command: ['false'] }];
  const jobTemplate = { spec: { template: { spec: { restartPolicy: 'Never', containers } } } };
  await bench.run(`create cronjob tick ${JSON.stringify({ schedule: '*/2 * * * *', jobTemplate })}`, 'advance 1s');
  await expectAtEnd('next-job', 'tick', () => bench.objects().list('Job').length === 1, 1_000);
  await bench.run('advance 7s');
  await expectAtEnd('retry', 'tick', () => bench.objects().list('Pod', 'default').length === 2);
});

test('an autoscaler scales down when its window ends', async () => {
  await bench.sim.close();
  bench = await diagramBench(['metrics']);
  const resources =
    '{"spec":{"template":{"spec":{"containers":[{"name":"main","resources":{"requests":{"cpu":"500m"}}}]}}}}';
  const metrics = [
    { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } },
  ];
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  await bench.run('create deployment web nginx:1.27 3', `patch deployment web ${resources}`, 'advance 60s');
  await bench.run(
    `create autoscaler web ${JSON.stringify({ scaleTargetRef, maxReplicas: 5, metrics })}`,
    'advance 70s',
  );
  await expectAtEnd('scale-down', 'web', () => get<Deployment>('Deployment', 'web').spec!.replicas === 1);
});

test('a probe counts its failures up to the restart, and says why it fails', async () => {
  const livenessProbe = { tcpSocket: { port: 81 }, periodSeconds: 10, failureThreshold: 3 };
  await bench.run(podWith('probed', { image: 'nginx:1.27', livenessProbe }), 'advance 5s');
  const probe = () => timers().probes.find(({ podUid }) => podUid === get('Pod', 'probed').metadata.uid)!;
  for (const inARow of [1, 2]) {
    await bench.sim.clock.advance(probe().nextAt! - timers().now + 100);
    expect(probe()).toMatchObject({ kind: 'liveness', last: false, inARow, failureThreshold: 3 });
    expect(probe().failure).toContain('connection refused');
    expect(get('Pod', 'probed').status!.containerStatuses![0]!.restartCount).toBe(0);
  }
  await bench.sim.clock.advance(probe().nextAt! - timers().now + 3_000);
  expect(get('Pod', 'probed').status!.containerStatuses![0]!.restartCount).toBe(1);
});

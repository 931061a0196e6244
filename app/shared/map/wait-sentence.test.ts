import { expect, test } from 'vitest';
import type { Countdown } from '../../contracts/explain/timers.ts';
import type { ClusterSnapshot } from '../../contracts/ipc/index.ts';
import { podView } from '../diagram/testing.ts';
import { mainWait, stepWait } from './wait-sentence.ts';

const cluster = {
  pods: [podView('web'), podView('db'), podView('ended', { phase: 'Succeeded' })],
  services: [],
  parts: [],
} as unknown as ClusterSnapshot;
const ofPod = (end: Countdown['end'], name: string, namespace = 'default'): Countdown => ({
  end,
  object: { kind: 'Pod', namespace, name },
  since: 0,
  dueAt: 100_000,
});
const notReady: Countdown = { end: 'not-ready', object: { kind: 'Node', name: 'w' }, since: 0, dueAt: 50_000 };

function told(now: number, countdowns: Countdown[], subject: string[] = []) {
  const timers = { now, countdowns, heartbeats: [{ node: 'w', lastAt: 0, periodMs: 10_000 }], probes: [] };
  return mainWait({ ...timers, isInferred: false }, cluster, subject, { showSystem: false })?.sentence;
}

test('a node is counted down only once its heartbeat is late', () => {
  expect(told(9_000, [notReady])).toBeUndefined();
  expect(told(32_400, [notReady])).toBe('No heartbeat from w for 32 s. If none comes in 18 s, it is marked NotReady.');
});

test('the subject of the step comes first, and hidden namespaces are left out', () => {
  const countdowns = [ofPod('restart', 'db'), ofPod('pull', 'web')];
  expect(told(5_000, countdowns)).toContain('A container of db');
  expect(told(5_000, countdowns, ['Pod/web'])).toContain('may try again in 1 min 35 s');
  expect(told(5_000, [ofPod('restart', 'coredns', 'kube-system')])).toBeUndefined();
});

test('on a real cluster, only a CronJob that the step is about is counted down', () => {
  const object = { kind: 'CronJob', namespace: 'default', name: 'nightly' };
  const countdowns: Countdown[] = [{ end: 'next-job', object, since: 0, dueAt: 100_000 }];
  const timers = { now: 0, countdowns, heartbeats: [], probes: [], isInferred: true };
  const about = (...subject: string[]) => mainWait(timers, cluster, subject, { showSystem: false })?.sentence;
  expect([about(), about('Pod/web')]).toEqual([undefined, undefined]);
  expect(about('CronJob/nightly')).toContain('creates its next Job');
});

test('a Pod whose containers have ended is not said to run', () => {
  expect(told(5_000, [ofPod('kill', 'web')])).toContain('still runs');
  expect(told(5_000, [ofPod('kill', 'ended')])).toBeUndefined();
});

test('a wait that has begun again says why', () => {
  expect(told(5_000, [{ ...ofPod('eviction', 'web'), isSinceRestart: true }])).toMatch(
    /evicted. The wait began again when the controller manager last started.$/,
  );
});

test('a check that must last is counted down once nothing else is missing', () => {
  const steady = { state: 'failing', lasting: { since: 0, dueAt: 20_000 } } as const;
  const beside = (state: 'passing' | 'failing') => stepWait([{ isActive: true, checks: [steady, { state }] }], 5_000);
  expect(beside('passing')).toMatchObject({ dueAt: 20_000, progress: 0.25 });
  expect(beside('failing')).toBeUndefined();
});

// Words for what the cluster waits for.
import type { Countdown, CountdownEnd, Heartbeat, ProbeState, Timers } from '../../contracts/explain/timers.ts';
import { objectKey } from './object-key.ts';
import { podRef } from './subject.ts';
import type { DrawnPod } from './workloads.ts';

/** A kubelet renews its Lease with some jitter. */
const LATE_AFTER_PERIODS = 1.5;

/** Whole seconds, as a clock shows them: `18 s`, `4 min 32 s`, `2 h 5 min`. */
export function duration(milliseconds: number): string {
  const seconds = Math.max(0, Math.ceil(milliseconds / 1_000));
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (minutes === 0) return `${seconds} s`;
  if (hours === 0) return seconds % 60 === 0 ? `${minutes} min` : `${minutes} min ${seconds % 60} s`;
  return hours < 48 ? `${hours} h ${minutes % 60} min` : `${Math.floor(hours / 24)} days`;
}

/** `4:32` for minutes and seconds. */
function briefDuration(milliseconds: number): string {
  const seconds = Math.ceil(milliseconds / 1_000);
  if (seconds < 60 || seconds >= 3_600) return duration(milliseconds);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

export const isLate = ({ lastAt, periodMs }: Heartbeat, now: number): boolean =>
  now - lastAt > LATE_AFTER_PERIODS * periodMs;

export const heartbeatAge = ({ lastAt }: Heartbeat, now: number): string =>
  duration(Math.floor((now - lastAt) / 1_000) * 1_000);

/** The nodes whose heartbeats have stopped. */
export function silentNodes(timers: Timers | undefined): string[] {
  return timers?.heartbeats.filter((beat) => isLate(beat, timers.now)).map(({ node }) => node) ?? [];
}

/** The countdowns that will reach their end. That of a healthy node starts again with each heartbeat. */
export function runningCountdowns(timers: Timers): Countdown[] {
  const silent = new Set(silentNodes(timers));
  return timers.countdowns.filter(({ end, object }) => end !== 'not-ready' || silent.has(object.name));
}

/** A probe whose next failures will make the kubelet act. */
export const isCounting = ({ last, inARow, failureThreshold }: ProbeState): boolean =>
  last === false && inARow < failureThreshold;

/** Probes that pass are not drawn, and the system Pods always have some. */
export const isWaiting = (timers: Timers): boolean =>
  timers.probes.some(({ last }) => last === false) || runningCountdowns(timers).length > 0;

const failureCount = ({ inARow, failureThreshold }: ProbeState): string =>
  `${Math.min(inARow, failureThreshold)} of ${failureThreshold}`;

const CAPTIONS: Readonly<Record<CountdownEnd, string>> = {
  'not-ready': 'NotReady in',
  eviction: 'evicted in',
  restart: 'restarts in',
  pull: 'next pull in',
  kill: 'killed in',
  'next-job': 'next Job in',
  retry: 'next Pod in',
  'scale-down': 'scales down in',
};

/** By object key, a few words for the object's own box, the longest wording first. A countdown comes before a probe, and that before silence. */
export function waitCaptions(timers: Timers | undefined, pods: readonly DrawnPod[]): Map<string, readonly string[]> {
  if (!timers) return new Map();
  const silent = new Set<string | undefined>(silentNodes(timers));
  const failing = timers.probes.filter(({ kind, last }) => last === false && kind !== 'readiness');
  const losingReadiness = timers.probes.filter((probe) => probe.kind === 'readiness' && isCounting(probe));
  const probes = new Map([...losingReadiness, ...failing].map((probe) => [probe.podUid, probe]));
  const captions = new Map<string, readonly string[]>();
  for (const pod of probes.size + silent.size > 0 ? pods : []) {
    const probe = probes.get(pod.uid);
    if (probe && (probe.kind !== 'readiness' || pod.ready))
      captions.set(objectKey(podRef(pod)), [
        `${probe.kind} failed ${failureCount(probe)}`,
        `failed ${failureCount(probe)}`,
        'probe fails',
      ]);
    else if (silent.has(pod.node) && pod.health === 'ready') captions.set(objectKey(podRef(pod)), ['as last reported']);
  }
  for (const { end, object, dueAt } of runningCountdowns(timers))
    captions.set(
      objectKey(object),
      [duration, briefDuration].map((written) => `${CAPTIONS[end]} ${written(dueAt - timers.now)}`),
    );
  return captions;
}

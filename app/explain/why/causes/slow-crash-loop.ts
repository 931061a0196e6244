// A container that fails every quarter of an hour is ready, and counts as recovered, for most of the time.
import { humanDuration } from '../../../base/k8s/age.ts';
import type { ContainerStatus, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { eventTime } from '../../objects/object-index.ts';
import { containersOf, containerStatusesOf } from '../../objects/pods.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import { failingProbe, killedBy } from './probes.ts';

const HOUR_MS = 3_600_000;
const MIN_RESTARTS = 3;
/** Longer runs end with a node's maintenance, or a laptop's working day. */
const LONGEST_RUN_MS = 6 * HOUR_MS;
/** The runs of one loop differ in length. One that lasts this many times as long as the last has left the loop. */
const RUN_SPREAD = 3;

/** Tells the count and the last reason of the first container that keeps being restarted. */
export function slowCrashLoopNote(pod: Stored<Pod>, context: Investigation): string | undefined {
  if (context.ageMs(pod.metadata.creationTimestamp) < HOUR_MS) return undefined;
  return containerStatusesOf(pod)
    .map((status) => restartsOf(pod, status, context))
    .find(Boolean);
}

function restartsOf(pod: Stored<Pod>, status: ContainerStatus, context: Investigation): string | undefined {
  const { name, restartCount, state, lastState } = status;
  const end = lastState?.terminated;
  // containerd gives the reason Unknown to the containers that it finds dead when their node has booted.
  if (!end || !state?.running || end.reason === 'Unknown' || restartCount < MIN_RESTARTS) return undefined;
  const endedMs = context.ageMs(end.finishedAt);
  const lastRunMs = context.ageMs(end.startedAt) - endedMs;
  if (lastRunMs > LONGEST_RUN_MS || context.ageMs(state.running.startedAt) >= RUN_SPREAD * lastRunMs) return undefined;
  const kill = killedBy('liveness', pod, { name }, context);
  const container = containersOf(pod.spec).find((one) => one.name === name);
  // In a long loop, the rate limit drops the events of the kills before those of the failed probes.
  const hasFailedProbe =
    (kill && eventTime(kill) > Date.parse(end.startedAt ?? '')) ||
    (container && failingProbe(pod, container, 'liveness', context, end.startedAt));
  const probe = hasFailedProbe ? ' The kubelet reports that it failed its liveness probe.' : '';
  return `Container ${name} of ${named(pod)} has been restarted ${restartCount} times. Its last run ended ${humanDuration(endedMs)} ago, after ${humanDuration(lastRunMs)} (${end.reason}, exit code ${end.exitCode}).${probe}`;
}

// Tells a Pod that is still on its way from one that is set up wrongly. Until it has started, no port is to blame.
import type { Pod } from '../../contracts/k8s/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { isReady, STARTING } from './pod-state.ts';

/** A Pod that does not serve after this long is no longer said to be starting. */
const START_MS = 60_000;

function isRecent(time: string | undefined, { cluster, now }: CheckContext): boolean {
  const clusterNow = cluster.capability('time')?.state.now ?? now;
  return time !== undefined && clusterNow - Date.parse(time) < START_MS;
}

function hasTrouble({ status }: Pod): boolean {
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const hasFailed = containers.some(
    ({ restartCount, state }) =>
      restartCount > 0 || state?.terminated?.exitCode || !STARTING.includes(state?.waiting?.reason ?? STARTING[0]!),
  );
  const isUnschedulable = status?.conditions?.some(({ type, status: is }) => type === 'PodScheduled' && is === 'False');
  return hasFailed || isUnschedulable === true;
}

/** It was created, or a container of it started, a moment ago, and nothing has gone wrong with it. */
export function isYoung(pod: Pod, context: CheckContext): boolean {
  const starts = (pod.status?.containerStatuses ?? []).map(({ state }) => state?.running?.startedAt);
  return !hasTrouble(pod) && [pod.metadata?.creationTimestamp, ...starts].some((time) => isRecent(time, context));
}

/** Undefined where its sockets cannot be seen, as on a real cluster. */
export function isListening({ status }: Pod, { cluster }: CheckContext): boolean | undefined {
  const sockets = cluster.capability('diagnostics')?.listeners(status?.podIP ?? '');
  return sockets && sockets.length > 0;
}

/** What a young Pod has not done yet. Undefined if it serves, or should by now. */
function stageOfStart(pod: Pod, context: CheckContext): 'run' | 'listen' | 'become ready' | undefined {
  if (!isYoung(pod, context)) return undefined;
  if (pod.status?.phase === 'Pending') return 'run';
  if (isListening(pod, context) === false) return 'listen';
  return isReady(pod) ? undefined : 'become ready';
}

/** Only a Pod whose containers do not run is known to be starting. A running program may never listen. */
export function startingPods(subject: string, pods: readonly Pod[], context: CheckContext): string | undefined {
  const stages = pods.map((pod) => stageOfStart(pod, context));
  if (stages.length === 0 || stages.includes(undefined)) return undefined;
  const isOne = pods.length === 1;
  if (stages.includes('run')) return `${subject} ${isOne ? 'is' : 'are'} still starting.`;
  const lack = stages.includes('become ready')
    ? `${isOne ? 'is' : 'are'} not ready`
    : `${isOne ? 'listens' : 'listen'} on no port`;
  return `${subject} may still be starting. ${isOne ? 'It' : 'They'} began less than a minute ago, and ${lack}.`;
}

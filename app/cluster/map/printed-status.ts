// The STATUS columns of kubectl get, for the simulator's tables and for objects that no server prints any more.
import { parseTime } from '../../base/clock/index.ts';
import type { ContainerStatus, KubeObject, Node, Pod } from '../../contracts/k8s/index.ts';

export interface Tally {
  reason: string;
  ready: number;
  total: number;
  restarts: number;
  sidecarRestarts: number;
  lastRestart: number;
  lastSidecarRestart: number;
  initializing: boolean;
}

/** Only the columns that the views draw. */
export function drawnCells(object: KubeObject): Readonly<Record<string, string>> {
  if (object.kind === 'Pod') return { Status: tallyPod(object as Pod).reason };
  return object.kind === 'Node' ? { Status: nodeStatusText(object as Node) } : {};
}

/** `Ready`, `NotReady`, `Ready,SchedulingDisabled`, `Unknown`: models printers: printNode */
export function nodeStatusText(node: Readonly<Node>): string {
  const ready = node.status?.conditions?.find((condition) => condition.type === 'Ready');
  const words = [ready ? (ready.status === 'True' ? 'Ready' : 'NotReady') : 'Unknown'];
  if (node.spec?.unschedulable) words.push('SchedulingDisabled');
  return words.join(',');
}

/** Its `reason` is the STATUS column: models pkg/printers/internalversion: printPod */
export function tallyPod(pod: Readonly<Pod>): Tally {
  const spec = pod.spec;
  const status = pod.status ?? {};
  const sidecars = new Set(
    (spec?.initContainers ?? [])
      .filter((container) => container.restartPolicy === 'Always')
      .map((container) => container.name),
  );
  const gated = status.conditions?.some(
    (condition) => condition.type === 'PodScheduled' && condition.reason === 'SchedulingGated',
  );
  const tally: Tally = {
    reason: gated ? 'SchedulingGated' : status.reason || status.phase || '',
    ready: 0,
    total: (spec?.containers?.length ?? 0) + sidecars.size,
    restarts: 0,
    sidecarRestarts: 0,
    lastRestart: 0,
    lastSidecarRestart: 0,
    initializing: false,
  };
  tallyInitContainers(pod, sidecars, tally);
  const initialized = status.conditions?.some(
    (condition) => condition.type === 'Initialized' && condition.status === 'True',
  );
  if (!tally.initializing || initialized) tallyContainers(pod, tally);
  if (pod.metadata?.deletionTimestamp) {
    if (status.reason === 'NodeLost') tally.reason = 'Unknown';
    else if (status.phase !== 'Succeeded' && status.phase !== 'Failed') tally.reason = 'Terminating';
  }
  return tally;
}

function lastTermination(status: ContainerStatus): number {
  const finished = status.lastState?.terminated?.finishedAt;
  return finished ? parseTime(finished) : 0;
}

function tallyInitContainers(pod: Readonly<Pod>, sidecars: ReadonlySet<string>, tally: Tally): void {
  for (const [index, status] of (pod.status?.initContainerStatuses ?? []).entries()) {
    const isSidecar = sidecars.has(status.name);
    tally.restarts += status.restartCount;
    tally.lastRestart = Math.max(tally.lastRestart, lastTermination(status));
    if (isSidecar) {
      tally.sidecarRestarts += status.restartCount;
      tally.lastSidecarRestart = Math.max(tally.lastSidecarRestart, lastTermination(status));
    }
    const { terminated, waiting } = status.state ?? {};
    if (terminated?.exitCode === 0 && terminated) continue;
    if (isSidecar && status.started) {
      if (status.ready) tally.ready++;
      continue;
    }
    if (terminated) {
      if (terminated.reason) tally.reason = `Init:${terminated.reason}`;
      else
        tally.reason = terminated.signal ? `Init:Signal:${terminated.signal}` : `Init:ExitCode:${terminated.exitCode}`;
    } else if (waiting?.reason && waiting.reason !== 'PodInitializing') {
      tally.reason = `Init:${waiting.reason}`;
    } else {
      tally.reason = `Init:${index}/${pod.spec?.initContainers?.length ?? 0}`;
    }
    tally.initializing = true;
    return;
  }
}

function tallyContainers(pod: Readonly<Pod>, tally: Tally): void {
  tally.restarts = tally.sidecarRestarts;
  tally.lastRestart = tally.lastSidecarRestart;
  let hasRunning = false;
  let errorReason = '';
  for (const status of [...(pod.status?.containerStatuses ?? [])].reverse()) {
    tally.restarts += status.restartCount;
    tally.lastRestart = Math.max(tally.lastRestart, lastTermination(status));
    const { waiting, terminated, running } = status.state ?? {};
    if (waiting?.reason) tally.reason = waiting.reason;
    else if (terminated?.reason) tally.reason = terminated.reason;
    else if (terminated)
      tally.reason = terminated.signal ? `Signal:${terminated.signal}` : `ExitCode:${terminated.exitCode}`;
    else if (status.ready && running) {
      hasRunning = true;
      tally.ready++;
    }
    if (!waiting?.reason && terminated && terminated.exitCode !== 0) errorReason = tally.reason;
  }
  if (tally.reason !== 'Completed') return;
  const isReady = pod.status?.conditions?.some(
    (condition) => condition.type === 'Ready' && condition.status === 'True',
  );
  if (hasRunning && isReady) tally.reason = 'Running';
  // One that failed says more than another that is done.
  else if (errorReason) tally.reason = errorReason;
  else if (hasRunning) tally.reason = 'NotReady';
}

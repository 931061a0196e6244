// What the kubelet's log says about a Pod that it cannot run.
import type { Container, Pod, Stored } from '../../../contracts/k8s/index.ts';
import type { Log } from '../../machinery/logging/log.ts';
import { keyOf } from '../../machinery/objects.ts';
import type { ProbeFailure } from '../probes/prober.ts';

interface Problem {
  readonly reason: string;
  readonly message?: string;
}

const namesOf = (pod: Stored<Pod>): { pod: string; podUID: string } => ({ pod: keyOf(pod), podUID: pod.metadata.uid });

/** models pkg/kubelet/container: PodSyncResult.Error */
function logSyncError(log: Log, pod: Stored<Pod>, action: string, target: string, { reason, message }: Problem): void {
  const err = `failed to "${action}" for "${target}" with ${reason}: ${JSON.stringify(message ?? '')}`;
  log.error('pod_workers.go:1324', 'Error syncing pod, skipping', { err, ...namesOf(pod) });
}

export function logStartFailure(log: Log, pod: Stored<Pod>, { name }: Container, problem: Problem): void {
  const { reason } = problem;
  // A hook's error holds what it printed, which may be a Secret.
  const message = reason === 'PostStartHookError' ? 'PostStartHook failed' : problem.message;
  logSyncError(log, pod, 'StartContainer', name, { reason, message });
}

export function logSandboxFailure(log: Log, pod: Stored<Pod>, error: string): void {
  const { name, namespace, uid } = pod.metadata;
  const target = `${name}_${namespace}(${uid})`;
  const message = `Failed to create sandbox for pod "${target}": ${error}`;
  logSyncError(log, pod, 'CreatePodSandbox', target, { reason: 'CreatePodSandboxError', message });
}

export function logMountFailure(log: Log, pod: Stored<Pod>, error: string): void {
  const operation = `{podName:${pod.metadata.uid}}`;
  log.plain('error', 'nestedpendingoperations.go:348', `Operation for "${operation}" failed. Error: ${error}`);
}

export function logRefusal(log: Log, pod: Stored<Pod>, { reason, message }: Problem): void {
  log.info('kubelet.go:2420', 'Pod admission denied', { ...namesOf(pod), reason, message });
}

export function logProbeFailure(log: Log, pod: Stored<Pod>, { name }: Container, { type, output }: ProbeFailure): void {
  log.v(1)?.write(
    {
      level: 'info',
      place: 'prober.go:120',
      message: 'Probe failed',
      fields: { probeType: type, ...namesOf(pod), containerName: name, probeResult: 'failure', output },
    },
    `${type} ${pod.metadata.uid} ${name}`,
  );
}

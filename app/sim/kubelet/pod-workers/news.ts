import { deepEqual } from '../../machinery/objects.ts';
import type { Pod, Stored } from '../../../contracts/k8s/index.ts';

/**
 * Nothing that the worker acts on differs: only what the kubelet itself says in the status. What others say there counts if
 * the Pod waits for it. models pkg/kubelet: HandlePodReconcile, NeedToReconcilePodReadiness
 */
export function isEcho(before: Stored<Pod>, now: Stored<Pod>): boolean {
  return before.metadata.resourceVersion !== '' && deepEqual(newsOf(before), newsOf(now));
}

/** The node controller does this to the Pods of a silent node. Their kubelet corrects it. models status manager: needsReconcile */
export function isMarkedNotReady(before: Stored<Pod>, now: Stored<Pod>): boolean {
  return holds(before, 'Ready') && !holds(now, 'Ready') && holds(now, 'ContainersReady') && !now.spec?.readinessGates;
}

function holds({ status }: Stored<Pod>, condition: string): boolean {
  return status?.conditions?.some(({ type, status: value }) => type === condition && value === 'True') ?? false;
}

function newsOf({ metadata, spec, status }: Stored<Pod>): unknown {
  const gates = (spec?.readinessGates ?? []).map(
    ({ conditionType }) => status?.conditions?.find(({ type }) => type === conditionType)?.status,
  );
  return [
    metadata.uid,
    metadata.generation,
    metadata.deletionTimestamp,
    metadata.deletionGracePeriodSeconds,
    metadata.labels,
    metadata.annotations,
    spec,
    gates,
  ];
}

import { contains } from './contains.ts';

interface Deployment {
  readonly metadata?: { generation?: bigint | number };
  readonly spec?: { replicas?: bigint | number };
  readonly status?: Partial<
    Record<'observedGeneration' | 'replicas' | 'updatedReplicas' | 'availableReplicas', bigint | number>
  >;
}

interface Pod {
  readonly metadata?: { deletionTimestamp?: string; labels?: Record<string, string> };
}

/** As `kubectl rollout status` decides, except that scaling to zero does not count. */
export function isRolledOut({ metadata, spec, status = {} }: Deployment): boolean {
  if (!spec?.replicas || status.observedGeneration !== metadata?.generation) return false;
  return [status.replicas, status.updatedReplicas, status.availableReplicas].every((count) => count === spec.replicas);
}

/** By owner, so that a Pod with a similar name or the same labels does not count. Nor does a terminating one. */
export function isPodOf(pod: Pod, namespace: string, deployment: string): boolean {
  const owner = { kind: 'ReplicaSet', name: `${deployment}-${pod.metadata?.labels?.['pod-template-hash'] ?? ''}` };
  return !pod.metadata?.deletionTimestamp && contains(pod, { metadata: { namespace, ownerReferences: [owner] } });
}

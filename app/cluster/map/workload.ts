import type { ObjectMeta } from '../../contracts/k8s/index.ts';

/** `KIND/NAME` of the workload that a Pod or ReplicaSet belongs to. Any other object is its own workload. */
export function workloadKeyOf(kind: string, metadata: ObjectMeta = {}): string {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  const isMember = kind === 'Pod' || kind === 'ReplicaSet';
  if (!isMember || !owner || owner.kind === 'Node') return `${kind}/${metadata.name}`;
  const workload = workloadAbove(owner, metadata);
  return `${workload.kind}/${workload.name}`;
}

interface Owner {
  readonly kind: string;
  readonly name: string;
}

/** The owner or, for a Deployment's ReplicaSet, that Deployment. It names its ReplicaSets NAME-HASH and labels their Pods with the hash. */
export function workloadAbove({ kind, name }: Owner, { labels }: Pick<ObjectMeta, 'labels'>): Owner {
  const suffix = `-${labels?.['pod-template-hash']}`;
  const isOfDeployment = kind === 'ReplicaSet' && name.endsWith(suffix);
  return isOfDeployment ? { kind: 'Deployment', name: name.slice(0, -suffix.length) } : { kind, name };
}

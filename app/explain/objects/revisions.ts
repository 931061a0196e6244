import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { ObjectSource } from './object-source.ts';

const REVISION = 'deployment.kubernetes.io/revision';

/** The Deployment revision that a Pod belongs to. */
export function revisionOf(pod: KubeObject, objects: ObjectSource): string | undefined {
  return ownerOf(pod, 'ReplicaSet', objects)?.metadata.annotations?.[REVISION];
}

function ownerOf({ metadata }: KubeObject, kind: string, objects: ObjectSource): KubeObject | undefined {
  const owner = metadata.ownerReferences?.find((reference) => reference.kind === kind);
  return owner && objects.get({ ...owner, namespace: metadata.namespace });
}

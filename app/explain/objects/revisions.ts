import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { ObjectSource } from './object-source.ts';

const REVISION = 'deployment.kubernetes.io/revision';

/** The Deployment revision that a Pod belongs to. */
export function revisionOf({ metadata }: KubeObject, objects: ObjectSource): string | undefined {
  const owner = metadata.ownerReferences?.find(({ kind }) => kind === 'ReplicaSet');
  return owner && objects.get({ ...owner, namespace: metadata.namespace })?.metadata.annotations?.[REVISION];
}

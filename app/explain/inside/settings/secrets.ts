// Where a Secret's value may be. This goes by the spec, because the Secret may have changed or gone since it was read.
import path from 'node:path';
import type { Container, PodSpec, Volume } from '../../../contracts/k8s/index.ts';
import type { Reference } from './references.ts';

const holdsSecret = ({ secret, projected }: Volume): boolean =>
  Boolean(secret ?? projected?.sources?.some((source) => source.secret));

/** Containers pass values to each other in files, so one Secret counts for the whole Pod. */
export function usesSecrets({
  containers,
  initContainers = [],
  ephemeralContainers = [],
  volumes = [],
}: PodSpec): boolean {
  const readsSecret = ({ env = [], envFrom = [] }: Container): boolean =>
    env.some(({ valueFrom }) => valueFrom?.secretKeyRef) || envFrom.some(({ secretRef }) => secretRef);
  return volumes.some(holdsSecret) || [...containers, ...initContainers, ...ephemeralContainers].some(readsSecret);
}

/** Whether something else than its ConfigMap may have filled this variable or file. */
export function mayHoldSecret({ type, name }: Reference, container: Container, spec: PodSpec): boolean {
  if (!usesSecrets(spec)) return false;
  const { env = [], envFrom = [], volumeMounts = [] } = container;
  if (type === 'variable') {
    const isImported = envFrom.some(({ secretRef, prefix = '' }) => secretRef && name.startsWith(prefix));
    return isImported || env.some((one) => one.name === name && !one.valueFrom?.configMapKeyRef);
  }
  const mounts = volumeMounts.filter(({ mountPath }) => !path.posix.relative(mountPath, name).startsWith('..'));
  return mounts.length > 1 || (spec.volumes ?? []).some((one) => one.name === mounts[0]?.name && holdsSecret(one));
}

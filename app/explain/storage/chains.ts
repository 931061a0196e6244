import type { Scope } from '../../contracts/explain/scope.ts';
import { isInScope } from '../../shared/namespaces.ts';
import type { ClaimView, StorageChain, VolumeView } from '../../contracts/explain/storage.ts';
import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass, Stored } from '../../contracts/k8s/index.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import { claimsOf } from '../objects/pods.ts';

/** Each claim with its Pods, volume and class; then claims that do not exist; then volumes and classes that none uses. */
export function storageChains(objects: ObjectSource, scope: Scope): StorageChain[] {
  const isShown = ({ metadata }: Stored<Pod | PersistentVolumeClaim>): boolean =>
    isInScope(metadata.namespace ?? '', scope);
  const users = new Map<string, string[]>();
  for (const pod of objects.list<Pod>('Pod').filter(isShown)) {
    for (const claim of claimsOf(pod)) {
      const key = `${pod.metadata.namespace}/${claim.name}`;
      users.set(key, [...(users.get(key) ?? []), pod.metadata.name]);
    }
  }
  const classOf = (name: string | undefined): Pick<StorageChain, 'storageClass'> => {
    if (!name) return {};
    const found = objects.get<StorageClass>({ kind: 'StorageClass', name });
    const exists = found !== undefined || !objects.knows('StorageClass');
    return { storageClass: { name, exists, waitsForPod: found?.volumeBindingMode === 'WaitForFirstConsumer' } };
  };

  const claims = objects.list<PersistentVolumeClaim>('PersistentVolumeClaim').filter(isShown);
  const held = new Set(claims.map(({ spec }) => spec?.volumeName));
  const claimed = claims.map((claim): StorageChain => {
    const { metadata, spec } = claim;
    const volume =
      spec?.volumeName && objects.get<PersistentVolume>({ kind: 'PersistentVolume', name: spec.volumeName });
    const pods = users.get(`${metadata.namespace}/${metadata.name}`) ?? [];
    users.delete(`${metadata.namespace}/${metadata.name}`);
    return {
      pods,
      claim: claimView(claim),
      ...(volume && { volume: volumeView(volume) }),
      ...classOf(spec?.storageClassName),
    };
  });
  const missing = [...(objects.knows('PersistentVolumeClaim') ? users : [])].map(([key, pods]): StorageChain => {
    const [namespace = '', name = ''] = key.split('/');
    return { pods, claim: { namespace, name, status: 'Missing', size: '', accessModes: [] } };
  });
  const unclaimed = objects
    .list<PersistentVolume>('PersistentVolume')
    .filter(
      ({ metadata, spec }) =>
        !held.has(metadata.name) && (!spec?.claimRef || isInScope(spec.claimRef.namespace ?? '', scope)),
    )
    .map((volume): StorageChain => ({
      pods: [],
      volume: volumeView(volume),
      ...classOf(volume.spec?.storageClassName),
    }));
  const chains = [...claimed, ...missing, ...unclaimed];
  const unused = objects
    .list<StorageClass>('StorageClass')
    // Those that came with the cluster would be in every picture.
    .filter(({ metadata }) => metadata.managedFields?.some(({ manager }) => manager?.startsWith('kubectl-')))
    .filter(({ metadata }) => chains.every(({ storageClass }) => storageClass?.name !== metadata.name))
    .map(({ metadata }): StorageChain => ({ pods: [], ...classOf(metadata.name) }));
  return [...chains, ...unused];
}

function claimView({ metadata, spec, status }: Stored<PersistentVolumeClaim>): ClaimView {
  return {
    namespace: metadata.namespace ?? '',
    name: metadata.name,
    status: metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? 'Pending'),
    size: String(spec?.resources?.requests?.['storage'] ?? ''),
    accessModes: spec?.accessModes ?? [],
  };
}

function volumeView({ metadata, spec, status }: Stored<PersistentVolume>): VolumeView {
  const zones = requiredValues(spec, '/zone');
  return {
    name: metadata.name,
    status: metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? 'Pending'),
    size: String(spec?.capacity?.['storage'] ?? ''),
    reclaimPolicy: spec?.persistentVolumeReclaimPolicy ?? 'Retain',
    accessModes: spec?.accessModes,
    place: placeOf(spec),
    ...(zones?.length === 1 && { zone: zones[0] }),
    ...((spec?.hostPath ?? spec?.local) && {
      isOnNode: true,
      node: nodesOf(spec)?.length === 1 ? nodesOf(spec)![0] : undefined,
    }),
  };
}

function nodesOf(spec: PersistentVolume['spec']): readonly string[] | undefined {
  return requiredValues(spec, 'kubernetes.io/hostname');
}

/** @param keyEnd each CSI driver has a label of its own for the zone */
function requiredValues(spec: PersistentVolume['spec'], keyEnd: string): readonly string[] | undefined {
  return spec?.nodeAffinity?.required?.nodeSelectorTerms
    .flatMap(({ matchExpressions = [] }) => matchExpressions)
    .find(({ key, operator }) => key.endsWith(keyEnd) && operator === 'In')?.values;
}

function placeOf(spec: PersistentVolume['spec']): string {
  const node = nodesOf(spec);
  if (spec?.hostPath || spec?.local) return `Folder on ${node?.join(' or ') ?? "the Pod's node"}`;
  if (spec?.nfs) return `NFS server ${spec.nfs.server}`;
  return spec?.csi ? `Driver ${spec.csi.driver}` : '';
}

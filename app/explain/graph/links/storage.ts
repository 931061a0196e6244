import type { KubeObject, PersistentVolumeClaim, Stored } from '../../../contracts/k8s/index.ts';
import { linkTo, linkToClusterObject, withVerb, type Link } from './link.ts';

/** The class matters only until the claim has a volume. */
export function claimLinks({ spec }: Stored<PersistentVolumeClaim>): Link[] {
  if (spec?.volumeName) return withVerb('claims', linkToClusterObject('PersistentVolume', spec.volumeName));
  return linkToClusterObject('StorageClass', spec?.storageClassName);
}

interface VolumeSnapshot extends KubeObject {
  readonly spec?: { source?: { persistentVolumeClaimName?: string } };
  readonly status?: { readyToUse?: boolean };
}

/** A finished snapshot outlives its claim. */
export function snapshotLinks(snapshot: VolumeSnapshot): Link[] {
  const claim = snapshot.spec?.source?.persistentVolumeClaimName;
  return linkTo(snapshot, 'uses', 'PersistentVolumeClaim', claim, snapshot.status?.readyToUse);
}

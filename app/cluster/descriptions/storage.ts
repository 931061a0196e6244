import type { Health, ObjectDescription } from '../../contracts/explain/health.ts';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../contracts/k8s/index.ts';
import { present, stateless } from './words.ts';

const PHASES: Readonly<Record<string, Health>> = { Bound: 'ready', Pending: 'waiting', Failed: 'failed' };

export function describeVolume({ spec, status }: PersistentVolume): ObjectDescription {
  const phase = status?.phase ?? 'Pending';
  const rules = present(
    [spec?.capacity?.['storage'] ?? [], storageTerms(spec)].flat().join(', '),
    spec?.persistentVolumeReclaimPolicy && `reclaim policy ${spec.persistentVolumeReclaimPolicy}`,
  );
  return { health: PHASES[phase] ?? 'none', status: phase, rules };
}

/** What a claim and a volume must agree on, besides the size. */
export function storageTerms({
  accessModes = [],
  storageClassName,
  volumeMode,
}: PersistentVolumeClaim['spec'] = {}): string[] {
  return [
    present(
      ...accessModes,
      storageClassName ? `class ${storageClassName}` : 'no class',
      volumeMode === 'Block' && 'Block',
    ).join(', '),
  ];
}

export function describeStorageClass(storageClass: StorageClass): ObjectDescription {
  const { metadata, reclaimPolicy, provisioner, volumeBindingMode, allowVolumeExpansion } = storageClass;
  const isDefault = metadata?.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true';
  return stateless(
    `${isDefault ? 'default, ' : ''}reclaim policy ${reclaimPolicy}`,
    ...present(
      `provisioner ${provisioner}`,
      volumeBindingMode === 'WaitForFirstConsumer' && 'binds when a Pod needs it',
      allowVolumeExpansion && 'volumes can grow',
    ),
  );
}

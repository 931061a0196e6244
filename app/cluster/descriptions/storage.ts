import type { Health, ObjectDescription } from '../../contracts/explain/health.ts';
import type { PersistentVolume, StorageClass } from '../../contracts/k8s/index.ts';
import { stateless } from './words.ts';

const PHASES: Readonly<Record<string, Health>> = { Bound: 'ready', Pending: 'waiting', Failed: 'failed' };

export function describeVolume({ status }: PersistentVolume): ObjectDescription {
  const phase = status?.phase ?? 'Pending';
  return { health: PHASES[phase] ?? 'none', status: phase };
}

export function describeStorageClass({ metadata, reclaimPolicy }: StorageClass): ObjectDescription {
  const isDefault = metadata?.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true';
  return stateless(`${isDefault ? 'default, ' : ''}reclaim policy ${reclaimPolicy}`);
}

import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import type { ObjectIndex } from './object-index.ts';
import { refOf } from './object-source.ts';
import { claimsOf, isActive, isFinished, isReady } from './pods.ts';

const DATABASE_IMAGE = /(^|\/)(mysql|mariadb|postgres(ql)?|mongo(db)?|redis|valkey)([:@]|$)/;

export const nameOf = ({ kind, name }: ObjectRef): string => `${kind} ${name}`;

export const isSame = (a: ObjectRef, b: ObjectRef): boolean =>
  a.kind === b.kind && a.namespace === b.namespace && a.name === b.name;

/** A Pod without an owner is its own workload. */
export function workloadOf(pod: Stored<Pod>, index: ObjectIndex): ObjectRef {
  const owners = index.owners(pod);
  return refOf(owners.findLast(({ apiVersion }) => apiVersion === 'apps/v1') ?? owners[0] ?? pod);
}

/** Terminating Pods too. */
export function podsOf(workload: ObjectRef, index: ObjectIndex): Stored<Pod>[] {
  return index.objects
    .list<Pod>('Pod', workload.namespace)
    .filter((pod) => !isFinished(pod) && isSame(workloadOf(pod, index), workload));
}

export const isServing = (pod: Stored<Pod>): boolean => isActive(pod) && isReady(pod);

/** Another replica of such a Pod is no substitute for it. */
export const keepsData = (pod: Stored<Pod>): boolean =>
  claimsOf(pod).length > 0 || (pod.spec?.containers ?? []).some(({ image = '' }) => DATABASE_IMAGE.test(image));

import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { PodView } from '../../contracts/ipc/map.ts';
import { isSystemNamespace } from '../namespaces.ts';

/**
 * What a step's `inside` means now. `Pod/web` is the Pod of that name, or else the newest whose name begins so.
 * Of several with that name, it is the one in `default`. Undefined while there is none.
 */
export function openedBy(inside: string, pods: readonly PodView[]): ObjectRef | string | undefined {
  const [kind, start = ''] = inside.split('/');
  if (kind !== 'Pod') return inside;
  const rankOf = ({ name, deleting, namespace }: PodView): number =>
    8 * Number(isSystemNamespace(namespace)) +
    4 * Number(name !== start) +
    2 * Number(deleting) +
    Number(name === start && namespace !== 'default');
  const [pod] = pods
    .filter(({ name }) => name.startsWith(start))
    .sort((a, b) => rankOf(a) - rankOf(b) || (b.createdAt ?? '').localeCompare(a.createdAt ?? ''));
  return pod && { apiVersion: 'v1', kind, namespace: pod.namespace, name: pod.name };
}

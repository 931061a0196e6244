// How chapters, journeys and the selection find an item.
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { objectKey } from '../diagram/object-key.ts';
import { kindOf, nodeOfInstance } from '../diagram/parts.ts';
import type { Item } from './item.ts';

export const API_SERVER = 'kube-apiserver';
export const SCHEDULER = 'kube-scheduler';

/** The item that stands for an object or a component. A controller's is that of its manager. */
export function itemIdOf(target: ObjectRef | string): string {
  if (typeof target === 'string' && nodeOfInstance(target)) return target;
  if (typeof target === 'string') return /controller-manager$|^program$/.test(kindOf(target)) ? kindOf(target) : target;
  if (target.kind === 'Pod') return `pod/${target.namespace}/${target.name}`;
  return target.kind === 'Node' ? `node/${target.name}` : objectKey(target);
}

/** @param entries as a chapter writes them: `kubelet`, `kubelet/worker-1`, `Service` or `Service/web`, in any case */
export function isNamedBy(
  entries: readonly string[],
  { target, aliases = [] }: Pick<Item, 'target' | 'aliases'>,
): boolean {
  if (entries.length === 0) return false;
  const own = typeof target === 'object' ? `${target.kind}/${target.name}` : target;
  const names = [own ?? [], aliases].flat().flatMap((name) => [name.toLowerCase(), kindOf(name).toLowerCase()]);
  return entries.some((entry) => names.includes(entry.toLowerCase()));
}

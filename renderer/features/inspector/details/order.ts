import { isSystemNamespace } from '../../../../app/shared/namespaces.ts';

/**
 * Puts the learner's objects before the cluster's own, and otherwise keeps the order.
 * @param keyOf gives `NAMESPACE/NAME`, which a Service's `:PORT` may follow
 */
export function learnersFirst<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[] {
  function isSystem(item: Item): boolean {
    const [namespace = '', name] = keyOf(item).split(/[/:]/);
    return isSystemNamespace(namespace) || (namespace === 'default' && name === 'kubernetes');
  }
  return items.toSorted((a, b) => Number(isSystem(a)) - Number(isSystem(b)));
}

import type { Item } from './item.ts';

/**
 * The objects on the map that a word of kubectl's output names, written as `Kind/name`.
 * @param word `web`, `pod/web`, `deployment.apps/web` or `NAMESPACE/web`
 */
export function namedInOutput(word: string | undefined, items: readonly Pick<Item, 'target' | 'aliases'>[]): string[] {
  if (word === undefined) return [];
  const [name, prefix] = word.split('/').toReversed();
  const qualifier = prefix?.split('.')[0]?.toLowerCase();
  const entries = items.flatMap(({ target, aliases = [] }) => {
    if (typeof target !== 'object') return [];
    return [`${target.kind}/${target.name}`, ...aliases].filter((entry) => {
      const [kind, own] = entry.split('/');
      return own === name && [undefined, kind?.toLowerCase(), target.namespace].includes(qualifier);
    });
  });
  return [...new Set(entries)];
}

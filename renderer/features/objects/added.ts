import type { GraphNode, ObjectGraph } from '../../../app/contracts/explain/graph.ts';

/** An old object can enter the graph too, when something begins to refer to it. The nodes' ages tell the two apart. */
export function addedIds(before: ObjectGraph, after: ObjectGraph): Set<string> {
  const objectsOf = ({ nodes }: ObjectGraph): GraphNode[] =>
    nodes.filter(({ ref, referrer }) => ref.kind !== 'Pod' && !referrer);
  const known = new Map(objectsOf(before).map(({ id, createdAt = '' }) => [id, createdAt]));
  const latest = [...known.values()].reduce((a, b) => (a > b ? a : b), '');
  const added = objectsOf(after).filter(({ id, createdAt = '' }) => !known.has(id) && createdAt >= latest);
  return new Set(added.map(({ id }) => id));
}

import type { GraphEdge } from '../../../app/contracts/explain/graph.ts';
import { groupBy } from '../../../app/shared/diagram/group-by.ts';
import type { DrawnGraph, DrawnNode } from './apps.ts';

/** What the layout places: one object, or all Pods of one owner. Scaling therefore resizes a block and adds none. */
export interface Block {
  readonly id: string;
  readonly isPods: boolean;
  readonly members: readonly DrawnNode[];
}

/** All edges from one block to another. */
export interface Bundle {
  readonly from: Block;
  readonly to: Block;
  readonly edges: readonly GraphEdge[];
}

/** Blocks that are connected within one namespace, usually one app. */
export interface Island {
  readonly blocks: readonly Block[];
  readonly bundles: readonly Bundle[];
}

const isPod = ({ ref, referrer, app }: DrawnNode): boolean => ref.kind === 'Pod' && !referrer && !app;

/** No island reaches from one zone into another. */
const zoneOf = ({ ref, app, partOf }: DrawnNode): string => `${ref.namespace} ${app ? `card ${app.id}` : partOf}`;

/** Also those that are folded into it. */
export const objectsIn = ({ members }: Block): readonly DrawnNode[] => members[0]!.app?.members ?? members;

export const namespaceOf = ({ members }: Block): string | undefined => members[0]!.ref.namespace;

/** Splits the graph into islands, in the order of their oldest objects, and the bundles between islands. */
export function groupGraph(
  { nodes, edges }: DrawnGraph,
  isFolded: boolean,
): { islands: Island[]; crossings: Bundle[] } {
  const owners = new Map(edges.filter(({ relation }) => relation === 'owns').map(({ from, to }) => [to, from]));
  const groups = groupBy(nodes, (node) =>
    isPod(node) && owners.has(node.id) ? `pods of ${owners.get(node.id)} in ${zoneOf(node)}` : node.id,
  );
  const unordered = [...groups].map(([id, members]): Block => ({ id, members, isPods: isPod(members[0]!) }));
  // Pods take their owner's place in the order, so that replacing a Pod moves nothing.
  const ages = new Map(nodes.map(({ id }, index) => [id, index]));
  // The newest ReplicaSet comes first. dagre puts those without Pods last, so a rollout then swaps no rows.
  for (const [index, { id, ref }] of nodes.entries())
    if (ref.kind === 'ReplicaSet' && owners.has(id)) ages.set(id, ages.get(owners.get(id)!)! + 1 / (index + 2));
  const ageOf = ({ members: [first], isPods }: Block): number => {
    const owner = isPods ? owners.get(first!.id) : undefined;
    return ages.get(owner ?? first!.id)!;
  };
  const blocks = unordered.sort((a, b) => ageOf(a) - ageOf(b) || Number(a.isPods) - Number(b.isPods));
  const blockOf = new Map(blocks.flatMap((block) => block.members.map(({ id }) => [id, block] as const)));

  const bundles = [...groupBy(edges, ({ from, to }) => `${blockOf.get(from)!.id} ${blockOf.get(to)!.id}`).values()]
    .map((members): Bundle => ({
      from: blockOf.get(members[0]!.from)!,
      to: blockOf.get(members[0]!.to)!,
      edges: members,
    }))
    .filter(({ from, to }) => from !== to)
    .sort((a, b) => ageOf(a.from) - ageOf(b.from) || ageOf(a.to) - ageOf(b.to));

  // Cluster-scoped objects that are tied to a namespace are placed one by one, around the regions.
  const tied = connected(blocks, isFolded ? [] : bundles).filter((island) => island.blocks.some(namespaceOf));
  const around = new Set(tied.flatMap((island) => island.blocks.filter((block) => !namespaceOf(block))));
  const isCrossing = ({ from, to }: Bundle): boolean =>
    around.has(from) || zoneOf(from.members[0]!) !== zoneOf(to.members[0]!);
  const inner = bundles.filter((bundle) => !isCrossing(bundle));
  return { islands: connected(blocks, inner), crossings: bundles.filter(isCrossing) };
}

function connected(blocks: readonly Block[], bundles: readonly Bundle[]): Island[] {
  const parents = new Map<Block, Block>();
  function rootOf(block: Block): Block {
    let root = block;
    while (parents.has(root)) root = parents.get(root)!;
    return root;
  }
  for (const { from, to } of bundles) if (rootOf(from) !== rootOf(to)) parents.set(rootOf(to), rootOf(from));
  const bundlesByRoot = groupBy(bundles, ({ from }) => rootOf(from));
  return [...groupBy(blocks, rootOf)].map(([root, members]) => ({
    blocks: members,
    bundles: bundlesByRoot.get(root) ?? [],
  }));
}

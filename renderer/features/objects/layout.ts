import type { ObjectGraph } from '../../../app/contracts/explain/graph.ts';
import { isSystemNamespace } from '../../../app/shared/namespaces.ts';
import { right, type Box, type Size } from '../../../app/shared/diagram/geometry.ts';
import { groupBy } from '../../../app/shared/diagram/group-by.ts';
import { arrange, type Arrangement, type Shape } from './arrange.ts';
import { sizeBlock, type BlockOptions } from './blocks.ts';
import { connect, pointsLeft, type Connector, type PlacedBlock } from './connectors.ts';
import { isAbout } from './framing.ts';
import { groupGraph, type Island } from './grouping.ts';

const MARGIN = 12;
const ISLAND_GAP = 24;
const HEADING_HEIGHT = 28;
const MIN_HEADING_WIDTH = 280;
/** An app whose Pods come and go returns to the same few shapes. */
const KEPT_SHAPES = 500;

interface IslandLayout extends Size {
  readonly id: string;
  readonly namespace: string | undefined;
  /** Relative to the island. */
  readonly blocks: readonly PlacedBlock[];
  readonly connectors: readonly Connector[];
}

export interface ObjectsLayout extends Size {
  readonly islands: readonly (Box & { readonly content: IslandLayout })[];
  readonly headings: readonly { readonly text: string; readonly y: number }[];
}

export interface LayoutOptions extends BlockOptions {
  readonly width: number;
  /** Islands with these objects come first, so that they stand together. */
  readonly subject?: readonly string[];
}

/**
 * Lays out one graph after another and moves as little as it can.
 *
 * Invariants
 * 1. Islands are arranged separately and keep their order while the subject stays, so a change in one never rearranges another.
 * 2. dagre runs only for a shape that no recent graph had.
 * 3. An unchanged island is the same object as before, so Svelte skips it.
 */
export class GraphLayouter {
  readonly #arrangements = new Map<string, Arrangement>();
  #islands = new Map<string, IslandLayout>();
  #widths = new Map<string, number>();

  layOut(graph: ObjectGraph, options: LayoutOptions): ObjectsLayout {
    if (this.#arrangements.size > KEPT_SHAPES + this.#islands.size) this.#arrangements.clear();
    const islands = new Map<string, IslandLayout>();
    for (const island of groupGraph(graph)) {
      const inIsland = { ...options, namespace: namespaceOf(island) };
      const sized = island.blocks.map((block) => sizeBlock(block, inIsland, this.#widths.get(block.id)));
      const shape = shapeOf(island, sized);
      const shapeKey = JSON.stringify(shape);
      const arrangement = this.#arrangements.get(shapeKey) ?? arrange(shape);
      this.#arrangements.set(shapeKey, arrangement);

      const key =
        shapeKey + JSON.stringify([options.labelKeys, island.blocks, island.bundles.map(({ edges }) => edges)]);
      const blocks = sized.map((block, index) => ({ ...block, ...arrangement.corners[index]! }));
      islands.set(key, this.#islands.get(key) ?? connectIsland(island, blocks, arrangement));
    }
    this.#islands = islands;
    this.#widths = new Map(
      [...islands.values()].flatMap(({ blocks }) => blocks.map((block) => [block.id, block.width] as const)),
    );
    return pack([...islands.values()], graph.emptyNamespaces ?? [], options);
  }
}

/** The one under whose heading it stands. */
function namespaceOf({ blocks }: Island): string | undefined {
  return blocks.map(({ members }) => members[0]!.ref.namespace).find(Boolean);
}

function shapeOf({ blocks, bundles }: Island, sizes: readonly Size[]): Shape {
  const links = bundles.map((bundle) => {
    const from = blocks.indexOf(bundle.from);
    const to = blocks.indexOf(bundle.to);
    // The weight keeps owners next to what they own.
    return pointsLeft(bundle) ? { left: to, right: from, weight: 4 } : { left: from, right: to, weight: 1 };
  });
  return { sizes: sizes.map(({ width, height }) => ({ width, height })), links };
}

function connectIsland(
  island: Island,
  blocks: readonly PlacedBlock[],
  { width, height, waypoints }: Arrangement,
): IslandLayout {
  const byId = new Map(blocks.map((block) => [block.id, block]));
  const connectors = island.bundles.flatMap((bundle, index) =>
    connect(bundle, byId.get(bundle.from.id)!, byId.get(bundle.to.id)!, waypoints[index]!),
  );
  return { id: blocks[0]!.id, namespace: namespaceOf(island), width, height, blocks, connectors };
}

/** Rows of islands, by namespace. Objects that nothing refers to come last. */
function pack(
  contents: readonly IslandLayout[],
  emptyNamespaces: readonly string[],
  { width: viewWidth, isCompact, subject = [] }: LayoutOptions,
): ObjectsLayout {
  const rowGap = isCompact ? ISLAND_GAP / 2 : ISLAND_GAP;
  const limit = Math.max(viewWidth - MARGIN, ...contents.map(({ width }) => width + MARGIN));
  const isSubject = ({ blocks }: IslandLayout): boolean => blocks.some((block) => isAbout(subject, block));
  const isLoose = ({ blocks }: IslandLayout): boolean => blocks.length === 1 && !blocks[0]!.isPods;
  const rank = (island: IslandLayout): number => (isSubject(island) ? -1 : Number(isLoose(island)));
  const sections = [...groupBy(contents, ({ namespace }) => namespace)].sort(
    ([a, inA], [b, inB]) =>
      Number(inB.some(isSubject)) - Number(inA.some(isSubject)) || sectionRank(a) - sectionRank(b),
  );
  const islands: ObjectsLayout['islands'][number][] = [];
  const headings: { text: string; y: number }[] = [];
  let nextRow = MARGIN;

  for (const [namespace, members] of sections) {
    if (sections.length + emptyNamespaces.length > 1 || namespace !== 'default') {
      headings.push({ text: headingOf(namespace, members), y: nextRow });
      nextRow += HEADING_HEIGHT;
    }
    let cursor = { x: MARGIN, y: nextRow };
    for (const content of members.sort((a, b) => rank(a) - rank(b))) {
      if (cursor.x + content.width > limit) cursor = { x: MARGIN, y: nextRow };
      islands.push({ ...cursor, width: content.width, height: content.height, content });
      nextRow = Math.max(nextRow, cursor.y + content.height + rowGap);
      cursor.x += content.width + ISLAND_GAP;
    }
  }
  for (const namespace of emptyNamespaces) {
    headings.push({ text: `Namespace ${namespace} is empty`, y: nextRow });
    nextRow += HEADING_HEIGHT + rowGap / 2;
  }
  return {
    islands,
    headings,
    width: Math.max(emptyNamespaces.length > 0 ? MIN_HEADING_WIDTH : 0, ...islands.map(right)) + MARGIN,
    height: Math.max(MARGIN, nextRow - rowGap + MARGIN),
  };
}

function headingOf(namespace: string | undefined, islands: readonly IslandLayout[]): string {
  if (!namespace) return 'Cluster-scoped';
  const reachesOut = islands.some(({ blocks }) =>
    blocks.some(({ members }) => members[0]!.ref.namespace !== namespace),
  );
  return reachesOut ? `Namespace ${namespace}, and linked objects outside it` : `Namespace ${namespace}`;
}

function sectionRank(namespace: string | undefined): number {
  if (!namespace) return 1;
  return isSystemNamespace(namespace) ? 2 : 0;
}

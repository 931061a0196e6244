import type { ObjectGraph } from '../../../app/contracts/explain/graph.ts';
import type { ObjectRef } from '../../../app/contracts/explain/object-ref.ts';
import { isInFocus } from '../../../app/shared/diagram/focus.ts';
import type { Size } from '../../../app/shared/diagram/geometry.ts';
import { isSameObject } from '../../../app/shared/diagram/subject.ts';
import { findApps, foldApps, type App, type DrawnGraph } from './apps.ts';
import { arrange, type Arrangement, type Shape } from './arrange.ts';
import { sizeBlock, type BlockOptions } from './blocks.ts';
import { connect, leadingEdge, pointsLeft, verbsOf, withVerbsApart, type Connector } from './connectors.ts';
import { routeCrossings, verbBoxes, type Crossing } from './crossings.ts';
import { groupGraph, type Bundle, type Island } from './grouping.ts';
import { blockBoxes, cellWidthFor, pack, titleBox, type IslandLayout, type Packing } from './regions.ts';

/** An app whose Pods come and go returns to the same few shapes. */
const KEPT_SHAPES = 500;
/** Apps fold before the text is drawn smaller than this. */
export const LEGIBLE_SCALE = 0.8;
/** Of an unfolded app with one Pod. More apps than have this much room fold without a try. */
const LEAST_APP_AREA = 350 * 70;

export interface ObjectsLayout extends Packing {
  readonly crossings: readonly Connector[];
  readonly isFolded: boolean;
}

export interface LayoutOptions extends BlockOptions, Size {
  /** Apps with these objects never fold. */
  readonly subject?: readonly string[];
  /** The Labels switch is on. */
  readonly showsLabels?: boolean;
  readonly selected?: ObjectRef | undefined;
  /** Whether the learner has opened or closed an app, by its id. */
  readonly choices?: ReadonlyMap<string, boolean>;
}

/**
 * Lays out one graph after another and moves as little as it can.
 *
 * Invariants
 * 1. Islands are arranged separately and keep their order, so a change in one never rearranges another.
 * 2. dagre runs only for a shape that no recent graph had.
 * 3. An unchanged island is the same object as before, so Svelte skips it.
 * 4. Folded apps stay folded while their number and the room stay the same, so a rollout cannot make them flicker.
 */
export class GraphLayouter {
  readonly #arrangements = new Map<string, Arrangement>();
  #islands = new Map<string, { key: string; layout: IslandLayout }>();
  #widths = new Map<string, number>();
  #crossings = { key: '', connectors: [] as readonly Connector[] };
  #last: { situation: string; apps: number; isFolded: boolean } | undefined;

  layOut(graph: ObjectGraph, options: LayoutOptions): ObjectsLayout {
    const apps = findApps(graph);
    const situation = JSON.stringify([
      apps.length,
      options.width,
      options.height,
      options.showsLabels,
      options.nameAllPods,
    ]);
    const layout = this.#whole(graph, apps, situation, options) ?? this.#folded(graph, apps, options);
    this.#last = { situation, apps: apps.length, isFolded: layout.isFolded };
    return layout;
  }

  /** Undefined if the apps have to fold. */
  #whole(
    graph: ObjectGraph,
    apps: readonly App[],
    situation: string,
    options: LayoutOptions,
  ): ObjectsLayout | undefined {
    const last = this.#last;
    // The inspector takes room, and must not fold what the learner has just clicked on.
    const isInspected = options.selected && last?.isFolded === false && last.apps === apps.length;
    if (isInspected || apps.length < 2 || apps.every((app) => isSubject(app, options)))
      return this.#place(graph, options);
    const [width, height] = [options.width / LEGIBLE_SCALE, options.height / LEGIBLE_SCALE];
    if ((last?.isFolded && last.situation === situation) || apps.length * LEAST_APP_AREA > width * height)
      return undefined;
    const layout = this.#place(graph, options);
    return layout.width <= width && layout.height <= height ? layout : undefined;
  }

  #folded(graph: ObjectGraph, apps: readonly App[], options: LayoutOptions): ObjectsLayout {
    const { choices, selected, width } = options;
    const isSelected = ({ members }: App): boolean =>
      members.some(({ ref }) => selected && isSameObject(ref, selected));
    const others = apps.filter((app) => !isSubject(app, options));
    const open = others.filter((app) => choices?.get(app.id) ?? isSelected(app));
    const cards = apps.reduce((count, { members }) => count - members.length + 1, graph.nodes.length);
    return this.#place(foldApps(graph, others, new Set(open)), { ...options, cellWidth: cellWidthFor(width, cards) });
  }

  #place(graph: DrawnGraph, options: LayoutOptions): ObjectsLayout {
    if (this.#arrangements.size > KEPT_SHAPES + this.#islands.size) this.#arrangements.clear();
    const { width, cellWidth, measure } = options;
    const isFolded = cellWidth !== undefined;
    const { islands, crossings } = groupGraph(graph, isFolded);
    const widths = new Map<string, number>();
    const entries = islands.map((island) => this.#arrange(island, options, widths));
    this.#islands = new Map(entries.map((entry) => [entry.layout.id, entry]));
    this.#widths = widths;
    const contents = entries.map(({ layout }) => layout);
    const packing = pack(contents, crossings, {
      width,
      cellWidth,
      measure,
      emptyNamespaces: graph.emptyNamespaces ?? [],
    });
    return { ...packing, crossings: this.#route(crossings, packing, options), isFolded };
  }

  /** @param widths receives those of its blocks */
  #arrange(island: Island, options: LayoutOptions, widths: Map<string, number>): { key: string; layout: IslandLayout } {
    const cellWidth = island.blocks.length === 1 ? options.cellWidth : undefined;
    // A selector from kubectl only lights folded cards. Labels on each would move the whole grid.
    const ofFoldedCards = options.showsLabels ? [] : undefined;
    const labelKeys = island.blocks[0]!.members[0]!.app ? ofFoldedCards : options.labelKeys;
    const sized = island.blocks.map((block) =>
      sizeBlock(block, { ...options, cellWidth, labelKeys }, this.#widths.get(block.id)),
    );
    if (!cellWidth) for (const { id, width } of sized) widths.set(id, width);
    const shape = shapeOf(island, sized);
    const shapeKey = JSON.stringify(shape);
    const key = shapeKey + JSON.stringify([labelKeys, island.blocks, island.bundles.map(({ edges }) => edges)]);
    const { id } = sized[0]!;
    const known = this.#islands.get(id);
    if (known?.key === key) return known;

    const arrangement = this.#arrangements.get(shapeKey) ?? arrange(shape);
    this.#arrangements.set(shapeKey, arrangement);
    const { width, height, boxes, waypoints } = arrangement;
    const blocks = sized.map((block, index) => ({ ...block, ...boxes[index]! }));
    const byId = new Map(blocks.map((block) => [block.id, block]));
    const connectors = island.bundles.flatMap((bundle, index) =>
      connect(bundle, byId.get(bundle.from.id)!, byId.get(bundle.to.id)!, waypoints[index]!),
    );
    return { key, layout: { id, width, height, blocks, connectors: withVerbsApart(connectors) } };
  }

  #route(bundles: readonly Bundle[], { islands, regions }: Packing, { measure }: LayoutOptions): readonly Connector[] {
    const boxes = blockBoxes(islands);
    const obstacles = [...boxes.values(), ...regions.map((region) => titleBox(region, measure))];
    const crossings = bundles.map((bundle): Crossing => {
      const { from, to } = bundle;
      const { relation, state } = leadingEdge(bundle);
      return {
        id: `${from.id} ${to.id}`,
        relation,
        state,
        verbs: verbsOf(bundle),
        from: boxes.get(from.id)!,
        to: boxes.get(to.id)!,
      };
    });
    const verbs = crossings.length > 0 ? verbBoxes(islands, measure) : [];
    const key = JSON.stringify([crossings, obstacles, verbs]);
    if (key !== this.#crossings.key)
      this.#crossings = { key, connectors: routeCrossings(crossings, obstacles, verbs, measure) };
    return this.#crossings.connectors;
  }
}

function isSubject({ members }: App, { subject = [] }: LayoutOptions): boolean {
  return members.some(({ ref }) => isInFocus(subject, ref));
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

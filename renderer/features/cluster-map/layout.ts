import { bottom, clamp, type Box, type MeasureText, type Size } from '../views/geometry.ts';
import { groupBy } from '../views/group-by.ts';
import {
  CARDS,
  CELLS,
  LARGE_CARDS,
  ROWS,
  SMALL_CELLS,
  TINY_CELLS,
  type Density,
  type PlacedPod,
} from '../views/pod-grid.ts';
import type { DrawnPod } from '../views/workloads.ts';
import { API_SERVER, layOutControlPlane, MARGIN, type Edge } from './layout-control-plane.ts';
import {
  collapse,
  layOutColumns,
  layOutTiles,
  MIN_COLUMN_WIDTH,
  NARROW_COLUMN_WIDTH,
  NODE_GAP,
  type NodeBox,
  type NodesLayout,
} from './layout-nodes.ts';
import { TRAY_GAP, trayRow, trayUnder, type Tray } from './layout-tray.ts';
import type { DrawnNode } from './nodes.ts';
import { REGULAR, ROOMY, TIGHT, type Spacing } from './spacing.ts';

const MIN_WIDTH = 560;
/** A narrower view gets narrow columns and short titles. */
const NARROW_BELOW = 480;
const MIN_NARROW_WIDTH = 416;
const TIGHT_HEIGHT = 216;
const REGULAR_HEIGHT = 280;
const COMFORTABLE = { width: 1100, height: 500 };
const FEW_NODES = 5;
const MANY_NODES = 20;
const ROOMY_HEIGHT = 420;
/** A few nodes stay columns while that shrinks the diagram no further than this. */
const MIN_COLUMN_SCALE = 0.7;
/** Pod names are worth shrinking the diagram this far. */
const MIN_NAMED_SCALE = 0.82;
/** With so few Pods on every node, they keep their names however small the window is. */
const ALWAYS_NAMED = 3;

export interface LayoutInput {
  readonly nodes: readonly DrawnNode[];
  readonly pods: readonly DrawnPod[];
  readonly etcdMembers: readonly string[];
  readonly size: Size;
  readonly nameAllPods: boolean;
  /** The control plane's node shows as many Pods as a worker. */
  readonly hasEqualColumns?: boolean;
  readonly measure: MeasureText;
}

export interface Layout extends Size {
  readonly controlPlane: Box;
  /** "You" and every component, by id. */
  readonly components: ReadonlyMap<string, Box>;
  readonly nodes: readonly NodeBox[];
  readonly pods: readonly PlacedPod<DrawnPod>[];
  /** Holds the Pods that have no node. */
  readonly tray: Box | undefined;
  readonly edges: readonly Edge[];
  readonly isTiled: boolean;
}

/** Below 1 where a short view would hide the Pods, above 1 where a small cluster would be lost in a large one. */
export function preferredScale({ width, height }: Size, nodeCount: number): number {
  if (height < TIGHT_HEIGHT) return Math.max(0.6, height / TIGHT_HEIGHT);
  if (nodeCount > MANY_NODES) return clamp(height / ROOMY_HEIGHT, 0.8, 1);
  if (nodeCount > FEW_NODES) return 1;
  return clamp(Math.min(width / COMFORTABLE.width, height / COMFORTABLE.height), 1, 1.5);
}

function spacingFor(height: number, isTiled: boolean): Spacing {
  if (height < REGULAR_HEIGHT) return TIGHT;
  return height >= ROOMY_HEIGHT && !isTiled ? ROOMY : REGULAR;
}

/**
 * Places the Architecture view, with the largest Pods that fit.
 *
 * ```
 *          etcd   scheduler   controllers   cloud
 *   You ── kube-apiserver ────────────────────────
 *   node            node            node
 *   Pods waiting for a node
 * ```
 *
 * Invariants
 * 1. Pods lie inside their node and never overlap. When they cannot fit, the diagram grows downwards.
 * 2. While nodes are columns, Pods do not affect where components are.
 */
export function layOut(input: LayoutInput): Layout {
  const { nodes, size, measure, hasEqualColumns = false } = input;
  const isNarrow = size.width < NARROW_BELOW;
  const minWidth = isNarrow ? MIN_NARROW_WIDTH : MIN_WIDTH;
  const widthWith = (column: number): number => nodes.length * (column + NODE_GAP) - NODE_GAP + 2 * MARGIN;
  const isCrowded = nodes.length <= FEW_NODES && widthWith(MIN_COLUMN_WIDTH) * MIN_NAMED_SCALE > size.width;
  const minColumnWidth = isNarrow || isCrowded ? NARROW_COLUMN_WIDTH : MIN_COLUMN_WIDTH;
  const columnsWidth = widthWith(minColumnWidth);
  const minScale = nodes.length <= FEW_NODES ? MIN_COLUMN_SCALE : 1;
  const isTiled = columnsWidth > Math.max(size.width / minScale, minWidth);
  const width = Math.max(size.width, minWidth, isTiled ? 0 : columnsWidth);
  const height = Math.floor((size.height * width) / size.width);
  const spacing = spacingFor(size.height, isTiled);
  const controlPlane = layOutControlPlane(width, spacing, input.etcdMembers, measure);
  const api = controlPlane.boxes.get(API_SERVER)!;
  const top = bottom(controlPlane.frame) + spacing.aboveNodes;

  const nodeNames = new Set<string | undefined>(nodes.map(({ name }) => name));
  const podsByNode = groupBy(input.pods, ({ node }) => (nodeNames.has(node) ? node : undefined));
  const unscheduled = podsByNode.get(undefined) ?? [];

  const row = { x: MARGIN, y: top, width: width - 2 * MARGIN };

  function placeNodes(density: Density, reserved = 0): NodesLayout {
    const area = { ...row, height: height - top - MARGIN - reserved };
    return (isTiled ? layOutTiles : layOutColumns)({
      nodes,
      podsByNode,
      area,
      api,
      density,
      spacing,
      minColumnWidth,
      hasEqualColumns,
      measure,
    });
  }

  function placeNodesAndTray(density: Density): NodesLayout & { tray?: Tray } {
    const placed = placeNodes(density);
    if (unscheduled.length === 0) return placed;
    const [first, ...others] = placed.nodes;
    const isFirstEmpty = first && !isTiled && !podsByNode.has(first.node.name);
    const tray = isFirstEmpty && trayUnder(first, unscheduled, input.nameAllPods, measure);
    if (tray) return { ...placed, nodes: [collapse(first), ...others], tray };

    const shortened = placeNodes(density, trayRow(row, unscheduled, density, measure).height + TRAY_GAP);
    const y = Math.max(top, ...shortened.nodes.map(bottom)) + TRAY_GAP;
    return { ...shortened, tray: trayRow({ ...row, y }, unscheduled, density, measure) };
  }

  function withDensity(density: Density): Layout {
    const { tray, ...placed } = placeNodesAndTray(density);
    return {
      width,
      height: Math.max(height - MARGIN, ...placed.nodes.map(bottom), tray ? bottom(tray) : 0) + MARGIN,
      controlPlane: controlPlane.frame,
      components: new Map([...controlPlane.boxes, ...placed.boxes]),
      nodes: placed.nodes,
      pods: [...placed.pods, ...(tray?.pods ?? [])],
      tray,
      edges: [...controlPlane.edges, ...placed.edges],
      isTiled,
    };
  }

  const hasFewPods = !isTiled && [...podsByNode.values()].every(({ length }) => length <= ALWAYS_NAMED);
  const cells = isTiled ? [CELLS, SMALL_CELLS, TINY_CELLS] : [CELLS, SMALL_CELLS];
  const densities = [
    ...(spacing === ROOMY ? [LARGE_CARDS] : []),
    CARDS,
    ROWS,
    ...(input.nameAllPods || hasFewPods ? [] : cells),
  ];
  // A tight diagram has already shrunk to fit its width, which counts towards the limit.
  const maxNamedHeight = Math.max(height, (spacing === TIGHT ? size.height : height) / MIN_NAMED_SCALE);
  for (const density of densities.slice(0, -1)) {
    const layout = withDensity(density);
    if (layout.height <= (density === ROWS ? maxNamedHeight : height)) return layout;
  }
  return withDensity(densities.at(-1)!);
}

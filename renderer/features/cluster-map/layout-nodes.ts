import { bottom, center, clamp, right, sum, type Box, type MeasureText, type Point } from '../views/geometry.ts';
import { placePods, type Density, type PlacedPod } from '../views/pod-grid.ts';
import type { DrawnPod } from '../views/workloads.ts';
import { API_SERVER, type Edge } from './layout-control-plane.ts';
import type { DrawnNode } from './nodes.ts';
import { TIGHT, type Spacing } from './spacing.ts';

export const NODE_GAP = 8;
export const MIN_COLUMN_WIDTH = 160;
export const NARROW_COLUMN_WIDTH = 128;
/** Fits the word "kubelet". */
const MIN_KUBELET_WIDTH = 60;
const PADDING = 6;
const CHIP_HEIGHT = 18;
/** From a node's side to its kubelet's and kube-proxy's edges, which pass on either side of its name. */
const EDGE_INSET = 14;
const AGENTS = ['kubelet', 'kube-proxy', 'container-runtime'];

export interface NodeBox extends Box {
  readonly node: DrawnNode;
  readonly header: Box;
  readonly podsTop: number;
  /** Where its system Pods fold into one line. Tiles have none. */
  readonly chip?: Box;
}

export interface NodesInput {
  readonly nodes: readonly DrawnNode[];
  readonly podsByNode: ReadonlyMap<string | undefined, readonly DrawnPod[]>;
  /** Nodes grow beyond its height when their Pods need it. */
  readonly area: Box;
  readonly api: Box;
  readonly density: Density;
  readonly spacing: Spacing;
  readonly minColumnWidth: number;
  readonly hasEqualColumns: boolean;
  readonly measure: MeasureText;
}

export interface NodesLayout {
  readonly nodes: NodeBox[];
  readonly pods: PlacedPod<DrawnPod>[];
  readonly boxes: Map<string, Box>;
  readonly edges: Edge[];
}

/** A few nodes: one column each, with its components and Pods. */
export function layOutColumns(input: NodesInput): NodesLayout {
  const { nodes, podsByNode, area, api, density, spacing, minColumnWidth, measure } = input;
  const isChipBesideRuntime = spacing === TIGHT;
  const layout: NodesLayout = { nodes: [], pods: [], boxes: new Map(), edges: [] };
  // Workers get most of the spare width, because the learner's Pods run there.
  const weights = nodes.map(({ role }) => (role === 'worker' || input.hasEqualColumns ? 1 : 0.2));
  const spare = area.width + NODE_GAP - nodes.length * (minColumnWidth + NODE_GAP);
  let x = area.x;
  let height = area.height;

  for (const [index, node] of nodes.entries()) {
    const width = minColumnWidth + (spare * weights[index]!) / sum(weights);
    const inner = { x: x + PADDING, width: width - 2 * PADDING };
    const header = {
      x: x + EDGE_INSET + 4,
      y: area.y + 2,
      width: width - 2 * EDGE_INSET - 8,
      height: spacing.nodeHeader,
    };
    const kubelet = {
      x: inner.x,
      y: bottom(header) + 1,
      width: Math.max(MIN_KUBELET_WIDTH, Math.floor((inner.width - 4) / 2) - 11),
      height: spacing.agent,
    };
    const proxy = { ...kubelet, x: right(kubelet) + 4, width: inner.width - kubelet.width - 4 };
    const runtime = {
      ...kubelet,
      y: bottom(kubelet) + spacing.aboveRuntime,
      width: isChipBesideRuntime ? kubelet.width : inner.width,
    };
    const [kubeletId, proxyId, runtimeId] = AGENTS.map((agent) => `${agent}/${node.name}`) as [string, string, string];
    layout.boxes.set(kubeletId, kubelet).set(proxyId, proxy).set(runtimeId, runtime);
    layout.edges.push(
      { from: kubeletId, to: API_SERVER, points: upToApi({ x: x + EDGE_INSET, y: kubelet.y }, area.y, api) },
      { from: proxyId, to: API_SERVER, points: upToApi({ x: x + width - EDGE_INSET, y: proxy.y }, area.y, api) },
      {
        from: kubeletId,
        to: runtimeId,
        points: [bottom(kubelet), runtime.y].map((y) => ({ x: right(kubelet) - 10, y })),
      },
    );

    const podsTop = bottom(runtime) + spacing.abovePods;
    const grid = placePods(podsByNode.get(node.name) ?? [], { ...inner, y: podsTop }, density, measure);
    layout.pods.push(...grid.placed);
    layout.nodes.push({
      ...area,
      x,
      width,
      node,
      header,
      podsTop,
      ...(isChipBesideRuntime && { chip: { ...proxy, y: runtime.y } }),
    });
    height = Math.max(height, podsTop + grid.height + (isChipBesideRuntime ? 0 : CHIP_HEIGHT) + 4 - area.y);
    x += width + NODE_GAP;
  }

  const chipY = area.y + height - CHIP_HEIGHT - 2;
  const withChip = (box: NodeBox): NodeBox => ({
    ...box,
    height,
    chip: box.chip ?? { x: box.x + PADDING, y: chipY, width: box.width - 2 * PADDING, height: CHIP_HEIGHT },
  });
  return { ...layout, nodes: layout.nodes.map(withChip) };
}

/** A column without the space for Pods. */
export function collapse(box: NodeBox): NodeBox {
  const chip = { ...box.chip!, y: Math.min(box.chip!.y, box.podsTop - 4) };
  return { ...box, chip, height: Math.max(box.podsTop, bottom(chip) + 2) - box.y };
}

const TILE = { gap: 4, padding: 4, header: 20, agent: 8, nameChrome: 56, maxWidth: 260, widthWithNames: 200 };

/** Many nodes: a grid of small tiles that share one edge to the API server. */
export function layOutTiles({ nodes, podsByNode, area, api, density, measure }: NodesInput): NodesLayout {
  const layout: NodesLayout = { nodes: [], pods: [], boxes: new Map(), edges: [] };
  const nameWidth = Math.max(...nodes.map(({ name }) => measure(name, 'caption'))) + TILE.nameChrome;
  const showsNames = density.form !== 'cell' || density.problemCards > 0;
  const minWidth = clamp(nameWidth, showsNames ? TILE.widthWithNames : 0, TILE.maxWidth);
  const columns = Math.max(1, Math.floor((area.width + TILE.gap) / (minWidth + TILE.gap)));
  const width = (area.width + TILE.gap) / columns - TILE.gap;
  const busY = area.y - 6;
  const trunk = [busY, bottom(api)].map((y) => ({ x: center(api).x, y }));
  const bus = [
    { x: area.x, y: area.y },
    { x: area.x, y: busY },
    { x: right(area), y: busY },
    { x: right(area), y: area.y },
  ];
  layout.edges.push({ from: 'nodes', to: API_SERVER, points: trunk }, { from: 'nodes', to: 'nodes', points: bus });

  let y = area.y;
  for (let first = 0; first < nodes.length; first += columns) {
    let podsHeight = density.height;
    const row = nodes.slice(first, first + columns).map((node, column) => {
      const x = area.x + column * (width + TILE.gap);
      const agentsX = x + width - TILE.padding - AGENTS.length * (TILE.agent + 2);
      for (const [index, agent] of AGENTS.entries())
        layout.boxes.set(`${agent}/${node.name}`, {
          x: agentsX + index * (TILE.agent + 2),
          y: y + 6,
          width: TILE.agent,
          height: TILE.agent,
        });
      const inner = { x: x + TILE.padding, y: y + TILE.header, width: width - 2 * TILE.padding };
      const grid = placePods(podsByNode.get(node.name) ?? [], inner, density, measure);
      layout.pods.push(...grid.placed);
      podsHeight = Math.max(podsHeight, grid.height);
      return {
        node,
        podsTop: inner.y,
        x,
        y,
        width,
        header: { x: x + 2, y: y + 2, width: agentsX - x - 2, height: 16 },
      };
    });
    const height = TILE.header + podsHeight + TILE.padding;
    layout.nodes.push(...row.map((tile) => ({ ...tile, height })));
    y += height + TILE.gap;
  }
  return layout;
}

/** Straight up where the API server is overhead, otherwise around a corner above the nodes. */
function upToApi(start: Point, nodesTop: number, api: Box): Point[] {
  if (start.x >= api.x + 8) return [start, { x: start.x, y: bottom(api) }];
  const x = api.x + EDGE_INSET;
  const y = nodesTop - 8;
  return [start, { x: start.x, y }, { x, y }, { x, y: bottom(api) }];
}

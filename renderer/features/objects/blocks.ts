import type { GraphNode } from '../../../app/contracts/explain/graph.ts';
import { clamp, type MeasureText, type Size } from '../views/geometry.ts';
import {
  CARDS,
  CELLS,
  placePods,
  ROWS,
  SMALL_CELLS,
  tileWidth,
  type Density,
  type PlacedPod,
} from '../views/pod-grid.ts';
import type { Block } from './grouping.ts';

export type GraphPod = GraphNode & { readonly name: string; readonly namespace: string };

export interface SizedBlock extends Block, Size {
  /** Relative to the block. */
  readonly pods: readonly PlacedPod<GraphPod>[];
}

/** These follow the styles of ObjectCard.svelte. */
const CARD = {
  chrome: 20,
  icon: 16,
  minWidth: 104,
  maxWidth: 336,
  height: 44,
  compactHeight: 36,
  line: 15,
  reasonWidth: 210,
};
const STACK = { padding: 5, header: 22, minWidth: 150, maxWidth: 340 };
/** Widths change in steps, so that a new status or random suffix rarely moves anything. */
const WIDTH_STEP = 8;
const roundUp = (width: number): number => Math.ceil(width / WIDTH_STEP) * WIDTH_STEP;

export function headingOf({ ref, detail }: GraphNode): string {
  return detail ? `${ref.kind} · ${detail}` : ref.kind;
}

export interface BlockOptions {
  readonly nameAllPods: boolean;
  /** Saves height, for a short view. */
  readonly isCompact?: boolean;
  readonly measure: MeasureText;
}

/** @param minWidth its width so far: a block never narrows while it is on screen */
export function sizeBlock(block: Block, options: BlockOptions, minWidth = 0): SizedBlock {
  const { measure } = options;
  if (!block.isPods) return { ...block, ...cardSize(block.members[0]!, options, minWidth), pods: [] };
  const pods = block.members.map((node) => ({ ...node, name: node.ref.name, namespace: node.ref.namespace ?? '' }));
  const density = densityFor(pods.length, options);
  const gridWidth = density.form === 'cell' ? Math.sqrt(2 * pods.length) * (density.height + density.gap) : 0;
  const innerWidth = Math.max(gridWidth, clamp(tileWidth(pods, measure), STACK.minWidth, STACK.maxWidth));
  const width = Math.max(minWidth, roundUp(innerWidth + 2 * STACK.padding));
  const { placed, height } = placePods(
    pods,
    { x: STACK.padding, y: STACK.header, width: width - 2 * STACK.padding },
    density,
    measure,
  );
  return { ...block, width, height: STACK.header + height + STACK.padding, pods: placed };
}

function densityFor(count: number, { nameAllPods, isCompact }: BlockOptions): Density {
  if (count <= (isCompact ? 2 : 4)) return CARDS;
  if (count <= 10 || nameAllPods) return ROWS;
  return count <= 100 ? CELLS : { ...SMALL_CELLS, problemCards: 1 };
}

function cardSize(node: GraphNode, { measure, isCompact }: BlockOptions, minWidth: number): Size {
  const statusWidth = Math.min(CARD.reasonWidth, measure(node.status, 'caption')) + CARD.icon;
  const textWidth = Math.max(measure(headingOf(node), 'caption'), measure(node.ref.name, 'title'), statusWidth);
  const width = Math.max(minWidth, roundUp(clamp(textWidth + CARD.chrome, CARD.minWidth, CARD.maxWidth)));
  const statusLines = countLines(node.status, width - CARD.chrome - CARD.icon, measure);
  return { width, height: (isCompact ? CARD.compactHeight : CARD.height) + CARD.line * statusLines };
}

function countLines(text: string, width: number, measure: MeasureText): number {
  const lines: string[] = [];
  for (const word of text.split(' ').filter(Boolean)) {
    const joined = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && measure(joined, 'caption') <= width) lines[lines.length - 1] = joined;
    else lines.push(word);
  }
  return lines.reduce((total, line) => total + Math.ceil(measure(line, 'caption') / width), 0);
}

import type { GraphNode } from '../../../app/contracts/explain/graph.ts';
import { clamp, type MeasureText, type Size } from '../../../app/shared/diagram/geometry.ts';
import {
  CARDS,
  CELLS,
  placePods,
  ROWS,
  SMALL_CELLS,
  tileWidth,
  type Density,
  type PlacedPod,
} from '../../diagram/pod-grid.ts';
import type { Block } from './grouping.ts';
import { chipsHeight, chipsOf, chipWidth, type Chip } from './labels.ts';

export type GraphPod = GraphNode & {
  readonly name: string;
  readonly namespace: string;
  readonly chips: readonly Chip[];
};

export interface SizedBlock extends Block, Size {
  readonly heading: string;
  /** A card's labels. Each Pod has its own. */
  readonly chips: readonly Chip[];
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

function headingOf({ ref, detail }: GraphNode, namespace: string | undefined): string {
  const kind = ref.namespace && ref.namespace !== namespace ? `${ref.kind} in ${ref.namespace}` : ref.kind;
  return detail ? `${kind} · ${detail}` : kind;
}

export interface BlockOptions {
  readonly nameAllPods: boolean;
  /** Saves height, for a short view. */
  readonly isCompact?: boolean;
  /** Set to show labels: the keys that kubectl's selector tests, if there is one. */
  readonly labelKeys?: readonly string[] | undefined;
  /** Of the block's island. A card from another namespace names its own. */
  readonly namespace?: string | undefined;
  readonly measure: MeasureText;
}

/** `2/3 ready · nginx:1.27` */
export function statusLine({ status, rules = [], image }: GraphNode): string {
  return [status || rules.join(', '), image].filter(Boolean).join(' · ');
}

/** `3 Pods · isolated for ingress`. Tiles too small for their image leave it to the heading. */
function podsHeading({ members }: Block, { form }: Density): string {
  const images = new Set(members.map(({ image }) => image));
  const directions = new Set(members.flatMap(({ isolation = [] }) => isolation));
  const ways = [...directions].join(' and ');
  return [
    members.length === 1 ? 'Pod' : `${members.length} Pods`,
    form !== 'card' && images.size === 1 && members[0]!.image,
    ways && `${members.every(({ isolation }) => isolation) ? '' : 'some '}isolated for ${ways}`,
  ]
    .filter(Boolean)
    .join(' · ');
}

/** @param minWidth its width so far: a block never narrows while it is on screen */
export function sizeBlock(block: Block, options: BlockOptions, minWidth = 0): SizedBlock {
  const { measure, labelKeys } = options;
  const chipsFor = (node: GraphNode): Chip[] => (labelKeys ? chipsOf(node, labelKeys) : []);
  if (!block.isPods) {
    const chips = chipsFor(block.members[0]!);
    return {
      ...block,
      ...cardSize(block.members[0]!, chips, options, minWidth),
      heading: headingOf(block.members[0]!, options.namespace),
      pods: [],
      chips,
    };
  }
  const density = densityFor(block.members.length, options);
  const pods = block.members.map((node) => ({
    ...node,
    name: node.ref.name,
    namespace: node.ref.namespace ?? '',
    status: density.form === 'card' ? statusLine(node) : node.status,
    chips: density.form === 'cell' ? [] : chipsFor(node),
  }));
  const heading = podsHeading(block, density);
  const gridWidth = density.form === 'cell' ? Math.sqrt(2 * pods.length) * (density.height + density.gap) : 0;
  const textWidth = Math.max(tileWidth(pods, measure), measure(heading, 'caption') + CARD.icon + STACK.padding * 2);
  const innerWidth = Math.max(gridWidth, clamp(textWidth, STACK.minWidth, STACK.maxWidth));
  const width = Math.max(minWidth, roundUp(innerWidth + 2 * STACK.padding));
  const area = { x: STACK.padding, y: STACK.header, width: width - 2 * STACK.padding };
  // Labels stand in the gap under each tile.
  const labelHeight = Math.max(
    ...pods.map(({ chips }) => chipsHeight(chips, Math.min(area.width, innerWidth), measure)),
  );
  const spaced = labelHeight > 0 ? { ...density, gap: density.gap + labelHeight + 2, problemCards: 0 } : density;
  const { placed, height } = placePods(pods, area, spaced, measure);
  return {
    ...block,
    width,
    height: STACK.header + height + labelHeight + STACK.padding,
    heading,
    pods: placed,
    chips: [],
  };
}

function densityFor(count: number, { nameAllPods, isCompact, labelKeys }: BlockOptions): Density {
  if (count <= (isCompact || labelKeys ? 2 : 4)) return CARDS;
  if (count <= 10 || nameAllPods) return ROWS;
  return count <= 100 ? CELLS : { ...SMALL_CELLS, problemCards: 1 };
}

function cardSize(
  node: GraphNode,
  chips: readonly Chip[],
  { measure, isCompact, namespace }: BlockOptions,
  minWidth: number,
): Size {
  const status = statusLine(node);
  const textWidth = Math.max(
    measure(headingOf(node, namespace), 'caption') + CARD.icon,
    measure(node.ref.name, 'title'),
    Math.min(CARD.reasonWidth, measure(status, 'caption')) + CARD.icon,
    ...chips.map((chip) => Math.min(CARD.reasonWidth, chipWidth(chip, measure))),
  );
  const width = Math.max(minWidth, roundUp(clamp(textWidth + CARD.chrome, CARD.minWidth, CARD.maxWidth)));
  const statusHeight = CARD.line * countLines(status, width - CARD.chrome - CARD.icon, measure);
  const labelHeight = chipsHeight(chips, width - CARD.chrome, measure);
  return { width, height: (isCompact ? CARD.compactHeight : CARD.height) + statusHeight + labelHeight };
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

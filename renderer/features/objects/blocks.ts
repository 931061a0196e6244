import type { GraphNode } from '../../../app/contracts/explain/graph.ts';
import { clamp, type MeasureText, type Size } from '../../../app/shared/diagram/geometry.ts';
import { LINE, Typesetter, type Words } from '../../../app/shared/map/typesetter.ts';
import type { DrawnNode } from './apps.ts';
import { appText, failureOf, healthOfApp, objectText, statusWords } from './card-text.ts';
import { CARDS, CELLS, placePods, ROWS, SMALL_CELLS, tileWidth, type Density, type PlacedPod } from './pod-grid.ts';
import type { Block } from './grouping.ts';
import { chipsHeight, chipsOf, chipWidth, type Chip } from './labels.ts';

export type GraphPod = GraphNode & {
  readonly name: string;
  readonly namespace: string;
  readonly chips: readonly Chip[];
};

export interface SizedBlock extends Block, Size {
  readonly heading: string;
  /** What a card says under its name, line by line. */
  readonly lines: readonly Words[];
  /** A card's labels. Each Pod has its own. */
  readonly chips: readonly Chip[];
  /** Relative to the block. */
  readonly pods: readonly PlacedPod<GraphPod>[];
}

/** These follow the styles of cards.css. */
const CARD = {
  chrome: 18,
  icon: 16,
  minWidth: 120,
  maxWidth: 336,
  height: 39,
  appHeight: 42,
  textWidth: 176,
  chipWidth: 210,
};
const MAX_LINES = { card: 9, failure: 3 };
const STACK = { padding: 4, header: 19, minWidth: 150, maxWidth: 340 };
/** Widths change in steps, so that a new status or random suffix rarely moves anything. */
const WIDTH_STEP = 8;
const roundUp = (width: number): number => Math.ceil(width / WIDTH_STEP) * WIDTH_STEP;

export interface BlockOptions {
  readonly nameAllPods: boolean;
  /** Saves height, for a short view. */
  readonly isCompact?: boolean;
  /** Set to show labels: the keys that kubectl's selector tests, if there is one. */
  readonly labelKeys?: readonly string[] | undefined;
  /** Set for a cell of the grid. */
  readonly cellWidth?: number | undefined;
  readonly measure: MeasureText;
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
    const node = block.members[0]!;
    const chips = chipsFor(node.app?.members.find(({ ref }) => ref.kind === 'Pod') ?? node);
    return { ...block, ...cardFace(node, chips, options, minWidth), pods: [], chips };
  }
  const density = densityFor(block.members.length, options);
  const pods = block.members.map((node) => ({
    ...node,
    name: node.ref.name,
    namespace: node.ref.namespace ?? '',
    status:
      density.form === 'card' && node.health === 'ready' && node.image ? `${node.status} · ${node.image}` : node.status,
    chips: density.form === 'cell' ? [] : chipsFor(node),
  }));
  const heading = podsHeading(block, density);
  const gridWidth = density.form === 'cell' ? Math.sqrt(2 * pods.length) * (density.height + density.gap) : 0;
  const textWidth = Math.max(tileWidth(pods, measure), measure(heading, 'caption') + CARD.icon + STACK.padding * 2);
  const innerWidth = Math.max(gridWidth, clamp(textWidth, STACK.minWidth, STACK.maxWidth));
  const width = options.cellWidth ?? Math.max(minWidth, roundUp(innerWidth + 2 * STACK.padding));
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
    lines: [],
    pods: placed,
    chips: [],
  };
}

function densityFor(count: number, { nameAllPods, isCompact, labelKeys }: BlockOptions): Density {
  if (count <= (isCompact || labelKeys ? 2 : 4)) return CARDS;
  if (count <= 10 || nameAllPods) return ROWS;
  return count <= 100 ? CELLS : { ...SMALL_CELLS, problemCards: 1 };
}

function cardFace(
  node: DrawnNode,
  chips: readonly Chip[],
  { measure, cellWidth }: BlockOptions,
  minWidth: number,
): Size & Pick<SizedBlock, 'heading' | 'lines'> {
  const { app, ref, detail } = node;
  const heading = detail ? `${ref.kind} · ${detail}` : ref.kind;
  // A chip says the selector.
  const text = objectText(node).filter(
    (words) => !chips.some((chip) => chip.text === words.text.replaceAll(', ', ',')),
  );
  const wanted = Math.max(
    measure(heading, 'caption') + 2 * CARD.icon,
    measure(ref.name, 'title'),
    ...text.map((words) => Math.min(CARD.textWidth, measure(words.text, 'caption'))),
    ...chips.map((chip) => Math.min(CARD.chipWidth, chipWidth(chip, measure))),
  );
  const width = cellWidth ?? Math.max(minWidth, roundUp(clamp(wanted + CARD.chrome, CARD.minWidth, CARD.maxWidth)));
  const inner = width - CARD.chrome;
  const wrapped = (all: readonly Words[], most: number): Words[] => {
    const runs = new Typesetter(measure).paragraph(all, { x: 0, y: 0, width: inner });
    return runs.length > most
      ? [...runs.slice(0, most - 1), { ...runs[most - 1]!, text: `${runs[most - 1]!.text} …` }]
      : runs;
  };
  const failure = app && failureOf(app);
  const whileWorking = app ? appText(app) : wrapped(text, MAX_LINES.card);
  const lines = failure
    ? wrapped([statusWords({ status: failure, health: healthOfApp(app) })], MAX_LINES.failure)
    : whileWorking;
  const height = (app ? CARD.appHeight : CARD.height) + lines.length * LINE + chipsHeight(chips, inner, measure);
  return { width, height, heading, lines };
}

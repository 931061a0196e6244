// Where the boxes of the overview stand before any Pod is placed.
import { bottom, center, clamp, right, type Box, type Size } from '../../diagram/geometry.ts';
import { clientColumn } from './layout-control-plane.ts';
import { CONTROL_PLANE, MARGIN, NODE_GAP, type Edge } from './layout-types.ts';

const PADDING = 10;
const HEADING = 28;
/** Above the nodes, for the lines from the control plane and the object on them. */
const LANE = 48;
const STACKED_LANE = 34;
const CARD_HEIGHT = 36;
/** The control plane's name, caption and button. */
const TITLE = { width: 156, height: 88 };
/** In a narrower view, nodes beside the control plane would cut their Pods' names. */
const STACKED_BELOW = 700;
const STACKED_MIN_HEIGHT = 280;

export interface OverviewShape {
  readonly frame: Box;
  readonly you: Box;
  readonly controlPlane: Box;
  /** Inside the control plane, for the Pods that have no node. */
  readonly waiting: Box;
  /** One for each worker. */
  readonly columns: readonly Box[];
  readonly edges: readonly Edge[];
}

export function overviewShape(size: Size, workers: readonly string[]): OverviewShape {
  const client = clientColumn(size.width);
  const x = client.clusterX + 8;
  const frame = { x, y: 2, width: size.width - MARGIN - x, height: size.height - MARGIN };
  const inner = {
    x: x + PADDING,
    y: frame.y + HEADING,
    width: frame.width - 2 * PADDING,
    height: frame.height - HEADING - PADDING,
  };
  const isStacked = size.width < STACKED_BELOW && size.height >= STACKED_MIN_HEIGHT;
  const { request, ...shape } = (isStacked ? stacked : sideBySide)(inner, workers);
  const you = { x: MARGIN, y: center(shape.controlPlane).y - 16, width: client.width, height: 32 };
  const points = [right(you), inner.x].map((end) => ({ x: end, y: center(you).y }));
  return { ...shape, frame, you, edges: [{ from: 'you', to: CONTROL_PLANE, points, slot: request }, ...shape.edges] };
}

/** `request` is the place of the object that kubectl sends. */
type Inside = Omit<OverviewShape, 'frame' | 'you'> & { readonly request: Box };

function columnsIn(area: Box, count: number): Box[] {
  const pitch = (area.width + NODE_GAP) / count;
  return Array.from({ length: count }, (_, index) => ({ ...area, x: area.x + index * pitch, width: pitch - NODE_GAP }));
}

function sideBySide(inner: Box, workers: readonly string[]): Inside {
  const controlPlane = { ...inner, width: clamp(inner.width * 0.266, 136, 220) };
  const inside = { x: inner.x + 6, width: controlPlane.width - 12 };
  const middle = center(controlPlane).y;
  const waitingY = middle + TITLE.height / 2;
  const x = right(controlPlane) + 28;
  const area = { x, y: inner.y + LANE, width: right(inner) - x, height: inner.height - LANE };
  const columns = columnsIn(area, workers.length);
  const laneY = inner.y + 4 + PADDING;
  const edges = columns.map((column, index): Edge => {
    const lineX = Math.round(column.x + 24);
    const points = [
      { x: lineX, y: column.y },
      { x: lineX, y: laneY },
      { x: right(controlPlane), y: laneY },
    ];
    const slot = { x: lineX + 10, y: laneY + 6, width: column.width - 34, height: 22 };
    return { from: `node/${workers[index]}`, to: CONTROL_PLANE, points, slot };
  });
  return {
    controlPlane,
    columns,
    edges,
    waiting: { ...inside, y: waitingY, height: Math.max(CARD_HEIGHT, bottom(inner) - 6 - waitingY) },
    request: { ...inside, y: Math.max(inner.y + 4, middle - TITLE.height / 2 - CARD_HEIGHT - 8), height: CARD_HEIGHT },
  };
}

function stacked(inner: Box, workers: readonly string[]): Inside {
  const controlPlane = { ...inner, height: TITLE.height };
  const y = bottom(controlPlane) + STACKED_LANE;
  const columns = columnsIn({ ...inner, y, height: bottom(inner) - y }, workers.length);
  const besideTitle = { x: inner.x + TITLE.width, width: inner.width - TITLE.width - 6, height: CARD_HEIGHT };
  const edges = columns.map((column, index): Edge => {
    const x = Math.round(column.x + 14);
    const points = [y, bottom(controlPlane)].map((end) => ({ x, y: end }));
    const slot = { x: x + 10, y: y - 28, width: column.width - 24, height: 22 };
    return { from: `node/${workers[index]}`, to: CONTROL_PLANE, points, slot };
  });
  return {
    controlPlane,
    columns,
    edges,
    waiting: { ...besideTitle, y: bottom(controlPlane) - CARD_HEIGHT - 6 },
    request: { ...besideTitle, y: inner.y + 6 },
  };
}

// The left side: the first machine of the control plane in full, and the others under it.
import { bottom, center, right, sum, type Box } from '../../diagram/geometry.ts';
import type { DrawnNode } from '../../diagram/nodes.ts';
import { gridFor, heightOf, POD_HEIGHT, seatBox, type Grid } from './grid.ts';
import { agentsInLine, headerOf } from './node-places.ts';
import type { PlacedNode } from './nodes.ts';

const GAP = 6;
const PADDING = 8;
const HEADER = 28;
const AGENTS_HEIGHT = 20;
/** The larger one holds the name without turning it. */
export const API_WIDTH = { bar: 24, large: 104 } as const;
/** Under etcd's title, at least the count of its objects fits. */
const LEAST_BODY = 114;
/** A DaemonSet's Pod and its replacement have the same size. */
const LEAST_SEATS = 2;

export interface Plane {
  readonly controlPlane: Box;
  readonly apiServer: Box;
  /** For etcd and the other components. */
  readonly planeBody: Box;
  readonly machines: readonly PlacedNode[];
}

/** @param nodes none if the cluster hides its control plane, or runs it on its only node */
export function placePlane(
  nodes: readonly DrawnNode[],
  seatsOn: (node: string) => number,
  area: Box,
  isLarge: boolean,
): Plane {
  const apiWidth = isLarge ? API_WIDTH.large : API_WIDTH.bar;
  const innerWidth = area.width - apiWidth - (isLarge ? 5 : 3) * PADDING;
  const grids = nodes.map(({ name }) => gridOf(seatsOn(name), innerWidth, area.height / (3 * nodes.length)));
  const heights = grids.map((grid) => HEADER + AGENTS_HEIGHT + 2 + (grid.rows > 0 ? heightOf(grid) + 4 : 0));
  const [own = HEADER + 4, ...others] = heights;
  const height = Math.max(own + LEAST_BODY, area.height - sum(others) - others.length * GAP);
  const controlPlane = { ...area, height };
  const top = area.y + HEADER;
  let { y } = area;
  const machines = nodes.map((node, index) => {
    const box = { ...area, y, height: index === 0 ? height : heights[index]! };
    y = bottom(box) + GAP;
    return placeMachine(node, box, innerWidth, grids[index]!);
  });
  return {
    controlPlane,
    apiServer: { x: right(area) - apiWidth - 6, y: top, width: apiWidth, height: height - HEADER - 4 },
    planeBody: { x: area.x + PADDING, y: top, width: innerWidth, height: height - own - 5 },
    machines,
  };
}

function gridOf(seats: number, width: number, mostHeight: number): Grid {
  const height = seats <= LEAST_SEATS ? POD_HEIGHT.brief : Math.min(mostHeight, 10 * seats + 10);
  const grid = gridFor({ width, height }, Math.max(LEAST_SEATS, seats));
  return { ...grid, rows: Math.ceil(seats / grid.columns) };
}

function placeMachine(node: DrawnNode, box: Box, width: number, grid: Grid): PlacedNode {
  const x = box.x + PADDING;
  const agentWidth = width >= 196 ? Math.floor(width / 3) - 2 : AGENTS_HEIGHT - 2;
  const y = bottom(box) - AGENTS_HEIGHT - 4;
  const first = { x: x + width - 3 * agentWidth - 4, y, width: agentWidth, height: AGENTS_HEIGHT - 2 };
  const height = Math.max(0, heightOf(grid));
  const podArea = { x, y: y - 3 - height, width, height };
  return {
    node,
    form: 'plane',
    box,
    ...headerOf(box),
    agents: agentsInLine(first, 2),
    podArea,
    seats: Array.from({ length: grid.rows * grid.columns }, (_, seat) => seatBox(grid, podArea, seat)),
    wireY: center(first).y,
  };
}

import { bottom, center, clamp, right, sum, type Box, type Point, type Size } from '../../diagram/geometry.ts';
import { groupBy } from '../../diagram/group-by.ts';
import type { DrawnNode } from '../../diagram/nodes.ts';
import type { DrawnPod } from '../../diagram/workloads.ts';
import type { Contents } from '../contents.ts';
import type { SceneInput } from '../input.ts';
import { gridFor, seatBox, shareOfSeat, type Grid } from './grid.ts';
import { headerOf } from './node-places.ts';
import { placeWorkers, type PlacedNode } from './nodes.ts';
import { placePlane, type Plane } from './plane.ts';
import { placeReplicatedPlane } from './replicated-plane.ts';

/** The view on a 1366×768 laptop. A smaller one never shrinks the map. */
export const LAPTOP_VIEW: Size = { width: 910, height: 408 };
const MAX_SCALE = 1.5;
const MIN_SIZE: Size = { width: 470, height: 170 };
const MIN_REPLICATED_WIDTH = 820;
const MARGIN = 8;
const WIDE_FROM = 780;
/** From here on, the lane holds a message. */
const WIDE_LANE_FROM = 640;
/** In a narrower map, a large control plane would cost the workers' components their names. */
const LARGE_PLANE_FROM = 830;
export const TRAY_TITLE = 19;
export const WAITING_HEIGHT = 88;

export interface Layout extends Size, Omit<Plane, 'machines'> {
  readonly isWide: boolean;
  /** Several nodes run the control plane, and the bar is their load balancer. */
  readonly isReplicated: boolean;
  readonly client: Box;
  /** From kubectl to the API server. */
  readonly clientWire: readonly Point[];
  /** The node that is drawn around the control plane. A managed cluster lists none. */
  readonly host: string | undefined;
  /** Between the control plane and the nodes. */
  readonly lane: Box;
  /** To the right of the nodes. */
  readonly outside: Box;
  readonly nodes: ReadonlyMap<string, PlacedNode>;
  readonly grid: Grid;
  /** By id. Only a Pod without a node can lack a box. */
  readonly pods: ReadonlyMap<string, Box>;
  /** Around the Pods without a node. */
  readonly tray: Box & { readonly count: number };
}

/** A large view spends a part of its room on larger things, and most on more of them. */
export function scaleFor({ width, height }: Size): number {
  return clamp(Math.min(width / LAPTOP_VIEW.width, height / LAPTOP_VIEW.height) ** 0.4, 1, MAX_SCALE);
}

/**
 * ```
 *   control-plane      │ kubectl │ worker
 *   etcd: cards    API │ lane    │ kubelet  Pods  rules │ visitors
 *   components     bar │         │ kubelet  Pods  rules │
 * ```
 * It is not told which overlays are on, so none can move a node or a Pod.
 */
export function layOut(
  contents: Contents,
  input: Pick<SceneInput, 'size' | 'seats' | 'nameAllPods' | 'enlarges'>,
): Layout {
  const isReplicated = contents.instances.length > 0;
  const width = Math.max(isReplicated ? MIN_REPLICATED_WIDTH : MIN_SIZE.width, Math.floor(input.size.width));
  const isWide = width >= WIDE_FROM;
  const rows = { y: MARGIN, height: Math.max(MIN_SIZE.height, Math.floor(input.size.height)) - 2 * MARGIN };
  const isPlaneLarge = input.enlarges === 'control-plane' && !isReplicated && width >= LARGE_PLANE_FROM;
  const singleWidth = isPlaneLarge ? Math.min(width * 0.44, 560) : clamp(width * 0.275, 170, 340);
  const leftWidth = isReplicated ? clamp(width * 0.475, 452, 600) : singleWidth;
  const left = { ...rows, x: MARGIN, width: Math.round(leftWidth) };
  const lane = {
    ...rows,
    x: right(left),
    width: width >= WIDE_LANE_FROM ? Math.round(clamp(width * 0.084, 76, 110)) : 60,
  };
  // On a laptop it holds a load balancer's address.
  const hasWideOutside = isWide && !isPlaneLarge;
  const outsideWidth = hasWideOutside ? Math.round(clamp(width * 0.1035, 80, 110)) : 61;
  // In the narrow column, a label takes the whole width, and would touch the window's edge.
  const outerMargin = hasWideOutside ? 1 : 6;
  const area = { ...rows, x: right(lane), width: width - outsideWidth - right(lane) };

  const { host, onLeft, onRight } = sidesOf(contents.nodes);
  const names = new Set<string | undefined>(contents.nodes.map(({ name }) => name));
  const bound = contents.pods.filter(({ node }) => names.has(node));
  const waiting = contents.pods.filter(({ node }) => !names.has(node));
  const keepsNames = input.nameAllPods === true;
  const seating = input.seats.assign(bound, {
    apart: onLeft.map(({ name }) => name),
    expected: waiting.length + sum(contents.wanted.flatMap(({ rows: slots }) => slots.map(({ missing }) => missing))),
    isReplay: contents.isReplay,
    mayShare: !keepsNames,
    seatsBy(plan) {
      const planned = placeWorkers(onRight, area, plan, keepsNames).grid;
      return planned.columns * planned.rows;
    },
  });
  const seatsOn = (name: string): number =>
    Math.max(0, ...bound.filter(({ node }) => node === name).map(({ id }) => seating.seatOf.get(id)! + 1));
  const { machines, ...plane } = isReplicated
    ? placeReplicatedPlane(onLeft, seatsOn, left, keepsNames)
    : placePlane(onLeft, seatsOn, left, isPlaneLarge);
  const { workers, grid } = placeWorkers(onRight, area, seating.plan, keepsNames);
  const isAlone = host !== undefined && onLeft.length === 0;
  const placed = isAlone ? workers.map((only) => aroundPlane(only, left)) : [...workers, ...machines];
  const nodes = new Map(placed.map((one) => [one.node.name, one]));
  const bySeat = groupBy(bound, ({ id, node }) => `${node} ${seating.seatOf.get(id)}`);
  const seated = [...bySeat.values()].flatMap((together) =>
    together.map(({ id, node }, index): [string, Box] => {
      const { seats, podArea } = nodes.get(node!)!;
      const seat = seating.seatOf.get(id)!;
      return [id, shareOfSeat(seats?.[seat] ?? seatBox(grid, podArea, seat), index, together.length)];
    }),
  );

  const client = { x: Math.round(center(lane).x) - 27, y: isAlone ? 0 : MARGIN + 2, width: 54, height: 21 };
  const entry = isReplicated ? bottom(client) + 11 : plane.apiServer.y + 10;
  const { tray, queued } = placeWaiting(waiting, lane);
  return {
    width,
    height: Math.max(bottom(area), ...placed.map(({ box }) => bottom(box))) + MARGIN,
    isWide,
    isReplicated,
    client,
    clientWire: [
      { x: center(client).x, y: bottom(client) },
      { x: center(client).x, y: entry },
      { x: right(plane.apiServer), y: entry },
    ],
    ...plane,
    host: isReplicated ? undefined : host,
    lane,
    outside: { ...area, x: right(area), width: outsideWidth - outerMargin },
    nodes,
    grid,
    pods: new Map([...seated, ...queued]),
    tray,
  };
}

/** Without workers, the machines of the control plane run the Pods, and need the room on the right for them. */
function sidesOf(nodes: readonly DrawnNode[]): { host?: string; onLeft: DrawnNode[]; onRight: DrawnNode[] } {
  const first = nodes.find(({ role }) => role === 'control-plane');
  const workers = nodes.filter(({ role }) => role === 'worker');
  if (first && nodes.length === 1) return { host: first.name, onLeft: [], onRight: [first] };
  if (!first || workers.length === 0) return { onLeft: [], onRight: [...nodes] };
  const others = nodes.filter((node) => node !== first && node.role !== 'worker');
  return { host: first.name, onLeft: [first, ...others], onRight: workers };
}

/** A cluster's only machine holds both halves. */
function aroundPlane(row: PlacedNode, plane: Box): PlacedNode {
  return { ...row, box: { ...row.box, x: plane.x, width: right(row.box) - plane.x }, header: headerOf(plane).header };
}

function placeWaiting(pods: readonly DrawnPod[], lane: Box): { tray: Layout['tray']; queued: [string, Box][] } {
  const y = lane.y + (lane.height >= 280 ? 104 : 62);
  const room = { x: lane.x + 2, y, width: lane.width - 4, height: bottom(lane) - y };
  const area = { x: room.x + 1, y: y + TRAY_TITLE, width: room.width - 2, height: room.height - TRAY_TITLE - 3 };
  const height = Math.min(WAITING_HEIGHT, Math.floor(area.height / Math.max(1, pods.length)));
  const upright: Grid = { columns: 1, rows: pods.length, width: area.width, height, gap: { x: 0, y: 0 } };
  const grid = height >= 76 ? upright : gridFor(area, pods.length);
  const queued = pods
    .map(({ id }, index): [string, Box] => [id, seatBox(grid, area, index)])
    .filter(([, box]) => bottom(box) <= bottom(area));
  const end = bottom(queued.at(-1)?.[1] ?? seatBox(grid, area, 0)) + 3;
  return { tray: { ...room, height: end - y, count: pods.length }, queued };
}

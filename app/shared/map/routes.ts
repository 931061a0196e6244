// Lines run between the rows of Pods, never through one.
import type { TraceInstances } from '../../contracts/trace/index.ts';
import { bottom, center, clamp, right, sharedArea, type Box, type Point } from '../diagram/geometry.ts';
import { kindOf } from '../diagram/parts.ts';
import { API_SERVER, itemIdOf } from './identity.ts';
import { isUpright } from './layout/grid.ts';
import type { Layout } from './layout/layout.ts';
import type { Sheet } from './sheet.ts';

/** A line keeps out of the box, except to touch its figure. */
export interface Anchor extends Box {
  readonly figure?: Box;
}

/** Above a box, in the gap to the row before. */
const CHANNEL = 4;

export const channelAbove = (box: Box): number => box.y - (box.height >= 112 ? 10 : isUpright(box) ? 7 : CHANNEL);

/** From an upright line at `x` to a box: straight if nothing is in the way, else over the top of its row. */
export function approach(sheet: Sheet, x: number, anchor: Anchor): Point[] {
  const { isReplicated, planeBody, apiServer } = sheet.layout;
  if (isReplicated && right(anchor) < apiServer.x)
    return anchor.x < right(planeBody) ? betweenMachines(sheet.layout, x, anchor) : fromAbove(sheet, x, anchor);
  const { figure = anchor } = anchor;
  const sideOf = (box: Box): number => (x < anchor.x ? box.x : right(box));
  const side = sideOf(anchor);
  const y = Math.round(center(figure).y);
  const between = { x: Math.min(x, side) + 1, y: y - 1, width: Math.abs(side - x) - 2, height: 2 };
  const crossesTile = [...sheet.layout.nodes.values()].some(
    ({ form, box }) => form === 'tile' && sharedArea(box, between) > 0 && sharedArea(box, anchor) === 0,
  );
  // A line from a card passes under the API server, as every change does.
  if (anchor.x >= sheet.layout.lane.x && (crossesTile || !sheet.isFree(between))) return fromAbove(sheet, x, anchor);
  const isTextInTheWay = Math.abs(sideOf(figure) - side) > anchor.width / 2;
  return [
    { x, y },
    { x: isTextInTheWay ? side : sideOf(figure), y },
  ];
}

/** To a card, through the nearest gap between the control plane's nodes. */
function betweenMachines({ nodes, planeBody }: Layout, x: number, card: Box): Point[] {
  const { y } = center(card);
  const gaps = [...nodes.values()].filter(({ instances }) => instances).map(({ box }) => bottom(box) + 5);
  const gap = gaps.reduce((best, one) => (Math.abs(one - y) < Math.abs(best - y) ? one : best));
  const turn = right(planeBody) + 2;
  return [
    { x, y: gap },
    { x: turn, y: gap },
    { x: turn, y },
    { x: right(card), y },
  ];
}

/** Along the top of a box's row, and down onto its figure. */
export function fromAbove(sheet: Sheet, x: number, anchor: Anchor): Point[] {
  const tile = [...sheet.layout.nodes.values()].find(({ form, box }) => form === 'tile' && sharedArea(box, anchor) > 0);
  if (tile) return fromBelow(x, tile.box, anchor);
  const { figure = anchor } = anchor;
  const y = channelAbove(anchor);
  return [
    { x, y },
    { x: center(figure).x, y },
    { x: center(figure).x, y: figure.y + 1 },
  ];
}

/** Across the lane to the API server's bar, which it meets as near to `entryY` as the bar reaches. */
export function toApiServer({ apiServer, lane }: Layout, from: Point, entryY = from.y): Point[] {
  const y = clamp(entryY, apiServer.y + 10, bottom(apiServer) - 10);
  const x = from.x > lane.x ? right(lane) - 6 : lane.x + 8;
  const bend =
    y === from.y
      ? []
      : [
          { x, y: from.y },
          { x, y },
        ];
  return [from, ...bend, { x: right(apiServer), y }];
}

/** Tiles stand side by side, so a line passes under their row and crosses no other node. */
function fromBelow(x: number, tile: Box, box: Box): Point[] {
  const y = bottom(tile) + CHANNEL / 2;
  const riseX = center(box).x;
  return [
    { x, y },
    { x: riseX, y },
    { x: riseX, y: Math.min(bottom(box), bottom(tile) - 2 * CHANNEL) },
  ];
}

/** From one box to another, by way of an upright line at `x`. */
export function routeVia(sheet: Sheet, from: Anchor, x: number, to: Anchor): Point[] {
  return [...approach(sheet, x, from).toReversed(), ...approach(sheet, x, to)];
}

/** The way of a message between two components, in its direction. Undefined if one of them is not drawn. */
export function wireBetween(
  wires: ReadonlyMap<string, readonly Point[]>,
  from: string,
  to: string,
  { server, client = server }: TraceInstances = {},
): readonly Point[] | undefined {
  const [start, end] = [from, to].map((id) => (kindOf(id) === 'etcd' ? 'etcd' : itemIdOf(id)));
  if (start === API_SERVER && end !== API_SERVER) return wireBetween(wires, to, from, { server, client })?.toReversed();
  if (end !== API_SERVER) return wireOf(wires, start!, end!);
  const node = start === 'etcd' ? server : client;
  const local = wires.get(`${start}/${node} ${end}/${node}`) ?? wires.get(`${start} ${end}/${server}`);
  const toBar = wires.get(`${start} ${end}`);
  const toServer = wireOf(wires, end, `${end}/${server}`);
  if (local || !toBar || !toServer) return local ?? toBar;
  // Beside the load balancer, whose bar would hide the line.
  const x = toServer[0]!.x - CHANNEL;
  return [...toBar, { x, y: toBar.at(-1)!.y }, { x, y: toServer[0]!.y }, ...toServer.slice(1)];
}

/** The wire between two items, in this direction. */
export function wireOf(
  wires: ReadonlyMap<string, readonly Point[]>,
  from: string,
  to: string,
): readonly Point[] | undefined {
  return wires.get(`${from} ${to}`) ?? wires.get(`${to} ${from}`)?.toReversed();
}

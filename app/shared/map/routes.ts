// Lines run between the rows of Pods, never through one.
import { bottom, center, clamp, right, sharedArea, type Box, type Point } from '../diagram/geometry.ts';
import { kindOf } from '../diagram/parts.ts';
import { itemIdOf } from './identity.ts';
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
): readonly Point[] | undefined {
  const [start, end] = [from, to].map((id) => (kindOf(id) === 'etcd' ? 'etcd' : itemIdOf(id)));
  return wires.get(`${start} ${end}`) ?? wires.get(`${end} ${start}`)?.toReversed();
}

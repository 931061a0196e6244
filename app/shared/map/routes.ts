// Lines run between the rows of Pods, never through one.
import { bottom, center, right, sharedArea, type Box, type Point } from '../diagram/geometry.ts';
import { kindOf } from '../diagram/parts.ts';
import { itemIdOf } from './identity.ts';
import type { Sheet } from './sheet.ts';

/** Above a box, in the gap to the row before. */
const CHANNEL = 4;

/** From an upright line at `x` to a box: straight if nothing is in the way, else over the top of its row. */
export function approach(sheet: Sheet, x: number, box: Box): Point[] {
  const isFromLeft = x < box.x;
  const side = isFromLeft ? box.x : right(box);
  const y = Math.round(center(box).y);
  const between = { x: Math.min(x, side) + 1, y: y - 1, width: Math.abs(side - x) - 2, height: 2 };
  // A line from a card passes under the API server, as every change does.
  if (box.x < sheet.layout.lane.x || sheet.isFree(between))
    return [
      { x, y },
      { x: side, y },
    ];
  const tile = [...sheet.layout.nodes.values()].find((node) => node.form === 'tile' && sharedArea(node.box, box) > 0);
  if (tile) return fromBelow(x, tile.box, box);
  const inset = Math.min(11, box.width / 2);
  const dropX = isFromLeft ? side + inset : side - inset;
  return [
    { x, y: box.y - CHANNEL },
    { x: dropX, y: box.y - CHANNEL },
    { x: dropX, y: box.y + Math.min(8, box.height / 5) },
  ];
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
export function routeVia(sheet: Sheet, from: Box, x: number, to: Box): Point[] {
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

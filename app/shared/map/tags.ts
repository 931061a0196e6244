// Short notes that stand beside what they are about, and cover nothing but lines.
import { bottom, center, grown, right, sharedArea, sum, type Box, type Point, type Size } from '../diagram/geometry.ts';
import type { Item, Link, TextRun } from './item.ts';
import { isSolid, type Sheet } from './sheet.ts';
import type { Words } from './typesetter.ts';

export interface Tag extends Pick<Item, 'id' | 'target' | 'hue' | 'state' | 'origin' | 'aliases' | 'place'> {
  readonly near: Point;
  /** The ids of items. A line leads to the first that it can reach without crossing a label or a figure. */
  readonly tiedTo?: readonly string[];
  readonly keepsOff?: readonly Box[];
  /** It stands on these only where there is no other room. */
  readonly avoids?: readonly Box[];
  readonly lines: readonly Words[];
}

interface Obstacles {
  readonly solids: readonly Box[];
  readonly lines: readonly Box[];
}

interface Place {
  readonly box: Box;
  readonly cost: number;
}

const PADDING = { x: 5, y: 2 };
/** The last three fit into the lane. */
const TEXT_WIDTHS = [400, 250, 170, 120, 72, 66, 52];
const STEP = 4;
const REACH = { x: 280, y: 140 };
/** In pixels of distance from its subject. */
const COST = { coveredPixel: 0.4, line: 14, shortenedWord: 80 };

const OFFSETS = { x: stepsWithin(REACH.x), y: stepsWithin(REACH.y) };

/** The nearest first, so that a search can end once distance alone costs more than its best place. */
function stepsWithin(reach: number): number[] {
  const steps = Array.from({ length: (2 * reach) / STEP + 1 }, (_, index) => index * STEP - reach);
  return steps.sort((a, b) => Math.abs(a) - Math.abs(b));
}

export function placeTags(sheet: Sheet): void {
  for (const { near, lines, tiedTo, keepsOff, avoids = [], ...tag } of sheet.tags) {
    const surroundings = grown({ ...near, width: 0, height: 0 }, 2 * REACH.x);
    const isNear = (box: Box): boolean => sharedArea(box, surroundings) > 0;
    const obstacles = {
      solids: solidsOn(sheet)
        .concat(keepsOff ?? [])
        .filter(isNear),
      lines: linesOn(sheet).concat(avoids).filter(isNear),
    };
    const best = bestShape(lines, near, obstacles, sheet);
    // A full map drops its notes. The list has room for all.
    if (!best) continue;
    const { box, texts } = best;
    if (tiedTo) tie(tag, box, tiedTo, sheet);
    sheet.add({
      ...tag,
      name: lines[0]!.text,
      shape: 'tag',
      box,
      texts,
      label: lines
        .map(({ text }) => text)
        .filter(Boolean)
        .join(': '),
    });
  }
}

function tie({ id, hue }: Pick<Tag, 'id' | 'hue'>, box: Box, targets: readonly string[], sheet: Sheet): void {
  const items = [...sheet.items.values()];
  for (const to of targets) {
    const points = tieFrom(center(box), sheet.items.get(to)!);
    if (items.some((item) => item.id !== to && crosses(points, item))) continue;
    return sheet.link({ id: `tie/${id}`, from: id, verb: 'applies to', to, points, state: 'used', hue });
  }
}

type Face = Pick<Item, 'box' | 'figure' | 'texts'>;

export function crosses(points: readonly Point[], { box, figure, texts = [] }: Face): boolean {
  const parts = [...texts, ...(figure ? [figure] : [])].map((part) => within(box, part));
  return segmentsOf({ points }).some((segment) => parts.some((part) => sharedArea(segment, part) > 0));
}

const within = (outer: Box, part: Box): Box => ({ ...part, x: outer.x + part.x, y: outer.y + part.y });

/** From above or below, it ends at the middle of the item. From the side, it goes around the labels to the figure. */
export function tieFrom(start: Point, { box, figure, texts = [] }: Face): Point[] {
  const { x } = center(box);
  const underLabels = box.y + Math.max(0, ...texts.map(bottom)) + 1;
  if (start.y <= box.y || start.y >= underLabels)
    return [start, { x, y: start.y }, { x, y: start.y <= box.y ? box.y : underLabels }];
  const target = figure ? within(box, figure) : box;
  const sideOf = (one: Box): number => (start.x < x ? one.x : right(one));
  const { y } = center(target);
  return [start, { x: sideOf(box), y: start.y }, { x: sideOf(box), y }, { x: sideOf(target), y }];
}

function solidsOn({ items }: Sheet): Box[] {
  const boxes = [...items.values()].flatMap((item): Box[] => {
    if (isSolid(item)) return [item.box];
    return (item.texts ?? []).map((text) => within(item.box, text));
  });
  // Objects of one shape are several times faster to search.
  return boxes.map(({ x, y, width, height }) => ({ x, y, width, height }));
}

function linesOn({ links }: Sheet): Box[] {
  return [...links.values()].filter(({ state }) => state !== 'wire' && state !== 'cut').flatMap(segmentsOf);
}

export function segmentsOf({ points }: Pick<Link, 'points'>): Box[] {
  return points.slice(1).map((to, index) => {
    const from = points[index]!;
    const corner = { x: Math.min(from.x, to.x), y: Math.min(from.y, to.y) };
    return grown({ ...corner, width: Math.abs(to.x - from.x), height: Math.abs(to.y - from.y) }, 2);
  });
}

function bestShape(
  lines: readonly Words[],
  near: Point,
  obstacles: Obstacles,
  { type, layout }: Sheet,
): (Place & { texts: TextRun[] }) | undefined {
  let best: ReturnType<typeof bestShape>;
  let triedWidth = Infinity;
  for (const width of TEXT_WIDTHS) {
    // The text would break as it did before.
    if (width >= triedWidth) continue;
    const texts = type.paragraph(lines, { ...PADDING, width });
    const size = {
      width: Math.max(0, ...texts.map(right)) + PADDING.x,
      height: Math.max(0, ...texts.map(bottom)) + PADDING.y,
    };
    triedWidth = size.width - 2 * PADDING.x;
    const shortened = texts.filter(({ text }) => text.includes('…')).length;
    const ofText = texts.length * COST.line + shortened * COST.shortenedWord;
    const centered = { x: Math.round(near.x - size.width / 2), y: Math.round(near.y - size.height / 2), ...size };
    const place = bestPlace(centered, obstacles, layout, (best?.cost ?? Infinity) - ofText);
    if (place) best = { box: place.box, texts, cost: place.cost + ofText };
  }
  return best;
}

/** Row by row, because few obstacles reach into any one. Undefined: no place costs less than `limit`. */
function bestPlace({ x, y, width, height }: Box, obstacles: Obstacles, map: Size, limit: number): Place | undefined {
  let best: Place | undefined;
  for (const dy of OFFSETS.y) {
    const top = y + dy;
    const rise = 1.5 * Math.abs(dy);
    if (rise >= (best?.cost ?? limit)) break;
    if (top < 0 || top + height > map.height) continue;
    const isInRow = (box: Box): boolean => box.y < top + height && bottom(box) > top;
    const solids = obstacles.solids.filter(isInRow);
    const lines = obstacles.lines.filter(isInRow);
    for (const dx of OFFSETS.x) {
      const left = x + dx;
      const distance = Math.sqrt(dx * dx + rise * rise);
      if (distance >= (best?.cost ?? limit)) break;
      if (left < 0 || left + width > map.width) continue;
      if (solids.some((solid) => solid.x < left + width && right(solid) > left)) continue;
      const box = { x: left, y: top, width, height };
      const cost = distance + COST.coveredPixel * sum(lines.map((line) => sharedArea(box, line)));
      if (cost < (best?.cost ?? limit)) best = { box, cost };
    }
  }
  return best;
}

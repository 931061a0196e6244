// Short notes that stand beside what they are about, and cover nothing but lines.
import { bottom, center, grown, right, sharedArea, sum, type Box, type Point, type Size } from '../diagram/geometry.ts';
import type { Item, Link } from './item.ts';
import { isSolid, type Sheet } from './sheet.ts';
import type { Words } from './typesetter.ts';

export interface Tag extends Pick<Item, 'id' | 'target' | 'hue' | 'state' | 'origin' | 'aliases' | 'place'> {
  readonly near: Point;
  /** The id of an item, to which a line leads from wherever the note finds room. */
  readonly tiedTo?: string;
  readonly keepsOff?: Box | undefined;
  readonly lines: readonly Words[];
}

interface Obstacles {
  readonly solids: readonly Box[];
  readonly lines: readonly Box[];
}

const PADDING = { x: 5, y: 2 };
/** The last one fits into the lane. */
const TEXT_WIDTHS = [400, 250, 170, 120, 66];
const STEP = 4;
const REACH = { x: 240, y: 140 };
/** In pixels of distance from its subject. */
const COST = { coveredPixel: 0.4, line: 14, shortenedWord: 160 };

/** The nearest first, so that the search can end at the first place that covers nothing. */
const OFFSETS = stepsWithin(REACH.y)
  .flatMap((dy) => stepsWithin(REACH.x).map((dx) => ({ dx, dy, distance: Math.hypot(dx, 1.5 * dy) })))
  .sort((a, b) => a.distance - b.distance);

function stepsWithin(reach: number): number[] {
  return Array.from({ length: (2 * reach) / STEP + 1 }, (_, index) => index * STEP - reach);
}

export function placeTags(sheet: Sheet): void {
  for (const { near, lines, tiedTo, keepsOff, ...tag } of sheet.tags) {
    const surroundings = grown({ ...near, width: 0, height: 0 }, 2 * REACH.x);
    const isNear = (box: Box): boolean => sharedArea(box, surroundings) > 0;
    const obstacles = {
      solids: solidsOn(sheet)
        .concat(keepsOff ?? [])
        .filter(isNear),
      lines: linesOn(sheet).filter(isNear),
    };
    const choices = TEXT_WIDTHS.map((width) => {
      const texts = sheet.type.paragraph(lines, { ...PADDING, width });
      const size = {
        width: Math.max(0, ...texts.map(right)) + PADDING.x,
        height: Math.max(0, ...texts.map(bottom)) + PADDING.y,
      };
      const { box, cost } = bestPlace(size, near, obstacles, sheet.layout);
      const shortened = texts.filter(({ text }) => text.includes('…')).length;
      return { box, texts, cost: cost + texts.length * COST.line + shortened * COST.shortenedWord };
    });
    const { box, texts, cost } = choices.reduce((best, choice) => (choice.cost < best.cost ? choice : best));
    // A full map drops its notes. The list has room for all.
    if (cost === Infinity) continue;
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

function tie({ id, hue }: Pick<Tag, 'id' | 'hue'>, box: Box, to: string, sheet: Sheet): void {
  const { box: other, texts = [] } = sheet.items.get(to)!;
  const { x } = center(other);
  const y = box.y < other.y ? other.y : other.y + Math.max(0, ...texts.map(bottom)) + 1;
  const points = [center(box), { x, y: center(box).y }, { x, y }];
  sheet.link({ id: `tie/${id}`, from: id, verb: 'applies to', to, points, state: 'used', hue });
}

function solidsOn({ items }: Sheet): Box[] {
  return [...items.values()].flatMap((item): Box[] => {
    if (isSolid(item)) return [item.box];
    return (item.texts ?? []).map((text) => ({ ...text, x: item.box.x + text.x, y: item.box.y + text.y }));
  });
}

function linesOn({ links }: Sheet): Box[] {
  return [...links.values()].filter(({ state }) => state !== 'wire' && state !== 'cut').flatMap(segmentsOf);
}

function segmentsOf({ points }: Link): Box[] {
  return points.slice(1).map((to, index) => {
    const from = points[index]!;
    const corner = { x: Math.min(from.x, to.x), y: Math.min(from.y, to.y) };
    return grown({ ...corner, width: Math.abs(to.x - from.x), height: Math.abs(to.y - from.y) }, 2);
  });
}

function bestPlace(size: Size, near: Point, { solids, lines }: Obstacles, map: Size): { box: Box; cost: number } {
  let best = { box: { x: 0, y: 0, ...size }, cost: Infinity };
  for (const { dx, dy, distance } of OFFSETS) {
    if (distance >= best.cost) break;
    const box = { x: Math.round(near.x - size.width / 2 + dx), y: Math.round(near.y - size.height / 2 + dy), ...size };
    const isOnMap = box.x >= 0 && box.y >= 0 && right(box) <= map.width && bottom(box) <= map.height;
    if (!isOnMap || solids.some((solid) => sharedArea(box, solid) > 0)) continue;
    const cost = distance + COST.coveredPixel * sum(lines.map((line) => sharedArea(box, line)));
    if (cost < best.cost) best = { box, cost };
  }
  return best;
}

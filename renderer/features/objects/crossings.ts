// Arrows from one island to another. They run at right angles, through the gaps between the cards.
import {
  bottom,
  center,
  pointAlong,
  right,
  roundedPath,
  sharedArea,
  sum,
  type Box,
  type MeasureText,
  type Point,
} from '../../../app/shared/diagram/geometry.ts';
import { VERB_HEIGHT, type Connector } from './connectors.ts';
import { GAP, type BlockBox, type PlacedIsland } from './regions.ts';

export interface Crossing extends Pick<Connector, 'id' | 'relation' | 'state'> {
  readonly from: BlockBox;
  readonly to: BlockBox;
  readonly verbs: readonly string[];
}

type Segment = readonly [Point, Point];

const CLEARANCE = GAP / 2;
/** In pixels of length. */
const COST = { bend: 24, poorEnd: 90 };
/** Only so many gaps near each end are tried, so that a large graph costs little more for each arrow. */
const NEAREST_LANES = 5;

/** Where the verbs of the arrows within the islands stand. */
export function verbBoxes(islands: readonly PlacedIsland[], measure: MeasureText): Box[] {
  return islands.flatMap(({ x, y, content }) =>
    content.connectors.flatMap(({ label }) => {
      if (!label) return [];
      const width = Math.max(...label.verbs.map((verb) => measure(verb, 'caption')));
      const height = VERB_HEIGHT * label.verbs.length;
      return { x: x + label.x - width / 2, y: y + label.y - height / 2, width, height };
    }),
  );
}

export function routeCrossings(
  crossings: readonly Crossing[],
  obstacles: readonly Box[],
  verbsInIslands: readonly Box[],
  measure: MeasureText,
): Connector[] {
  const taken = [...obstacles, ...verbsInIslands];
  const said = new Set<string>();
  const routes = crossings.map(({ from, to }) => route(from, to, obstacles, verbsInIslands));
  return crossings.map(({ id, relation, state, from, verbs }, index) => {
    const points = routes[index]!;
    const text = verbs.join(', ');
    // Arrows that fan out from one card say their verb once.
    const statement = `${from.x} ${from.y} ${text}`;
    const place = said.has(statement) ? undefined : placeOfVerb(points, measure(text, 'caption'), taken);
    if (place) {
      taken.push(place);
      said.add(statement);
    }
    return { id, relation, state, path: roundedPath(points), label: place && { ...center(place), verbs: [text] } };
  });
}

/** The shortest way with few bends that passes through no obstacle and, if it can, no verb. Without one, the shortest. */
export function route(from: BlockBox, to: BlockBox, obstacles: readonly Box[], verbs: readonly Box[] = []): Point[] {
  const ends = [center(from), center(to)];
  const lanes = (axis: 'x' | 'y', farEdge: (box: Box) => number): number[] => {
    const all = [...new Set(obstacles.flatMap((box) => [box[axis] - CLEARANCE, farEdge(box) + CLEARANCE]))];
    const nearest = ends
      .toReversed()
      .flatMap((end) =>
        all.toSorted((a, b) => Math.abs(a - end[axis]) - Math.abs(b - end[axis])).slice(0, NEAREST_LANES),
      );
    return [...new Set([...nearest, Math.min(...all), Math.max(...all)])];
  };
  const [columns, rows] = [lanes('x', right), lanes('y', bottom)];
  const ways = portsOf(from).flatMap(([start, a]) =>
    portsOf(to).flatMap(([end, b]) => [
      ...columns.map((x) => [start, a, { x, y: a.y }, { x, y: b.y }, b, end]),
      ...rows.map((y) => [start, a, { x: a.x, y }, { x: b.x, y }, b, end]),
    ]),
  );
  const ranked = ways
    .map(corners)
    .map((points) => ({ points, cost: costOf(points, from, to) }))
    .sort((a, b) => a.cost - b.cost);
  const firstClearOf = (boxes: readonly Box[]): (typeof ranked)[number] | undefined =>
    ranked.find(
      ({ points }) => !segmentsOf(points).some((segment) => boxes.some((box) => passesThrough(segment, box))),
    );
  return (firstClearOf([...obstacles, ...verbs]) ?? firstClearOf(obstacles) ?? ranked[0]!).points;
}

/** The middle of each side, and a point just outside it. */
function portsOf(box: Box): Segment[] {
  const { x, y } = center(box);
  const port = (at: Point, dx: number, dy: number): Segment => [
    at,
    { x: at.x + dx * CLEARANCE, y: at.y + dy * CLEARANCE },
  ];
  return [
    port({ x: right(box), y }, 1, 0),
    port({ x: box.x, y }, -1, 0),
    port({ x, y: bottom(box) }, 0, 1),
    port({ x, y: box.y }, 0, -1),
  ];
}

function corners(points: readonly Point[]): Point[] {
  const kept: Point[] = [];
  for (const point of points) {
    const [before, last] = [kept.at(-2), kept.at(-1)];
    const isInLine = (axis: 'x' | 'y'): boolean => before?.[axis] === point[axis] && last?.[axis] === point[axis];
    if (isInLine('x') || isInLine('y')) kept.pop();
    kept.push(point);
  }
  return kept;
}

const segmentsOf = (points: readonly Point[]): Segment[] => points.slice(1).map((end, index) => [points[index]!, end]);
const lengthOf = ([a, b]: Segment): number => Math.abs(a.x - b.x) + Math.abs(a.y - b.y);
const isUpright = ([a, b]: Segment): boolean => a.x === b.x;

/** An arrow reads best from side to side, unless another one is there already. */
function costOf(points: readonly Point[], from: BlockBox, to: BlockBox): number {
  const segments = segmentsOf(points);
  const isPoor = (end: Segment, { hasArrows = false }: BlockBox): boolean => isUpright(end) !== hasArrows;
  const poorEnds = Number(isPoor(segments[0]!, from)) + Number(isPoor(segments.at(-1)!, to));
  return Math.round(sum(segments.map(lengthOf))) + segments.length * COST.bend + poorEnds * COST.poorEnd;
}

/** A line along the edge of a box counts too, but not one that ends on it. */
function passesThrough(segment: Segment, box: Box): boolean {
  const [a, b] = segment;
  const [dx, dy] = isUpright(segment) ? [3, 0] : [0, 3];
  const overlapsX = Math.max(a.x, b.x) + dx > box.x && Math.min(a.x, b.x) - dx < right(box);
  return overlapsX && Math.max(a.y, b.y) + dy > box.y && Math.min(a.y, b.y) - dy < bottom(box);
}

function placeOfVerb(points: readonly Point[], width: number, taken: readonly Box[]): Box | undefined {
  return segmentsOf(points)
    .sort((a, b) => Number(isUpright(a)) - Number(isUpright(b)) || lengthOf(b) - lengthOf(a))
    .flatMap((segment) => [0.5, 0.25, 0.75].map((fraction) => pointAlong(segment, fraction)))
    .map(({ x, y }) => ({ x: x - width / 2, y: y - VERB_HEIGHT / 2, width, height: VERB_HEIGHT }))
    .find((box) => taken.every((other) => sharedArea(box, other) === 0));
}

// Places the islands: a region for each namespace, and what is cluster-scoped outside them.
import {
  bottom,
  center,
  clamp,
  right,
  sum,
  type Box,
  type MeasureText,
  type Point,
  type Size,
} from '../../../app/shared/diagram/geometry.ts';
import { groupBy } from '../../../app/shared/diagram/group-by.ts';
import { isSystemNamespace } from '../../../app/shared/namespaces.ts';
import { pointsLeft, type Connector, type PlacedBlock } from './connectors.ts';
import { namespaceOf, type Bundle } from './grouping.ts';

export const GAP = 16;
const MARGIN = 8;
/** These follow the styles of RegionFrame.svelte. */
const REGION = { padding: 10, header: 24, gap: 8, icon: 18 };
const SIDE_GAP = 76;
const CELL = { least: 184, most: 320 };

export interface IslandLayout extends Size {
  readonly id: string;
  /** Relative to the island. */
  readonly blocks: readonly PlacedBlock[];
  readonly connectors: readonly Connector[];
}

export type PlacedIsland = Box & { readonly content: IslandLayout };

export interface BlockBox extends Box {
  /** Those within its island, which use its left and right sides. */
  readonly hasArrows?: boolean;
}

export interface Region extends Box {
  readonly title: string;
  /** Undefined for the place of the cluster-scoped objects, which has no frame. */
  readonly namespace: string | undefined;
}

export interface Packing extends Size {
  readonly islands: readonly PlacedIsland[];
  readonly regions: readonly Region[];
}

interface PackOptions {
  readonly width: number;
  readonly emptyNamespaces: readonly string[];
  /** Set while apps are folded: the islands then stand in a grid. */
  readonly cellWidth: number | undefined;
  readonly measure: MeasureText;
}

const innerWidth = (width: number): number => width - 2 * (MARGIN + REGION.padding);
const moved = <T extends Point>(box: T, { x, y }: Point): T => ({ ...box, x: box.x + x, y: box.y + y });
const firstNode = ({ blocks }: IslandLayout) => blocks[0]!.members[0]!;

/** The width at which a row of cards fills the view. */
export function cellWidthFor(width: number, cards: number): number {
  const room = innerWidth(width) + GAP;
  const columns = clamp(Math.floor(room / (CELL.least + GAP)), 1, cards);
  return clamp(Math.floor(room / columns) - GAP, CELL.least, CELL.most);
}

export function titleBox({ x, y, title }: Pick<Region, 'x' | 'y' | 'title'>, measure: MeasureText): Box {
  return { x: x + REGION.padding, y: y + 5, width: measure(title, 'title') + REGION.icon, height: 14 };
}

export function blockBoxes(islands: readonly PlacedIsland[]): Map<string, BlockBox> {
  return new Map(
    islands.flatMap((island) =>
      island.content.blocks.map(({ id, x, y, width, height }) => {
        // A card that stands alone is as high as its row.
        const isAlone = island.content.blocks.length === 1;
        const box = { x, y, width, height: isAlone ? island.height : height, hasArrows: !isAlone };
        return [id, moved(box, island)] as const;
      }),
    ),
  );
}

export function pack(contents: readonly IslandLayout[], crossings: readonly Bundle[], options: PackOptions): Packing {
  const beside = options.cellWidth === undefined ? packAround(contents, crossings, options, true) : undefined;
  return beside && beside.width <= options.width ? beside : packAround(contents, crossings, options, false);
}

/** @param usesSides otherwise all that is cluster-scoped stands under the regions */
function packAround(
  contents: readonly IslandLayout[],
  crossings: readonly Bundle[],
  options: PackOptions,
  usesSides: boolean,
): Packing {
  const leftEnds = new Set(crossings.map((bundle) => (pointsLeft(bundle) ? bundle.to : bundle.from).id));
  const rightEnds = new Set(crossings.map((bundle) => (pointsLeft(bundle) ? bundle.from : bundle.to).id));
  // A cluster-scoped object whose arrows all lie on one side stands beside the regions, as a group or a volume does.
  const places = groupBy(contents, ({ id, blocks }) => {
    if (!usesSides || namespaceOf(blocks[0]!) || leftEnds.has(id) === rightEnds.has(id)) return 'middle';
    return leftEnds.has(id) ? 'left' : 'right';
  });
  const [onLeft, onRight] = [places.get('left') ?? [], places.get('right') ?? []];
  const roomFor = (side: readonly Size[]): number => Math.max(0, ...side.map(({ width }) => width + SIDE_GAP));
  const width = options.width - roomFor(onLeft) - roomFor(onRight);
  const hasSides = onLeft.length + onRight.length > 0;
  // Nothing stands in the way of an arrow to the side.
  const needsRow = ({ blocks }: IslandLayout): boolean =>
    hasSides && blocks.some(({ id }) => leftEnds.has(id) || rightEnds.has(id));
  const entries = new Set(crossings.filter(({ edges }) => edges[0]!.relation === 'routes').map(({ from }) => from.id));

  const byNamespace = groupBy(places.get('middle') ?? [], ({ blocks }) => namespaceOf(blocks[0]!));
  const sections = inOrder([...byNamespace.keys()], options.emptyNamespaces).map((namespace) => {
    const members = (byNamespace.get(namespace) ?? []).toSorted((a, b) => rankOf(a, entries) - rankOf(b, entries));
    return sectionOf(namespace, fillRegion(members, innerWidth(width), needsRow, options.cellWidth), options.measure);
  });
  const rows = rowsOf(
    sections,
    width - 2 * MARGIN,
    REGION.gap,
    ({ namespace, islands }) => !namespace || islands.some(({ content }) => needsRow(content)),
  );
  const placed = stack(rows, REGION.gap).map((section) => moved(section, { x: MARGIN + roomFor(onLeft), y: MARGIN }));
  const edge = Math.max(0, ...placed.map(right));
  const regions = placed.map(({ title, namespace, x, y, width: own, islands }, index): Region => {
    const height = Math.max(...placed.filter((other) => other.y === y).map((other) => other.height));
    const endsRow = placed[index + 1]?.y !== y;
    return { title, namespace, x, y, width: endsRow && islands.length > 0 ? edge - x : own, height };
  });
  const middle = placed.flatMap((section) => section.islands.map((island) => moved(island, section)));
  const islands = [
    ...sideColumn(onLeft, MARGIN, middle, crossings),
    ...middle,
    ...sideColumn(onRight, edge + SIDE_GAP, middle, crossings),
  ];
  const all = [...regions, ...islands];
  return {
    islands,
    regions,
    width: Math.max(0, ...all.map(right)) + MARGIN,
    height: Math.max(0, ...all.map(bottom)) + MARGIN,
  };
}

/** The learner's namespaces by name, then what is cluster-scoped, the empty ones, and those of the system. */
function inOrder(used: readonly (string | undefined)[], empty: readonly string[]): (string | undefined)[] {
  const names = used.flatMap((name) => name ?? []).sort();
  const own = names.filter((name) => !isSystemNamespace(name));
  if (own.length === 0) return [...names, ...used.filter((name) => !name), ...empty];
  return [...own, ...used.filter((name) => !name), ...empty, ...names.filter(isSystemNamespace)];
}

/** Where traffic enters comes first, and objects that nothing refers to come last. */
function rankOf(island: IslandLayout, entries: ReadonlySet<string>): number {
  const { blocks } = island;
  if (blocks.some(({ id }) => entries.has(id))) return 0;
  if (firstNode(island).app) return 1;
  return blocks.length > 1 || blocks[0]!.isPods ? 2 : 3;
}

function sectionOf(namespace: string | undefined, inside: readonly PlacedIsland[], measure: MeasureText) {
  const title = namespace ? `Namespace ${namespace}${inside.length > 0 ? '' : ' is empty'}` : 'Cluster-scoped';
  const islands = inside.map((island) => moved(island, { x: REGION.padding, y: REGION.header }));
  const width = Math.max(...[titleBox({ x: 0, y: 0, title }, measure), ...islands].map(right)) + REGION.padding;
  const height = Math.max(REGION.header, ...islands.map((island) => bottom(island) + REGION.padding));
  return { title, namespace, islands, width, height };
}

/** An unfolded app gets a row of its own, under the row of its card. */
function fillRegion(
  members: readonly IslandLayout[],
  limit: number,
  needsRow: (island: IslandLayout) => boolean,
  cellWidth: number | undefined,
): PlacedIsland[] {
  const ids = new Set<string | undefined>(members.map(({ id }) => id));
  const items = members.map((content) => ({ content, width: content.width, height: content.height }));
  const underCard = groupBy(items, ({ content }) =>
    ids.has(firstNode(content).partOf) ? firstNode(content).partOf : undefined,
  );
  const inCells = (width: number): number =>
    cellWidth && width < limit
      ? Math.min(limit, Math.ceil((width + GAP) / (cellWidth + GAP)) * (cellWidth + GAP) - GAP)
      : width;
  const cells = (underCard.get(undefined) ?? []).map((item) => ({ ...item, width: inCells(item.width) }));
  const rows = rowsOf(cells, limit, GAP, ({ content }) => needsRow(content)).flatMap((row) => {
    const isCard = ({ content }: (typeof row)[number]): boolean =>
      cellWidth !== undefined && content.blocks.length === 1;
    const height = Math.max(...row.filter(isCard).map((item) => item.height));
    const unfolded = row.flatMap(({ content }) => underCard.get(content.id) ?? []);
    return [
      row.map((item) => (isCard(item) ? { ...item, height } : item)),
      ...unfolded.map((item) => [
        { ...item, width: Math.max(item.width, sum(row.map(({ width }) => width + GAP)) - GAP) },
      ]),
    ];
  });
  return stack(rows, GAP);
}

function rowsOf<T extends Size>(
  items: readonly T[],
  limit: number,
  gap: number,
  standsAlone: (item: T) => boolean,
): T[][] {
  const room = Math.max(limit, ...items.map(({ width }) => width));
  const rows: T[][] = [];
  for (const item of items) {
    const row = rows.at(-1);
    const fits = row && sum(row.map(({ width }) => width + gap)) + item.width <= room;
    if (fits && !standsAlone(item) && !standsAlone(row[0]!)) row.push(item);
    else rows.push([item]);
  }
  return rows;
}

function stack<T extends Size>(rows: readonly (readonly T[])[], gap: number): (T & Point)[] {
  let y = 0;
  return rows.flatMap((row) => {
    const placed = row.map((item, index) => ({
      ...item,
      x: sum(row.slice(0, index).map(({ width }) => width + gap)),
      y,
    }));
    y = Math.max(...placed.map(bottom)) + gap;
    return placed;
  });
}

/** Each stands level with what it is linked to, or as near as the one above it allows. */
function sideColumn(
  side: readonly IslandLayout[],
  x: number,
  middle: readonly PlacedIsland[],
  crossings: readonly Bundle[],
): PlacedIsland[] {
  const boxes = blockBoxes(middle);
  const wanted = side.map((content) => {
    const { id, width, height } = content;
    const own = crossings.filter(({ from, to }) => from.id === id || to.id === id);
    const partners = own.flatMap(({ from, to }) => boxes.get(from.id) ?? boxes.get(to.id) ?? []);
    const level = sum(partners.map((box) => center(box).y)) / Math.max(1, partners.length);
    return { content, x, y: level - height / 2, width, height };
  });
  let free = MARGIN;
  return wanted
    .sort((a, b) => a.y - b.y)
    .map((island) => {
      const placed = { ...island, y: Math.max(free, island.y) };
      free = bottom(placed) + REGION.gap;
      return placed;
    });
}

import type { Box } from '../../diagram/geometry.ts';
import type { DrawnNode } from '../../diagram/nodes.ts';
import { gridFor, heightOf, type Grid } from './grid.ts';
import { MIN_ROW_HEIGHT, rowPlaces, tilePlaces, type NodePlaces } from './node-places.ts';
import type { SeatPlan } from './seats.ts';

const GAP = { rows: 10, tiles: 5 };
const MIN_TILE = { width: 112, height: 44 };
/** So few nodes stay rows even if the map then outgrows the view. */
const ALWAYS_ROWS = 2;

export interface PlacedNode extends NodePlaces {
  readonly node: DrawnNode;
}

/** All have one size. They reach below the area if their smallest Pods do not fit. */
export function placeWorkers(
  nodes: readonly DrawnNode[],
  area: Box,
  { capacity, spare }: SeatPlan,
  keepsNames: boolean,
): { workers: PlacedNode[]; grid: Grid } {
  const areRows = nodes.length <= Math.max(ALWAYS_ROWS, (area.height + GAP.rows) / (MIN_ROW_HEIGHT + GAP.rows));
  const gap = areRows ? GAP.rows : GAP.tiles;
  const heightWith = (columns: number): number =>
    Math.floor((area.height + gap) / Math.max(1, Math.ceil(nodes.length / columns))) - gap;
  const mostColumns = Math.floor((area.width + gap) / (MIN_TILE.width + gap));
  let columns = 1;
  while (!areRows && columns < mostColumns && heightWith(columns) < MIN_TILE.height + 8) columns++;

  const placesIn = areRows ? rowPlaces : tilePlaces;
  const width = Math.floor((area.width + gap) / columns) - gap;
  let height = Math.max(heightWith(columns), areRows ? MIN_ROW_HEIGHT : MIN_TILE.height);
  const podArea = (): Box => placesIn({ ...area, width, height }).podArea;
  const grid = gridFor(podArea(), capacity, { keepsNames, spare });
  // A taller row also has a taller header.
  while (podArea().height < heightOf(grid)) height += heightOf(grid) - podArea().height;

  const workers = nodes.map((node, index): PlacedNode => {
    const x = area.x + (index % columns) * (width + gap);
    const y = area.y + Math.floor(index / columns) * (height + gap);
    return { node, ...placesIn({ x, y, width, height }) };
  });
  return { workers, grid };
}

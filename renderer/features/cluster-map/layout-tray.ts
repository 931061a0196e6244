import { bottom, type Box, type MeasureText } from '../views/geometry.ts';
import { CARDS, CELLS, placePods, ROWS, SMALL_CELLS, type Density, type PlacedPod } from '../views/pod-grid.ts';
import type { DrawnPod } from '../views/workloads.ts';
import { collapse, type NodeBox } from './layout-nodes.ts';

export const TRAY_GAP = 6;
const PADDING = 5;
const LABEL = { width: 118, height: 20 };
const ALWAYS_NAMED = 3;

/** Holds the Pods that have no node. */
export interface Tray extends Box {
  readonly pods: readonly PlacedPod<DrawnPod>[];
}

/** In the space that an empty node leaves when collapsed, so that nothing else moves. Undefined if they do not fit. */
export function trayUnder(
  node: NodeBox,
  pods: readonly DrawnPod[],
  needsNames: boolean,
  measure: MeasureText,
): Tray | undefined {
  const y = bottom(collapse(node)) + TRAY_GAP;
  const box = { x: node.x, y, width: node.width, height: bottom(node) - y };
  const area = { x: box.x + PADDING, y: y + LABEL.height, width: box.width - 2 * PADDING };
  const densities = needsNames || pods.length <= ALWAYS_NAMED ? [CARDS, ROWS] : [CARDS, ROWS, CELLS, SMALL_CELLS];
  const grid = densities
    .map((density) => placePods(pods, area, density, measure))
    .find(({ height }) => area.y + height + PADDING <= bottom(box));
  return grid && { ...box, pods: grid.placed };
}

/** As a row of its own. */
export function trayRow(
  row: Omit<Box, 'height'>,
  pods: readonly DrawnPod[],
  density: Density,
  measure: MeasureText,
): Tray {
  const area = { x: row.x + LABEL.width, y: row.y + PADDING, width: row.width - LABEL.width - PADDING };
  const grid = placePods(pods, area, pods.length <= ALWAYS_NAMED ? ROWS : density, measure);
  return { ...row, height: Math.max(LABEL.height + 4, grid.height + 2 * PADDING), pods: grid.placed };
}

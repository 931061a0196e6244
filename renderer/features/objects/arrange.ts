import { Graph, layout } from '@dagrejs/dagre';
import type { Box, Point, Size } from '../../../app/shared/diagram/geometry.ts';

/** An island without its names, so that equal shapes share one arrangement. Links join indexes, left to right. */
export interface Shape {
  readonly sizes: readonly Size[];
  readonly links: readonly { readonly left: number; readonly right: number; readonly weight: number }[];
}

export interface Arrangement extends Size {
  /** Those of one column are equally wide. */
  readonly boxes: readonly Box[];
  /** For each link, one point in every gap and column between its ends. */
  readonly waypoints: readonly (readonly Point[])[];
}

/** Wide enough for a verb. */
export const COLUMN_GAP = 56;

export function arrange({ sizes, links }: Shape): Arrangement {
  if (links.length === 0) return { ...sizes[0]!, boxes: [{ x: 0, y: 0, ...sizes[0]! }], waypoints: [] };
  const graph = new Graph();
  graph.setGraph({ rankdir: 'LR', ranksep: COLUMN_GAP, nodesep: 10, edgesep: 8 });
  for (const [index, size] of sizes.entries()) graph.setNode(`n${index}`, { ...size });
  for (const { left, right, weight } of links) graph.setEdge(`n${left}`, `n${right}`, { weight });
  // Minimizing crossings would swap rows whenever an object is added. The given order keeps them in place.
  layout(graph, { disableOptimalOrderHeuristic: true });

  const { width, height } = graph.graph() as Size;
  const centred = sizes.map((_, index) => graph.node(`n${index}`) as Box);
  return {
    width,
    height,
    boxes: centred.map(({ x, y, height: own }) => {
      const widest = Math.max(...centred.filter((other) => other.x === x).map((other) => other.width));
      return { x: x - widest / 2, y: y - own / 2, width: widest, height: own };
    }),
    waypoints: links.map(({ left, right }) =>
      (graph.edge(`n${left}`, `n${right}`) as { points: Point[] }).points.slice(1, -1),
    ),
  };
}

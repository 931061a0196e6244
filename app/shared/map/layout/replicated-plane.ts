// The left side with several control plane nodes: what is stored, a row for each node, and the load balancer.
import { bottom, center, clamp, right, type Box } from '../../diagram/geometry.ts';
import type { DrawnNode } from '../../diagram/nodes.ts';
import { REPLICATED } from '../../diagram/parts.ts';
import { gridFor, heightOf, seatBox } from './grid.ts';
import { headerOf } from './node-places.ts';
import type { PlacedNode } from './nodes.ts';
import type { Plane } from './plane.ts';

/** The lines between etcd's members run beside the store, and a cut is marked beside the bar. */
const GAP = { rows: 10, store: 22, bar: 22 };
const BAR_WIDTH = 22;
const LEAST_ROW = { width: 244, height: 95 };
const PADDING = 8;
const AGENT = { dot: 14, named: 62 };
/** Of a row's width, by the lengths of their names. */
const SHARES = [0.225, 0.245, 0.27, 0.26];

export function placeReplicatedPlane(
  nodes: readonly DrawnNode[],
  seatsOn: (node: string) => number,
  area: Box,
  keepsNames: boolean,
): Plane {
  const room = area.width - GAP.store - GAP.bar - BAR_WIDTH;
  const width = Math.max(LEAST_ROW.width, Math.round(room * 0.62));
  const height = Math.max(LEAST_ROW.height, Math.floor((area.height + GAP.rows) / nodes.length) - GAP.rows);
  const x = area.x + room - width + GAP.store;
  let { y } = area;
  const machines = nodes.map((node) => {
    const placed = placeRow(node, { x, y, width, height }, seatsOn(node.name), keepsNames);
    y = bottom(placed.box) + GAP.rows;
    return placed;
  });
  const controlPlane = { ...area, height: y - GAP.rows - area.y };
  return {
    controlPlane,
    apiServer: { ...controlPlane, x: right(area) - BAR_WIDTH, width: BAR_WIDTH },
    planeBody: { ...controlPlane, width: room - width },
    machines,
  };
}

/** Its Pods stand under the instances, and make the row taller if they must. */
function placeRow(node: DrawnNode, least: Box, seats: number, keepsNames: boolean): PlacedNode {
  const spare = least.height - LEAST_ROW.height;
  const top = least.y + 29 + Math.min(22, Math.round(spare / 4));
  const height = clamp(48 + Math.round(spare * 0.45), 48, 74);
  let x = least.x + 2;
  const instances = REPLICATED.map((kind, index): [string, Box] => {
    const place = { x, y: top, width: Math.floor((least.width - 6) * SHARES[index]!), height };
    x = right(place);
    return [kind, place];
  });

  const kubeletX = right(least) - PADDING - 4 - AGENT.named;
  const dotX = (index: number): number => kubeletX - index * (AGENT.dot + 5);
  const corner = { x: least.x + PADDING, y: top + height + 1 };
  const free = { ...corner, width: dotX(2) - 4 - corner.x, height: bottom(least) - 4 - corner.y };
  const grid = gridFor(free, seats, { keepsNames });
  const podArea = { ...free, height: Math.max(free.height, heightOf(grid)) };
  const box = { ...least, height: least.height + podArea.height - free.height };
  const line = { y: bottom(box) - AGENT.dot - (spare >= 16 ? 7 : 4), height: AGENT.dot };
  const kubelet = { ...line, x: kubeletX, width: AGENT.named };
  return {
    node,
    form: 'plane',
    box,
    ...headerOf(box),
    instances: new Map(instances),
    agents: {
      kubelet,
      'container-runtime': { ...line, x: dotX(1), width: AGENT.dot },
      'kube-proxy': { ...line, x: dotX(2), width: AGENT.dot },
    },
    podArea,
    seats: Array.from({ length: seats }, (_, seat) => seatBox(grid, podArea, seat)),
    wireY: center(kubelet).y,
  };
}

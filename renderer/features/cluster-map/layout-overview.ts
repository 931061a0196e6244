import { bottom } from '../../diagram/geometry.ts';
import { placePods, type Density } from '../../diagram/pod-grid.ts';
import { podsByNodeOf, withLargestPods } from './layout-density.ts';
import { overviewShape } from './layout-overview-shapes.ts';
import { CONTROL_PLANE, type Layout, type LayoutInput, type NodeBox } from './layout-types.ts';
import { layOutWaiting } from './layout-waiting.ts';

const MIN_WIDTH = 456;
const MIN_HEIGHT = 224;
const MAX_NODES = 4;
const NODE_HEADER = 24;

/** The overview leaves the control plane's node out, so it cannot show a Pod there. */
export function fitsOverview({ nodes, pods }: LayoutInput): boolean {
  const others = nodes.filter(({ role }) => role !== 'worker');
  const workers = nodes.length - others.length;
  return workers > 0 && workers <= MAX_NODES && !pods.some(({ node }) => others.some(({ name }) => name === node));
}

/** kubectl, the control plane as one box, the workers and their Pods. */
export function layOutOverview(input: LayoutInput): Layout {
  const { size, measure } = input;
  const workers = input.nodes.filter(({ role }) => role === 'worker');
  const names = workers.map(({ name }) => name);
  const width = Math.max(size.width, MIN_WIDTH);
  const height = Math.max(MIN_HEIGHT, Math.floor((size.height * width) / size.width));
  const { frame, you, controlPlane, columns, edges, ...shape } = overviewShape({ width, height }, names);
  const podsByNode = podsByNodeOf(input);
  const waiting = layOutWaiting(shape.waiting, podsByNode.get(undefined) ?? [], measure);

  return withLargestPods(input, height, width > size.width, (density: Density) => {
    const grids = columns.map((column, index) => {
      const area = { x: column.x + 8, y: column.y + NODE_HEADER + 8, width: column.width - 16 };
      return { area, ...placePods(podsByNode.get(names[index]) ?? [], area, density, measure) };
    });
    const plannedBottom = bottom(columns[0]!);
    const nodesBottom = Math.max(plannedBottom, ...grids.map((grid) => grid.area.y + grid.height + 8));
    const growth = nodesBottom - plannedBottom;
    const nodes = workers.map((node, index): NodeBox => {
      const column = columns[index]!;
      const { area } = grids[index]!;
      return {
        ...column,
        height: nodesBottom - column.y,
        node,
        form: 'column',
        header: { x: column.x + 6, y: column.y + 4, width: column.width - 12, height: NODE_HEADER },
        podArea: { ...area, height: nodesBottom - 8 - area.y },
      };
    });
    return {
      form: 'overview',
      width,
      height: height + growth,
      frame: { ...frame, height: frame.height + growth },
      components: new Map([
        ['you', you],
        [CONTROL_PLANE, controlPlane],
      ]),
      nodes,
      pods: [...grids.flatMap(({ placed }) => placed), ...waiting.pods],
      waiting,
      edges,
    };
  });
}

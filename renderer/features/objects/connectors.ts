import type { GraphEdge } from '../../../app/contracts/explain/graph.ts';
import { center, right, type Box, type Point } from '../../../app/shared/diagram/geometry.ts';
import { COLUMN_GAP } from './arrange.ts';
import type { SizedBlock } from './blocks.ts';
import type { Bundle } from './grouping.ts';

export type PlacedBlock = SizedBlock & Point;

export interface Connector extends Pick<GraphEdge, 'relation' | 'state'> {
  readonly id: string;
  /** SVG path data. */
  readonly path: string;
  /** Absent where a neighbouring arrow says the same. */
  readonly label?: (Point & { readonly verbs: readonly string[] }) | undefined;
}

export const VERB_HEIGHT = 12;

export const verbsOf = ({ edges }: Bundle): string[] => [...new Set(edges.flatMap(({ verbs }) => verbs))];

/** The edge whose look a single arrow for the bundle takes. */
export const leadingEdge = ({ edges }: Bundle): GraphEdge => edges.find(({ state }) => state === 'active') ?? edges[0]!;

/** Of two verbs in one place, the second is dropped if it is the same, and moves down if not. */
export function withVerbsApart(connectors: readonly Connector[]): Connector[] {
  const taken: NonNullable<Connector['label']>[] = [];
  return connectors.map((connector) => {
    let { label } = connector;
    for (const other of taken.toSorted((a, b) => a.y - b.y)) {
      if (!label || Math.abs(other.x - label.x) > COLUMN_GAP / 2) continue;
      const distance = (VERB_HEIGHT * (other.verbs.length + label.verbs.length)) / 2;
      if (Math.abs(other.y - label.y) >= distance) continue;
      label = other.verbs.join() === label.verbs.join() ? undefined : { ...label, y: other.y + distance };
    }
    if (label) taken.push(label);
    return { ...connector, label };
  });
}

/** Traffic comes from the left, control from the right: Service → Pods ← ReplicaSet ← Deployment. */
export function pointsLeft({ edges }: Bundle): boolean {
  return ['owns', 'scales', 'grants'].includes(edges[0]!.relation);
}

/** One arrow for the whole bundle, or one for each Pod where it matters which of them are meant. */
export function connect(bundle: Bundle, from: PlacedBlock, to: PlacedBlock, waypoints: readonly Point[]): Connector[] {
  const { edges } = bundle;
  const { pods } = from.isPods ? from : to;
  const via = pointsLeft(bundle) ? waypoints.toReversed() : waypoints;
  const hasRows = pods.length > 0 && pods.every(({ form }) => form !== 'cell');
  const verbs = verbsOf(bundle);
  const isUniform = edges.length === pods.length && edges.every(({ state }) => state === edges[0]!.state);
  if (hasRows && !isUniform)
    return edges.map(({ relation, state, ...edge }, index) => {
      const { path, label } = curve(rowOf(from, edge.from), rowOf(to, edge.to), via, verbs);
      return { id: `${edge.from} ${edge.to}`, relation, state, path, label: index === 0 ? label : undefined };
    });

  const { relation, state } = leadingEdge(bundle);
  // What Pods use leaves beside the point where their owner's arrow arrives, on the side that it goes to.
  const offset = center(to).y < center(from).y ? -14 : 14;
  const start = relation === 'uses' ? { ...from, y: from.y + (from.isPods ? offset : 0) } : from;
  return [{ id: `${from.id} ${to.id}`, relation, state, ...curve(start, to, via, verbs) }];
}

function rowOf(block: PlacedBlock, id: string): Box {
  const row = block.pods.find(({ pod }) => pod.id === id);
  return row ? { ...block, y: block.y + row.y, height: row.height } : block;
}

/** Runs level through columns and bends only in the gaps between them, where no card is. */
function curve(
  from: Box,
  to: Box,
  waypoints: readonly Point[],
  verbs: readonly string[],
): Pick<Connector, 'path' | 'label'> {
  const direction = to.x > from.x ? 1 : -1;
  const reach = direction * (COLUMN_GAP / 2);
  let y = center(from).y;
  let path = `M${direction > 0 ? right(from) : from.x} ${y}`;
  let label: Connector['label'];
  for (let index = 0; index < waypoints.length; index += 2) {
    const gap = waypoints[index]!.x;
    const nextY = waypoints[index + 1]?.y ?? center(to).y;
    const bend = gap - direction * 3;
    path += `L${gap - reach} ${y}C${bend} ${y} ${bend} ${nextY} ${gap + reach - direction * 6} ${nextY}`;
    // On a steep line, and beside a flat one, which it would hide.
    const height = VERB_HEIGHT * verbs.length;
    const isSteep = Math.abs(nextY - y) > height + VERB_HEIGHT;
    const beside = nextY > y + 2 ? nextY + height / 2 + 4 : Math.min(y, nextY) - height / 2 - 3;
    label = { verbs, x: gap, y: isSteep ? (y + nextY) / 2 : beside };
    y = nextY;
  }
  return { path: `${path}L${direction > 0 ? to.x - 1 : right(to) + 1} ${y}`, label };
}

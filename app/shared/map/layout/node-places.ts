// The places inside one node. Each is kept free whether or not its overlay is on.
import { bottom, center, right, type Box } from '../../diagram/geometry.ts';
import { arrange, type Arrangement } from '../figure.ts';

export const AGENTS = ['kubelet', 'container-runtime', 'kube-proxy'] as const;
type Agents = Readonly<Record<(typeof AGENTS)[number], Box>>;

export interface NodePlaces {
  /** `plane`: a machine of the control plane, on the left. `tile`: one of many workers. */
  readonly form: 'row' | 'plane' | 'tile';
  readonly box: Box;
  readonly header: Box;
  readonly power?: Box;
  readonly agents: Agents;
  /** On one of several control plane nodes: the place of each component's instance. */
  readonly instances?: ReadonlyMap<string, Box>;
  readonly podArea: Box;
  /** The Pods of a control plane machine stand here, and not on the workers' grid. */
  readonly seats?: readonly Box[];
  /** For its Service rules, DNS and an Ingress controller. */
  readonly stations?: Box;
  /** The height at which the connection to the API server arrives. */
  readonly wireY: number;
}

export const MIN_ROW_HEIGHT = 68;
/** Between the Pods and the rules, where requests cross from node to node. */
export const TRUNK_WIDTH = 14;
const HEADER = 20;
const WIDE_NODE = 440;
const NAMES_AGENTS_FROM = 318;
const DOT = 7;

export const arrangeAgent = (box: Box): Arrangement => arrange(box, 1, 30);

export function headerOf(box: Box): { header: Box; power: Box } {
  const y = box.y + 4;
  return {
    header: { x: box.x + 6, y, width: box.width - HEADER - 14, height: HEADER },
    power: { x: right(box) - HEADER - 6, y, width: HEADER, height: HEADER },
  };
}

/** The kubelet is nearest to the API server, on the right. */
export function agentsInLine(first: Box, gap: number): Agents {
  const at = (index: number): Box => ({ ...first, x: first.x + index * (first.width + gap) });
  return { 'kube-proxy': at(0), 'container-runtime': at(1), kubelet: at(2) };
}

/** The kubelet reaches the Pods from the left, and the rules from the right. */
export function rowPlaces(box: Box): NodePlaces {
  const isWide = box.width >= WIDE_NODE;
  const y = box.y + (box.height >= 180 ? 42 : box.height >= 110 ? 36 : 29);
  const body = { y, height: bottom(box) - 5 - y };
  const height = Math.min(48, Math.floor(body.height / 2) - 1);
  const kubelet = { x: box.x + 3, y, width: isWide ? 66 : box.width >= NAMES_AGENTS_FROM ? 48 : 22, height };
  const runtime = { ...kubelet, y: bottom(kubelet) + Math.min(14, body.height - 2 * height) };
  const width = isWide ? 78 : box.width >= NAMES_AGENTS_FROM ? 64 : 46;
  const column = { x: right(box) - 3 - width, width };
  const proxyHeight = body.height >= 140 ? 44 : body.height >= 100 ? 38 : 17;
  const proxy = { ...column, y: y + body.height - proxyHeight, height: proxyHeight };
  const podsX = right(kubelet) + 4;
  return {
    form: 'row',
    box,
    ...headerOf(box),
    agents: { kubelet, 'container-runtime': runtime, 'kube-proxy': proxy },
    podArea: { ...body, x: podsX, width: column.x - TRUNK_WIDTH - podsX },
    stations: { ...column, y, height: proxy.y - 2 - y },
    wireY: y + center(arrangeAgent(kubelet).figure).y,
  };
}

export function tilePlaces(box: Box): NodePlaces {
  const x = right(box) - 3 - AGENTS.length * (DOT + 2);
  const header = { x: box.x + 2, y: box.y + 2, width: x - box.x - 4, height: 16 };
  return {
    form: 'tile',
    box,
    header,
    agents: agentsInLine({ x, y: box.y + 7, width: DOT, height: DOT }, 2),
    podArea: { x: box.x + 5, y: bottom(header) + 1, width: box.width - 10, height: box.height - 23 },
    wireY: bottom(box) - 8,
  };
}

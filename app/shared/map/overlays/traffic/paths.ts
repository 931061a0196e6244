// The lines of requests. Each sender has an upright line of its own, so one can see where its rules lead.
import { DNS_STATION, type Station } from '../../../../contracts/explain/traffic.ts';
import { bottom, center, clamp, right, type Point } from '../../../diagram/geometry.ts';
import type { Link } from '../../item.ts';
import { TRUNK_WIDTH } from '../../layout/node-places.ts';
import { approach, channelAbove, fromAbove, type Anchor } from '../../routes.ts';
import type { Sheet } from '../../sheet.ts';
import { keptDestinations } from './affinity-notes.ts';
import { DNS_HUE, itemOfStation, OUTER_GAP, TRAFFIC_HUE } from './stations.ts';
import { linkId, linksAlong, type Flow } from './travels.ts';
import { isUpright } from '../../layout/grid.ts';
import { proxyColumn } from './proxy-column.ts';

const TRUNKS = 3;
const TRUNK_GAP = { usual: 4, most: 28 };
const RECENT_TRIPS = 3;
/** With more links than this, only those in use are drawn. */
const MAX_IDLE_LINKS = 40;

interface Sender {
  /** From the left edge of the room that the layout keeps for upright lines. */
  readonly offset: number;
  readonly isKeptIn: boolean;
  readonly isLookup: boolean;
  /** It stands beside the node that it sends from, so its line goes through that node. */
  readonly isBesideNode: boolean;
  /** The left edge of the proxies, if they have a column of their own. */
  readonly proxyX: number | undefined;
}

/** With session affinity it matters which line leads where, so the lines spread into the room beside the Pods. */
function trunkOffset(trunk: number, { map }: Flow, { layout }: Sheet): number {
  const column = [...layout.nodes.values()][0]?.stations;
  const usual = TRUNK_GAP.usual * trunk;
  if (!map.keepsClients || !column) return usual;
  const room = column.x - TRUNK_WIDTH - Math.max(...[...layout.pods.values()].map(right));
  const extra = clamp(Math.floor(room / (TRUNKS - 1)), 0, TRUNK_GAP.most - TRUNK_GAP.usual);
  return usual - extra * (TRUNKS - 1 - trunk);
}

/** Requests cross the workers' headers, so nothing is written there. */
export function clearTrunks(flow: Flow, sheet: Sheet): void {
  const taken = TRUNK_WIDTH - trunkOffset(0, flow, sheet);
  const proxyX = proxyColumn(flow, sheet)?.x;
  for (const { node, stations } of sheet.layout.nodes.values())
    if (stations) sheet.clearHeaderFrom(node.name, (proxyX ?? stations.x) - taken);
}

export function drawPaths(flow: Flow, sheet: Sheet): void {
  const stations = new Map(flow.map.stations.map((station) => [station.id, station]));
  const senders = [
    ...new Set(flow.links.filter(({ to }) => stations.get(to)?.role !== 'balancer').map(({ from }) => from)),
  ];
  const inner = senders.filter((id) => (boxOf(stations.get(id), sheet)?.x ?? Infinity) < sheet.layout.outside.x);
  const isCrowded = flow.links.length > MAX_IDLE_LINKS;
  const recent = new Set(flow.travels.slice(-8).flatMap(({ path }) => linksAlong(path).map(linkId)));
  const kept = keptDestinations(flow);
  const proxyX = proxyColumn(flow, sheet)?.x;
  const isInDoubt = flow.travels.some(({ failure }) => failure?.isUnlocated);
  const drawn: Link[] = [];
  for (const link of flow.links) {
    const id = linkId(link);
    const [from, to] = [link.from, link.to].map((end) => boxOf(stations.get(end), sheet));
    if (!from || !to || (isCrowded && !recent.has(id))) continue;
    const ends = { from: idOf(stations.get(link.from)!, sheet), to: idOf(stations.get(link.to)!, sheet) };
    const failure = flow.latest.get(id);
    const blocked = link.blocked ?? failure?.blocked;
    // Rules that keep their clients on one Pod send them to no other.
    if (kept.has(link.from) && !flow.latest.has(id) && !blocked) continue;
    const neighbours = inner.filter(
      (other) => (boxOf(stations.get(other), sheet)?.x === proxyX) === (from.x === proxyX),
    );
    const isLookup = link.to === DNS_STATION;
    const trunk = isLookup ? TRUNKS - 1 : Math.max(0, neighbours.indexOf(link.from)) % TRUNKS;
    const isBesideNode = sheet.layout.nodes.get(stations.get(link.from)!.node ?? '')?.form === 'row';
    const sender = {
      offset: trunkOffset(trunk, flow, sheet),
      isKeptIn: blocked === 'egress',
      isLookup,
      isBesideNode,
      proxyX,
    };
    const line = { id, ...ends, points: pathBetween(from, to, sender, sheet) };
    const isUsed = flow.latest.has(id);
    // One request stops at one place. Other paths that a policy blocks stay faint.
    if (blocked && flow.isSingle && !isUsed) drawn.push({ ...line, verb: 'may not reach', state: 'cut' });
    else if (isInDoubt) drawn.push({ ...line, verb: 'may have failed to reach', state: 'failed' });
    else if (blocked === 'egress') drawn.push({ ...line, verb: 'may not send to', state: 'failed', start: 'bar' });
    else if (blocked) drawn.push({ ...line, verb: 'is kept out of', state: 'failed', end: 'bar' });
    else if (flow.crossesCut(link) && !failure) drawn.push({ ...line, verb: 'is cut off from', state: 'cut' });
    else if (failure) drawn.push({ ...line, verb: 'gets no good answer from', state: 'failed', end: 'cross' });
    else
      drawn.push({
        ...line,
        verb: isLookup ? 'looks names up at' : isUsed ? 'sends requests to' : 'can send requests to',
        state: isUsed ? 'used' : 'idle',
        hue: isLookup ? DNS_HUE : TRAFFIC_HUE,
        end: 'arrow',
      });
  }
  // Where lines share a stretch, one that works shows.
  const order = ['cut', 'idle', 'failed', 'used'];
  for (const link of drawn.sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state))) sheet.link(link);
  for (const { seq, path, failure, version } of flow.isSingle ? [] : flow.view.visits.slice(-RECENT_TRIPS))
    sheet.trips.push({ seq, version, points: trackOf(path, sheet), fails: failure !== undefined });
}

function idOf(station: Station, sheet: Sheet): string {
  const id = itemOfStation(station, sheet);
  return sheet.items.has(id) ? id : `node/${station.node}`;
}

/** A node that is too small for its rules stands for them with its right edge. */
function boxOf(station: Station | undefined, sheet: Sheet): Anchor | undefined {
  if (!station) return undefined;
  const own = sheet.boxOf(itemOfStation(station, sheet));
  const node = sheet.layout.nodes.get(station.node ?? '')?.box;
  return own ?? (node && { x: right(node) - 2, y: node.y, width: 2, height: node.height });
}

function pathBetween(from: Anchor, to: Anchor, sender: Sender, sheet: Sheet): Point[] {
  const { offset, isKeptIn, isLookup, isBesideNode, proxyX } = sender;
  const { outside, nodes } = sheet.layout;
  const gap = to.y - bottom(from);
  if (from.x === to.x && gap >= 6 && gap <= 24 && from.width > 2)
    return [bottom(from), to.y].map((y) => ({ x: center(from).x, y }));
  const column = [...nodes.values()][0]?.stations;
  const isPod = ({ x }: Anchor): boolean => column !== undefined && x < (proxyX ?? column.x);
  const outerX = outside.x + (isPod(to) || to.x >= outside.x ? OUTER_GAP - 2 : 4);
  const isOuter = !column || (from.x >= outside.x && !(isBesideNode && isPod(to))) || to.x >= outside.x;
  const x = isOuter ? outerX : (from.x === proxyX ? proxyX : column.x) - TRUNK_WIDTH + 2 + offset;
  const start = isPod(from) ? leave(from, x, isKeptIn || isLookup) : approach(sheet, x, from).toReversed();
  if (isPod(to)) return [...start, ...fromAbove(sheet, x, to)];
  // What a Pod sends to the station beside it comes from above, apart from what leaves there.
  const { figure = to } = to;
  const { y } = start.at(-1)!;
  if (isPod(from) && !isOuter && y < to.y && to.y - y < 20)
    return [...start.slice(0, -1), { x: center(figure).x, y }, { x: center(figure).x, y: figure.y }];
  return [...start, ...approach(sheet, x, to)];
}

/** A Pod's own requests leave at its right side, and keep above those that arrive. */
function leave(pod: Anchor, x: number, isApart: boolean): Point[] {
  const { figure = pod } = pod;
  const exit = { x: right(figure), y: center(figure).y };
  const turn = exit.x + (isUpright(pod) ? 6 : 2);
  const y = channelAbove(pod) - (isUpright(pod) ? 4 : 2);
  // What a wall keeps in stops at its bricks, beside any opening. A lookup keeps off the request there too.
  const atBricks = { x: figure.x + 0.84 * figure.width, y: figure.y + 0.16 * figure.height };
  if (isApart) return [atBricks, { x: atBricks.x, y: y - 4 }, { x, y: y - 4 }];
  return [exit, { x: turn, y: exit.y }, { x: turn, y }, { x, y }];
}

/** Along a request's lines, as far as they are drawn and open. */
function trackOf(path: readonly string[], { links }: Sheet): Point[] {
  const points: Point[] = [];
  for (const step of linksAlong(path)) {
    const link = links.get(linkId(step));
    if (link?.start) break;
    points.push(...(link?.points ?? []));
    if (!link || link.state === 'failed') break;
  }
  return points;
}

// What the latest requests did at each station and on each link.
import {
  DNS_STATION,
  type Station,
  type TrafficLink,
  type TrafficMap,
  type TrafficView,
  type Visit,
} from '../../../../contracts/explain/traffic.ts';
import type { MapState } from '../../input.ts';
import { isCut, OUTSIDE } from '../../../network-cuts.ts';

/** A failure marks a station other than a Pod for this many requests, so that the mark does not flicker. */
const MARKED_FOR_VISITS = 8;
/** So many failures in a row at one station are an outage, which the first success there ends. */
const OUTAGE_VISITS = 6;

type Travel = Pick<Visit, 'path' | 'failure' | 'turn'>;

export interface Flow {
  readonly view: TrafficView;
  readonly map: TrafficMap;
  /** One request is drawn, and not the visitors'. */
  readonly isSingle: boolean;
  readonly travels: readonly Travel[];
  readonly links: readonly TrafficLink[];
  readonly crossesCut: (link: TrafficLink) => boolean;
  /** By link id, for those that were used: why the latest request failed there. */
  readonly latest: ReadonlyMap<string, Travel['failure']>;
}

export const linkId = ({ from, to }: TrafficLink): string => `request/${from} ${to}`;
export const linksAlong = (path: readonly string[]): TrafficLink[] =>
  path.slice(1).map((to, index) => ({ from: path[index]!, to }));

export const inOrderSent = (travels: readonly Travel[]): Travel[] =>
  travels.toSorted((a, b) => (a.turn ?? 0) - (b.turn ?? 0));

export function flowOf({ cluster: { cuts = [] }, traffic: view, request = view?.request }: MapState): Flow | undefined {
  const map = view?.map;
  if (!view || !map) return undefined;
  // Results from before visitors were switched off say nothing about the present.
  const visits = view.state === 'off' ? [] : view.visits.filter(({ isBeforeRepair }) => !isBeforeRepair);
  const hasDns = map.stations.some(({ id }) => id === DNS_STATION);
  const nodes = new Map(map.stations.map(({ id, node = OUTSIDE }) => [id, node]));
  const crossesCut = ({ from, to }: TrafficLink): boolean =>
    nodes.has(from) && nodes.has(to) && isCut(cuts, nodes.get(from)!, nodes.get(to)!);
  // A request that cannot leave a cut-off node says nothing about the Pod that it was meant for.
  const upToCut = (travel: Travel): Travel => {
    const last = linksAlong(travel.path).at(-1);
    const isKeptIn =
      travel.failure && last && crossesCut(last) && cuts.some((cut) => cut.nodes.includes(nodes.get(last.from)!));
    return isKeptIn ? { ...travel, path: travel.path.slice(0, -1) } : travel;
  };
  const travels = (request ? [request] : visits)
    .map(asFarAsSent)
    .map(upToCut)
    .flatMap((one) => (hasDns ? withLookup(one) : [one]));
  const pods = new Set(map.stations.filter(({ role }) => role === 'pod').map(({ id }) => id));
  const latest = new Map<string, Travel['failure']>();
  for (const { path, failure } of inOrderSent(travels)) {
    for (const [index, link] of linksAlong(path).entries()) {
      const failsHere = index === path.length - 2 && (failure?.blocked !== undefined || pods.has(link.to));
      latest.set(linkId(link), failsHere ? failure : undefined);
    }
  }
  // What one request did overrides what the objects predict for those links.
  const taken = request ? travels.flatMap(({ path }) => linksAlong(path)) : [];
  const links = [...new Map([...map.links, ...taken].map((link) => [linkId(link), link])).values()];
  return { view, map, isSingle: request !== undefined, travels, links, latest, crossesCut };
}

/** A request that its client may not send reaches no Pod, so it says nothing about that Pod's wall. */
function asFarAsSent(travel: Travel): Travel {
  return travel.failure?.blocked === 'egress' ? { ...travel, path: travel.path.slice(0, 2) } : travel;
}

/** A request that got beyond DNS was preceded by a lookup that succeeded. */
function withLookup(travel: Travel): Travel[] {
  const [client = '', next] = travel.path;
  return next === DNS_STATION || travel.failure?.isUnlocated || travel.failure?.isOfLookup
    ? [travel]
    : [{ ...travel, path: [client, DNS_STATION], failure: undefined }, travel];
}

/** A blocked request is the wall's doing, and does not mark the station behind it. */
export function failureAt({ id, role }: Station, { travels, links }: Flow): Travel['failure'] {
  if (role === 'pod' && !links.some(({ to }) => to === id)) return undefined;
  const failureHere = ({ path, failure }: Travel): Travel['failure'] =>
    path.at(-1) === id && !failure?.blocked ? failure : undefined;
  const passing = inOrderSent(travels.filter(({ path }) => path.includes(id)));
  const end = passing.findLastIndex(failureHere) + 1;
  const failed = passing[end - 1];
  if (!failed) return undefined;
  const isLatest = end === passing.length;
  if (role === 'pod') return isLatest ? failed.failure : undefined;
  const wasOutage = end >= OUTAGE_VISITS && passing.slice(end - OUTAGE_VISITS, end).every(failureHere);
  const isRecent = travels.slice(-MARKED_FOR_VISITS).includes(failed);
  return isRecent && (isLatest || !wasOutage) ? failed.failure : undefined;
}

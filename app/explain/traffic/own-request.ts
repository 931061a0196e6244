import type { NameLookup, OwnRequest } from '../../cluster/visitors.ts';
import {
  DNS_STATION,
  type TrafficTarget,
  type TrafficView,
  type VisitFailure,
} from '../../contracts/explain/traffic.ts';
import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import { noInternet } from '../why/causes/simulator-limits.ts';
import type { Investigation } from '../why/investigation.ts';
import { entryOfRequest, findEntry } from './entry.ts';
import { clientStation, outcomeOf, type Outcome } from './outcome.ts';
import { mapTraffic, type MappedTraffic } from './traffic-map.ts';
import { whyFailed } from './why-failed.ts';
import type { Finding } from '../why/finding.ts';

/** The learner's own request, as the traffic layer draws it. */
export interface DrawnRequest extends MappedTraffic {
  /** The Ingress, route or Service that it went to. */
  readonly asked: Stored<KubeObject> | undefined;
  /** Why it failed. */
  readonly explain: (context: Investigation) => Finding | undefined;
  readonly request: NonNullable<TrafficView['request']>;
}

/** Without HTTP, or before the program gives up, a connection without a response is no failure. */
export const isStillOpen = ({ connections, code, http, isOver }: OwnRequest): boolean =>
  connections.at(-1)?.outcome === 'connected' && code === undefined && !(http && isOver);

/** Undefined if there is no way to draw. */
export function drawRequest(own: OwnRequest, context: Investigation): DrawnRequest | undefined {
  const entry = entryOfRequest(own, context);
  if (!entry) return undefined;
  const client = entry.clients[0]!;
  const seen = outcomeOf(entry, client, own, context);
  const { lookup, connections } = own;
  const outcome =
    lookup && connections.length === 0 && !seen.failure?.isOfLookup
      ? { ...seen, path: [clientStation(entry, client), DNS_STATION], failure: lookupFailure(own, lookup, context) }
      : { ...seen, failure: isStillOpen(own) ? undefined : seen.failure };
  const { map, pods } = mapTraffic(entry, context, seen.failure?.isOfLookup ? [seen] : []);
  const stations = map.stations.map((station) =>
    station.id === DNS_STATION && lookup?.answer ? { ...station, detail: 'answered the client' } : station,
  );
  const { path, failure } = outcome;
  return {
    asked: entry.rule?.owner ?? entry.service,
    explain: (fresh) => whyFailed(outcome, fresh),
    pods,
    map: { ...map, stations },
    request: { path, failure, summary: summaryOf(own, outcome) },
  };
}

/** A failed request whose packets nobody saw, on the paths that follow from the objects. */
export function drawUnobserved(
  target: TrafficTarget,
  failure: VisitFailure,
  context: Investigation,
): DrawnRequest | undefined {
  if (!target.to.startsWith('http://') || !URL.canParse(target.to)) return undefined;
  const found = findEntry(target, context);
  if (typeof found === 'string' || !found.clients[0]) return undefined;
  const client = { ...found.clients[0], isMachine: !found.clients[0].pod };
  const entry = { ...found, clients: [client] };
  const asked = entry.rule?.owner ?? entry.service;
  const summary = `Your request to ${entry.url.host} failed. ${failure.summary}`;
  return {
    ...mapTraffic(entry, context),
    asked,
    request: { path: [clientStation(entry, client)], failure, summary },
    explain: (fresh) => asked && fresh.suspect(asked),
  };
}

function lookupFailure(own: OwnRequest, lookup: NameLookup, context: Investigation): VisitFailure | undefined {
  if (lookup.answer) return undefined;
  const limit = lookup.code && own.client && noInternet([own.host], own.client, context);
  if (limit) return { label: 'no internet', summary: limit.summary };
  if (lookup.code === 'NOERROR') return { label: 'no record', summary: 'DNS has no such record for that name.' };
  if (lookup.code === 'NXDOMAIN') return { label: 'name not found', summary: 'DNS does not know that name.' };
  if (lookup.code) return { label: lookup.code, summary: `The DNS server answers ${lookup.code}.` };
  const { outcome, dialled } = lookup.connection;
  if (outcome === 'egress-denied' || outcome === 'ingress-denied') {
    const blocked = outcome === 'egress-denied' ? 'egress' : 'ingress';
    return { blocked, label: 'blocked', summary: 'A NetworkPolicy blocks its DNS lookup.' };
  }
  const isWaiting = outcome === 'connected' && !own.isOver;
  return isWaiting ? undefined : { label: 'no answer', summary: `No DNS server answers at ${dialled}.` };
}

function senderOf({ client, node }: OwnRequest): string {
  if (client) return `Pod ${client.metadata.name}`;
  return node ? `Node ${node}` : 'A client on the internet';
}

function summaryOf(own: OwnRequest, { pod, failure }: Outcome): string {
  const { host, lookup, connections, code } = own;
  const sender = senderOf(own);
  if (connections.length === 0) {
    if (failure) return `${sender} could not look up ${host}. ${failure.summary}`;
    return lookup?.answer ? `${sender} looked up ${host}: ${lookup.answer}.` : `${sender} is looking up ${host}.`;
  }
  if (own.isEcho && pod) {
    const target = `Pod ${pod.metadata.name} at ${connections[0]!.address}`;
    return failure
      ? `${sender} got no reply from ${target}. ${failure.summary}`
      : `${sender} got a reply from ${target}.`;
  }
  const found = lookup?.answer ? `looked up ${host}` : undefined;
  if (failure)
    return `${sender} ${found ? `${found}, but its request` : `sent a request to ${host}, which`} failed. ${failure.summary}`;
  const server = pod ? `Pod ${pod.metadata.name}` : connections.at(-1)!.address;
  const result = code === undefined ? `connected to ${server}` : `got HTTP ${code} from ${server}`;
  return `${sender} ${found ? `${found} and ` : ''}${result}.`;
}

import { isOnInternet } from '../../base/k8s/internet.ts';
import type { ConnectionAttempt, ObservedConnection, VisitorResult } from '../../cluster/visitors.ts';
import { BALANCER_STATION, DNS_STATION, type VisitFailure } from '../../contracts/explain/traffic.ts';
import { rulesStation, visitorsStation } from './station-ids.ts';
import type { Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { isReady } from '../objects/pods.ts';
import { nodeAt, placeOfPod } from '../request/hops.ts';
import { DNS_SERVICE, policyBlocksDns } from '../why/causes/dns.ts';
import type { Investigation } from '../why/investigation.ts';
import { poweredOffNodes, type Client, type Entry } from './entry.ts';

export const FIRST_ERROR_CODE = 400;
const FIRST_NODE_PORT = 30_000;

/** What became of one request. */
export interface Outcome {
  readonly entry: Entry;
  readonly client: Client;
  readonly connections: readonly ObservedConnection[];
  readonly path: readonly string[];
  /** The app's Pod that it was sent to. */
  readonly pod?: Stored<Pod> | undefined;
  /** The node whose Service rules it met last. */
  readonly ruleNode?: string | undefined;
  /** A lookup that the rules of the client's node led past every DNS server. */
  readonly strayLookup?: ConnectionAttempt | undefined;
  /** The response's status, if there was one. */
  readonly code?: number | undefined;
  readonly failure?: VisitFailure | undefined;
}

/** A load balancer is outside the cluster, and so are its clients in the picture. */
export const clientStation = ({ via }: Entry, { node }: Client): string =>
  visitorsStation(via === 'balancer' ? undefined : node);

export function outcomeOf(entry: Entry, client: Client, result: VisitorResult, context: Investigation): Outcome {
  const { connections } = result;
  const path = [clientStation(entry, client)];
  const strayLookup = connections.length === 0 && strayOf(result, context);
  if (strayLookup && client.node) {
    const target = strayLookup.address === strayLookup.dialled ? 'nowhere' : `to ${strayLookup.address}`;
    const summary = `The rules on ${client.node} send the lookup ${target}, and not to a ready DNS Pod.`;
    const failure = { label: 'lookup misses DNS', summary, isOfLookup: true };
    return { entry, client, connections, path: [...path, rulesStation(client.node)], strayLookup, failure };
  }
  const asked = connections.length === 0 && !result.lookup?.answer && result.lookup?.connection.dialled;
  const dns = context.objects.get<Service>(DNS_SERVICE)?.spec?.clusterIP;
  if (asked && dns && asked !== dns && !isOnInternet(entry.url.hostname)) {
    const summary = `The lookup goes to ${asked}, and not to cluster DNS at ${dns}.`;
    return { entry, client, connections, path, failure: { label: 'lookup misses DNS', summary, isOfLookup: true } };
  }
  if (entry.looksUpName && connections.length === 0) path.push(DNS_STATION);
  let ruleNode: string | undefined;
  for (const [index, connection] of connections.entries()) {
    const isFirst = index === 0;
    // A node that should have a rule and has none is still where the request ended.
    const isOwnPort = connection.outcome === 'refused' && connection.port < FIRST_NODE_PORT && !entry.service;
    const expected = isFirst && entry.via === 'cluster-ip' ? client.node : nodeAt(connection.dialled, context);
    const node = connection.ruleNode ?? (isOwnPort ? undefined : expected);
    ruleNode = node ?? ruleNode;
    // From one app to the next, the path goes from Pod to Pod.
    const isFromApp = connections.slice(0, index).filter(({ pod }) => pod).length > Number(entry.hasProxy);
    if (node && !isFromApp) path.push(rulesStation(node));
    else if (isFirst && entry.via === 'balancer') path.push(BALANCER_STATION);
    if (connection.pod) path.push(placeOfPod(connection.pod));
  }
  const pods = connections.flatMap(({ pod }) => pod ?? []);
  const outcome = { entry, client, connections, path, ruleNode, pod: pods[entry.hasProxy ? 1 : 0] };
  // The status is the app's own. It says nothing about a backend that the app reached.
  if (outcome.pod && connections.at(-1)?.outcome === 'connected' && (result.code ?? 0) >= FIRST_ERROR_CODE)
    path.length = path.indexOf(placeOfPod(outcome.pod)) + 1;
  return { ...outcome, code: result.code, failure: failureOf(outcome, result.code, context) };
}

function strayOf({ lookup }: VisitorResult, context: Investigation): ConnectionAttempt | undefined {
  const service = context.objects.get<Service>(DNS_SERVICE);
  if (!service || !lookup || lookup.connection.dialled !== service.spec?.clusterIP) return undefined;
  const { address, outcome } = lookup.connection;
  const servers = context.podsBehind(service).filter(isReady);
  const isStray = outcome !== 'connected' && !outcome.endsWith('-denied') && servers.length > 0;
  return isStray && servers.every(({ status }) => status?.podIP !== address) ? lookup.connection : undefined;
}

function failureOf(outcome: Outcome, code: number | undefined, context: Investigation): VisitFailure | undefined {
  const { entry, client, connections, ruleNode } = outcome;
  const last = connections.at(-1);
  if (code !== undefined && code < FIRST_ERROR_CODE) return undefined;
  if (!last && client.pod && policyBlocksDns(client.pod, context))
    return { blocked: 'egress', label: 'DNS is blocked', summary: 'A NetworkPolicy blocks the lookup of the name.' };
  if (!last) return { label: 'lookup fails', summary: `The name ${entry.url.hostname} does not resolve.` };

  const { pod, address, port } = last;
  const server = pod ? `Pod ${pod.metadata.name}` : (nodeAt(address, context) ?? address);
  const lacksRule = !pod && !last.ruleNode && ruleNode !== undefined && outcome.path.at(-1) === rulesStation(ruleNode);
  switch (last.outcome) {
    case 'ingress-denied':
      return { blocked: 'ingress', label: 'blocked', summary: `A NetworkPolicy blocks connections to ${server}.` };
    case 'egress-denied':
      return { blocked: 'egress', label: 'blocked', summary: 'A NetworkPolicy keeps the client from connecting.' };
    case 'no-endpoints':
      if (outcome.pod) return lacksBackend(outcome.pod, last, context);
      return { label: 'no endpoints', summary: `The Service's rule on ${ruleNode} has no endpoints.` };
    case 'lost':
      return { label: 'no answer', summary: `Packets to ${server} are lost.` };
    case 'no-host':
    case 'refused':
      if (lacksRule) return { label: 'no rule', summary: `Node ${ruleNode} has no rule for ${address}:${port}.` };
      if (last.outcome === 'refused')
        return { label: `refuses port ${port}`, summary: `${server} refuses connections on port ${port}.` };
      return lacksHost(last, context);
    case 'connected':
      if (code === undefined) return { label: 'no response', summary: `${server} does not respond.` };
      return {
        label: `HTTP ${code}`,
        summary: `${outcome.pod ? `Pod ${outcome.pod.metadata.name}` : entry.hasProxy ? controllerOf(entry) : server} answers with HTTP ${code}.`,
      };
  }
}

/** The Service whose cluster IP was dialled. */
export function dialledService(
  { dialled }: ObservedConnection,
  { objects }: Investigation,
): Stored<Service> | undefined {
  return objects.list<Service>('Service').find(({ spec }) => spec?.clusterIP === dialled);
}

function lacksHost({ address, ruleNode }: ObservedConnection, context: Investigation): VisitFailure {
  const node = context.objects.list<Pod>('Pod').find(({ status }) => status?.podIP === address)?.spec?.nodeName;
  if (!node && !ruleNode)
    return { label: 'leads nowhere', summary: `Requests go to ${address}, which leads to no Pod.` };
  return node && poweredOffNodes(context).has(node)
    ? { label: 'node is off', summary: `Requests still go to a Pod on ${node}, which has no power.` }
    : { label: 'no such Pod', summary: `A request went to ${address}, which no Pod had.` };
}

function lacksBackend(app: Stored<Pod>, call: ObservedConnection, context: Investigation): VisitFailure {
  const name = dialledService(call, context)?.metadata.name ?? call.dialled;
  return {
    label: `cannot reach ${name}`,
    summary: `Pod ${app.metadata.name} needs Service ${name}, which has no endpoints.`,
  };
}

const controllerOf = ({ rule }: Entry): string => `The ${rule?.gateway ? 'Gateway' : 'Ingress'} controller`;

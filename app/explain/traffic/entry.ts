import { isIPv4 } from 'node:net';
import { OrreryError } from '../../base/errors/index.ts';
import type { OwnRequest, VisitorOrigin } from '../../cluster/visitors.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { isSystemNamespace } from '../../shared/namespaces.ts';
import type { TrafficTarget, TrafficView } from '../../contracts/explain/traffic.ts';
import type { Node, Pod, Service, ServicePort, Stored } from '../../contracts/k8s/index.ts';
import { isFinished } from '../objects/pods.ts';
import { balancerAddress, portByName, tcpPorts, serviceRefOf } from '../objects/routes.ts';
import { WEB_PORTS } from '../preview/targets.ts';
import { nodeAddress, nodeAt } from '../request/hops.ts';
import { addressOfHost, httpRules, matchingRule, urlOfRule, type HttpRule } from '../request/http-rules.ts';
import { isOutsideBalancer } from '../request/outside-balancer.ts';
import { INTERNET, parseUrl } from '../request/source.ts';
import { isWorker, nodesOf } from '../why/causes/placement.ts';
import type { Investigation } from '../why/investigation.ts';

const KINDS = { Service: /^(services?|svc)$/i, Ingress: /^(ingress(es)?|ing)$/i, HTTPRoute: /^httproutes?$/i };
const MAX_CLIENT_NODES = 3;

/** Where a visitor starts. `node` is undefined outside the cluster. */
export interface Client {
  readonly origin: VisitorOrigin;
  readonly node?: string;
  readonly pod?: Stored<Pod>;
  /** `lab http` sends from the machine itself, and not from its Pod network. */
  readonly isMachine?: boolean;
}

/** How requests for a target enter the cluster's network at the moment. */
export interface Entry {
  readonly url: URL;
  /** Known without cluster DNS. */
  readonly address?: string | undefined;
  /** The client is a Pod, and asks DNS first. */
  readonly looksUpName?: boolean;
  readonly via: 'balancer' | 'node-port' | 'cluster-ip' | 'direct';
  /** The Service that has this address or name. */
  readonly service?: Stored<Service> | undefined;
  readonly port?: ServicePort | undefined;
  /** An Ingress or Gateway controller has this address. */
  readonly hasProxy: boolean;
  readonly rule?: HttpRule | undefined;
  /** Its host and path were not seen, as with TLS, so a rule may match although none was found. */
  readonly isOpaque?: boolean;
  /** Visitors take turns. */
  readonly clients: readonly Client[];
  /** Why no request can be sent, although there is a path to draw. */
  readonly obstacle?: string | undefined;
}

/** The object that a target names, or undefined for a URL. */
export function objectOfTarget(to: string): ObjectRef | undefined {
  const [word = '', ...names] = to.split('/');
  const [kind] = Object.entries(KINDS).find(([, spellings]) => spellings.test(word)) ?? [];
  if (!kind || names.length === 0) return undefined;
  if (names.length > 2 || names.includes(''))
    throw new OrreryError('bad-target', `"${to}" names no ${kind}.`, { remedy: `Example: ${word}/web` });
  return { kind, namespace: names.length === 2 ? names[0] : 'default', name: names.at(-1)! };
}

export const targetOfObject = ({ kind, namespace, name }: ObjectRef): string =>
  `${kind.toLowerCase()}/${namespace}/${name}`;

/** What the learner can send visitors to, from the outside in. */
export function targetChoices({ objects }: Investigation): TrafficView['choices'] {
  const services = objects
    .list<Service>('Service')
    .filter(({ metadata }) => metadata.name !== 'kubernetes' || metadata.namespace !== 'default')
    .filter((service) => service.spec?.type !== 'ExternalName' && tcpPorts(service).length > 0)
    // The first is the default, which should not be a database.
    .sort((a, b) => webRank(a) - webRank(b));
  return [...objects.list('Ingress'), ...objects.list('HTTPRoute'), ...services]
    .filter(({ metadata }) => !isSystemNamespace(metadata.namespace ?? ''))
    .map(({ kind, metadata: { namespace, name } }) => choiceOf(targetOfObject({ kind, namespace, name })));
}

/** A target with its name for people. Each object has one spelling. */
export function choiceOf(to: string): TrafficView['choices'][number] {
  const ref = objectOfTarget(to);
  if (!ref) return { to, label: to };
  const where = ref.namespace === 'default' ? '' : ` in ${ref.namespace}`;
  return { to: targetOfObject(ref), label: `${ref.kind} ${ref.name}${where}` };
}

/** The entry, or the reason why there is none. @throws `bad-url`, `bad-target` */
export function findEntry({ to, from }: TrafficTarget, context: Investigation): Entry | string {
  const ref = objectOfTarget(to);
  if (!ref) return entryOfUrl(parseUrl(to), from, context);
  const object = context.objects.get(ref);
  if (!object && !context.objects.knows(ref.kind, ref.namespace) && context.cluster.provider === 'context')
    return `Orrery cannot list ${ref.kind} objects in namespace ${ref.namespace}.`;
  if (!object) return `${ref.kind} ${ref.name} does not exist in namespace ${ref.namespace}.`;
  if (ref.kind === 'Service') return entryOfService(object, from, context);
  const rule = httpRules(context.objects).find(({ owner }) => owner === object);
  const url = rule && urlOfRule(rule);
  if (url) return entryOfUrl(parseUrl(url), from, context);
  return `${ref.kind} ${ref.name} has no ${rule ? 'address' : 'rule that an HTTP listener serves'} yet.`;
}

function webRank(service: Stored<Service>): number {
  if (!WEB_PORTS.has(String(tcpPorts(service)[0]?.port))) return 2;
  return service.spec?.type === 'ClusterIP' ? 1 : 0;
}

/** Visitors use the most public address that a Service has. */
function entryOfService(service: Stored<Service>, from: string | undefined, context: Investigation): Entry | string {
  const { name, namespace } = service.metadata;
  const type = service.spec?.type;
  const [port] = tcpPorts(service);
  if (!port) return `Service ${name} has no TCP port.`;
  const at = (host: string | undefined, number = port.port): Entry | string =>
    entryOfUrl(parseUrl(`${host}:${number}`), from, context);
  const isFromOutside = from === undefined || from === INTERNET;
  const worker = runningWorkers(context)[0];
  if (isFromOutside && type === 'NodePort' && worker) return at(nodeAddress(worker), port.nodePort);
  if (isFromOutside && type === 'LoadBalancer') {
    if (balancerAddress(service)) return at(balancerAddress(service));
    const obstacle = `Service ${name} has no external address yet, so visitors have nowhere to go.`;
    const clients = [{ origin: { type: INTERNET } }] as const;
    return {
      url: parseUrl(`${name}.${namespace}`),
      via: 'balancer',
      service,
      port,
      hasProxy: false,
      clients,
      obstacle,
    };
  }
  return at(`${name}.${namespace}`, portByName(service, port));
}

/** The way that the learner's own request took. Its Pod may be gone by now. Undefined if there is no way to draw. */
export function entryOfRequest(request: OwnRequest, context: Investigation): Entry | undefined {
  const { client: pod, host, http, lookup, connections } = request;
  const named = context.objects.get<Service>(serviceRefOf(host, pod?.metadata.namespace));
  // A request that got no further than DNS has no port.
  const port = request.port ?? (named && tcpPorts(named)[0]?.port) ?? 80;
  const text = `http://${http?.host ?? host}:${port}${http?.path ?? ''}`;
  if (!URL.canParse(text)) return undefined;
  const client = clientOfRequest(request);
  const destination = destinationAt(new URL(text), connections[0]?.dialled, named, context);
  if (client.origin.type === INTERNET && destination.via === 'cluster-ip') return undefined;
  return { ...destination, clients: [client], looksUpName: lookup !== undefined, isOpaque: !http };
}

/**
 * The entry with the Service that was asked, where the name and the address tell of different ones. An ExternalName leads to
 * another Service, and the name of a headless Service leads straight to a Pod.
 */
export function withAskedService(entry: Entry, dialled: string | undefined, context: Investigation): Entry {
  const { url, clients } = entry;
  const named = context.objects.get<Service>(serviceRefOf(url.hostname, clients[0]?.pod?.metadata.namespace));
  if (named?.spec?.type === 'ExternalName') return { ...entry, ...destinationAt(url, dialled, undefined, context) };
  const isHeadless = named?.spec?.clusterIP === 'None' && url.hostname.split('.')[0] === named.metadata.name;
  const destination = isHeadless && !entry.hasProxy ? destinationAt(url, undefined, named, context) : undefined;
  // Its Pods can be reached on ports that it does not list.
  return destination?.port ? { ...entry, ...destination } : entry;
}

function clientOfRequest({ client: pod, node }: OwnRequest): Client {
  if (!pod) return { origin: node ? { type: 'node', node } : { type: INTERNET }, node, isMachine: true };
  const { namespace, name } = pod.metadata;
  return { origin: { type: 'pod', pod: `${namespace}/${name}` }, node: pod.spec?.nodeName, pod };
}

function entryOfUrl(url: URL, from: string | undefined, context: Investigation): Entry | string {
  const { objects } = context;
  const clientNamespace = from?.includes('/') ? from.split('/')[0] : undefined;
  const rules = httpRules(objects);
  const published = [...objects.list<Service>('Service').map(balancerAddress), ...rules.map((rule) => rule.address)];
  const isAddress = isIPv4(url.hostname) || published.includes(url.hostname);
  const named = isAddress ? undefined : objects.get<Service>(serviceRefOf(url.hostname, clientNamespace));
  const publicAddress = named && from !== INTERNET ? undefined : addressOfHost(url.hostname, rules);
  const address = isAddress ? url.hostname : publicAddress;
  const destination = destinationAt(url, address, named, context);
  const isPublic = destination.via === 'balancer' || destination.via === 'node-port';
  const clients = findClients(from ?? (isPublic ? INTERNET : undefined), context);
  if (typeof clients === 'string') return clients;
  if (!isPublic && from === INTERNET)
    return `${url.hostname} is not reachable from outside. Only load balancers and node ports are.`;
  return { ...destination, clients, looksUpName: address === undefined && clients[0]?.pod !== undefined };
}

/** @param named the Service that the URL's host names, which counts where the address is not known */
export function destinationAt(
  url: URL,
  address: string | undefined,
  named: Stored<Service> | undefined,
  context: Investigation,
): Omit<Entry, 'clients'> {
  const { objects } = context;
  const rules = httpRules(objects);
  const number = Number(url.port || 80);
  const services = address ? objects.list<Service>('Service') : [];
  // On k3s and Docker Desktop, several Services share an address.
  const sharing = services.filter((service) => balancerAddress(service) === address);
  const balanced = sharing.find((one) => tcpPorts(one).some(({ port }) => port === number)) ?? sharing[0];
  const isNode = !balanced && address !== undefined && nodeAt(address, context) !== undefined;
  const hasPort = (port: ServicePort): boolean => (isNode ? port.nodePort : port.port) === number;
  const owner = services.find((one) => (isNode ? tcpPorts(one).some(hasPort) : one.spec?.clusterIP === address));
  const service = address ? (balanced ?? owner) : named;
  const hasProxy =
    address !== undefined &&
    rules.some((rule) => rule.address === address && (sharing.length < 2 || rule.port === number));

  let via: Entry['via'] = 'direct';
  if (balanced || (hasProxy && isOutsideBalancer(address, context))) via = 'balancer';
  else if (isNode) via = 'node-port';
  else if (service?.spec?.clusterIP && service.spec.clusterIP !== 'None') via = 'cluster-ip';

  return {
    url,
    address,
    via,
    service,
    port:
      service && tcpPorts(service).find((port) => hasPort(port) || (!address && portByName(service, port) === number)),
    hasProxy,
    rule: address === undefined ? undefined : matchingRule(url, address, rules),
  };
}

function findClients(from: string | undefined, context: Investigation): Client[] | string {
  const onNode = (node: string): Client => ({ origin: { type: 'node', node }, node });
  if (from === INTERNET) return [{ origin: { type: INTERNET } }];
  if (from === undefined) {
    const workers = workerNames(context).slice(0, MAX_CLIENT_NODES);
    if (workers.length > 0) return workers.map(onNode);
    return context.objects.knows('Node') ? 'No node is running.' : 'Orrery can see no node.';
  }
  if (context.objects.get({ kind: 'Node', name: from })) return [onNode(from)];
  const [namespace, name = ''] = from.split('/');
  const pod = context.objects.get<Pod>({ kind: 'Pod', namespace, name });
  if (!pod?.status?.podIP || isFinished(pod)) return `There is no node or running Pod named ${from}.`;
  return [{ origin: { type: 'pod', pod: from }, node: pod.spec?.nodeName, pod }];
}

/** Also Node objects of the simulator that have no machine, such as one that was written by hand. */
export function poweredOffNodes(context: Investigation): Set<string | undefined> {
  const { cluster } = context;
  const components = cluster.capability('components')?.list() ?? [];
  const off = components.filter(({ id, running, isNodeOff }) => isNodeOff || (!running && id.startsWith('node/')));
  const machines = new Set(components.map(({ id }) => id.split('/')[1]));
  const names = cluster.provider === 'sim' ? nodesOf(context).map(({ metadata }) => metadata.name) : [];
  return new Set([...off.map(({ id }) => id.split('/')[1]), ...names.filter((name) => !machines.has(name))]);
}

/** By name. A cluster without workers has its control plane node. */
export function runningWorkers(context: Investigation): Stored<Node>[] {
  const off = poweredOffNodes(context);
  const nodes = nodesOf(context)
    .filter(({ metadata }) => !off.has(metadata.name))
    .toSorted((a, b) => a.metadata.name.localeCompare(b.metadata.name, 'en', { numeric: true }));
  return nodes.some(isWorker) ? nodes.filter(isWorker) : nodes;
}

/** Whoever may not list the nodes knows those that the Pods name. */
export function workerNames(context: Investigation): string[] {
  if (context.objects.knows('Node')) return runningWorkers(context).map(({ metadata }) => metadata.name);
  return [...new Set(context.objects.list<Pod>('Pod').flatMap(({ spec }) => spec?.nodeName ?? []))].sort();
}

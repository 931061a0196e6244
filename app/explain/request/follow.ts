import { isIPv4 } from 'node:net';
import { toErrorData } from '../../base/errors/index.ts';
import type { Cluster, InsideResponse } from '../../cluster/cluster.ts';
import type { RequestPath } from '../../contracts/explain/request-path.ts';
import type { Pod, Service } from '../../contracts/k8s/index.ts';
import type { Explanations } from '../explanations.ts';
import { isReady } from '../objects/pods.ts';
import { serviceRefOf } from '../objects/routes.ts';
import { DNS_SERVICE, nameUnresolved } from '../why/causes/dns.ts';
import { chainOf, type Finding } from '../why/finding.ts';
import type { Investigation } from '../why/investigation.ts';
import { causeOf } from '../why/why.ts';
import { destinationOf, isDelivered, type Hop } from './hops.ts';
import { addressOfHost, httpRules } from './http-rules.ts';
import { ingressHops } from './ingress-hops.ts';
import { routeOf } from './route.ts';
import { routingHops, type ChoosePath } from './routing.ts';
import { findSource, parseUrl, type RequestSource } from './source.ts';
import { reportedFailure } from './client-report.ts';

const MAX_BODY_LENGTH = 4_000;
const MAX_ENDPOINTS_TRIED = 20;

interface FollowOptions {
  readonly from?: string | undefined;
  /** False in a drill, where the root cause is a hint that has to be asked for. */
  readonly withCauses: boolean;
  /** The map then draws it as the learner's latest request. */
  readonly isLabHttp?: boolean;
}

/** Sends one GET and reports its path: DNS, the Service, the node's kube-proxy rule, NetworkPolicies and the Pod. */
export async function followRequest(
  { cluster, why }: Explanations,
  urlText: string,
  { from, withCauses, isLabHttp = false }: FollowOptions,
): Promise<RequestPath> {
  const url = parseUrl(urlText);
  const context = await why.investigation();
  const source = findSource(from, context);
  const isPaused = cluster.capability('time')?.state.paused ?? false;
  const { address, hops } = await lookUp(url.hostname, source, isPaused, context);
  const { answer, note, hasFailed } = address ? await send(cluster, url, address, source, isLabHttp) : {};
  if (address) {
    const choose = pathChooser(answer);
    hops.push(...routingHops(source, { address, port: Number(url.port || 80) }, choose, context));
    const reached = isDelivered(hops) ? hops.at(-1)?.object : undefined;
    const proxy = reached && context.objects.get<Pod>(reached);
    if (proxy) hops.push(...ingressHops(url, address, proxy, choose, context));
  }
  const isPathKnown = cluster.capability('network') !== undefined;
  const reported = answer || hasFailed ? reportedFailure(answer?.code, isPathKnown) : undefined;
  // Inferred hops cannot show that the Pod refused the request.
  const unanswered = hasFailed && !isPathKnown ? hops.at(-1) : undefined;
  const explain = withCauses ? (hops.find(({ isDropped }) => isDropped) ?? unanswered)?.explain : undefined;
  const chain = chainOf(explain && (await why.examine(explain)));
  const inferred = isPathKnown ? '' : "These hops are inferred from the cluster's objects.";
  return {
    url: url.href,
    from: source.name,
    hops: hops.map(({ explain: _explain, station: _station, blocked: _blocked, ...hop }) => hop),
    route: routeOf(source, hops, reported),
    response: answer && { code: answer.code, body: answer.body.slice(0, MAX_BODY_LENGTH) },
    causes: chain.map(causeOf),
    lacksRootCause: chain.at(-1)?.state && true,
    note: `${inferred} ${note ?? ''}`.trim() || undefined,
  };
}

const startOf = ({ name, pod }: RequestSource): { pod?: string; node?: string } =>
  pod ? { pod: name } : { node: name };

async function send(
  cluster: Cluster,
  url: URL,
  address: string,
  source: RequestSource,
  isLabHttp: boolean,
): Promise<{ answer?: InsideResponse; note?: string; hasFailed?: boolean }> {
  if (cluster.capability('time')?.state.paused)
    return { note: 'The clock is paused, so nothing was sent. This is the path that a request would take.' };
  const inside = cluster.provider === 'context' ? undefined : cluster.capability('inside');
  if (!inside) return { note: 'Nothing was sent.' };
  const resolved = new URL(url);
  resolved.hostname = address;
  const options = { ...startOf(source), headers: { Host: url.host }, isLabHttp };
  try {
    return { answer: await inside.get(resolved.href, options) };
  } catch (error) {
    return { note: `The client reports: ${toErrorData(error).message}`, hasFailed: true };
  }
}

/** Shows the endpoint that answered or, without an answer, one that fails. */
function pathChooser(answer: InsideResponse | undefined): ChoosePath {
  return (endpoints, pathTo) => {
    const reached = answer?.connections?.map(({ address }) => address) ?? [answer?.peer];
    const used = endpoints.find((endpoint) => reached.includes(destinationOf(endpoint).address));
    if (used) return pathTo(used);
    const paths = endpoints.slice(0, MAX_ENDPOINTS_TRIED).map(pathTo);
    return paths.find((path) => isDelivered(path) === Boolean(answer)) ?? paths[0] ?? [];
  };
}

async function lookUp(
  host: string,
  source: RequestSource,
  isPaused: boolean,
  context: Investigation,
): Promise<{ address?: string; hops: Hop[] }> {
  if (isIPv4(host)) return { address: host, hops: [] };
  const diagnostics = isPaused ? undefined : context.cluster.capability('diagnostics');
  const address =
    source.node &&
    (diagnostics ? await diagnostics.resolve(host, startOf(source)) : inferAddress(host, source, context));
  if (address)
    return {
      address,
      hops: [{ stage: 'DNS', summary: `Cluster DNS resolves ${host} to ${address}.`, object: DNS_SERVICE }],
    };
  const ingress = addressOfHost(host, httpRules(context.objects));
  if (ingress)
    return {
      address: ingress,
      hops: [
        { stage: 'DNS', summary: `Orrery uses the Ingress address ${ingress} for ${host}, as curl --resolve would.` },
      ],
    };
  if (!source.node)
    return { hops: [{ stage: 'DNS', summary: `${host} does not resolve outside the cluster.`, isDropped: true }] };
  const explain = (fresh: Investigation): Finding | undefined => nameUnresolved(host, source.pod, fresh, source.node);
  return { hops: [{ stage: 'DNS', summary: `${host} does not resolve.`, isDropped: true, explain }] };
}

function inferAddress(host: string, { pod }: RequestSource, context: Investigation): string | undefined {
  const service = context.objects.get<Service>(serviceRefOf(host, pod?.metadata.namespace));
  if (!service || nameUnresolved(host, pod, context)) return undefined;
  if (service.spec?.clusterIP !== 'None') return service.spec?.clusterIP;
  const pods = context.podsBehind(service).filter(isReady);
  return (pods.find(({ spec }) => host.startsWith(`${spec?.hostname}.`)) ?? pods[0])?.status?.podIP;
}

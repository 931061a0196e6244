// What a check's failed request was sent to, and how that passes requests on.
import { isIP } from 'node:net';
import { matchesSelector } from '../../base/k8s/label-selector.ts';
import type { EndpointSlice, Ingress, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { isFinished } from '../../explain/objects/pods.ts';
import { serviceRefOf } from '../../explain/objects/routes.ts';
import { isSystemNamespace } from '../../shared/namespaces.ts';
import type { CheckContext } from '../checks/check.ts';
import { listObjects } from '../checks/objects.ts';
import { labelOf, missingSighting, refOf } from './object-sightings.ts';
import { code, listed, type Sighting } from './sighting.ts';
import { isListening, isYoung, startingPods } from './starting-pods.ts';

export interface Target extends Pick<Sighting, 'objects' | 'detail'> {
  /** The Service is missing, or its Pods are starting. That says more than the request's error, so it is told first. */
  readonly lead?: string | undefined;
}

interface ServiceName {
  readonly name: string;
  readonly namespace?: string | undefined;
}

type Route = Ingress & {
  readonly spec?: {
    readonly hostnames?: readonly string[];
    readonly rules?: readonly { readonly backendRefs?: readonly ServiceName[] }[];
  };
};

/** A proxy's own answers when no backend takes the request. */
const BACKEND_ERRORS = [500, 502, 503];
/** With its answer when no rule matches. */
const ROUTING_ERRORS = [404, ...BACKEND_ERRORS];
const MOST_RULES = 3;

function isAddressOf({ spec, status }: Service, { hostname, port }: URL): boolean {
  const outside = status?.loadBalancer?.ingress?.map(({ ip }) => ip) ?? [];
  const isNodePort = spec?.ports?.some(({ nodePort }) => String(nodePort) === port) ?? false;
  return isNodePort || [spec?.clusterIP, ...outside].includes(hostname);
}

/** A route that names no host serves all of them. */
function serves({ spec }: Route, host: string | undefined): boolean {
  const hosts = spec?.hostnames ?? spec?.rules?.flatMap((rule) => rule.host ?? []) ?? [];
  return hosts.length === 0 || hosts.includes(host ?? '');
}

function rulesOf(ingress: Ingress): string | undefined {
  const rules = (ingress.spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map(({ path = '/', pathType, backend: { service } }) => {
      const port = service?.port?.number ?? service?.port?.name;
      return `${code(host + path)} (${pathType}) to ${code(`${service?.name}:${port}`)}`;
    }),
  );
  if (rules.length === 0 || rules.length > MOST_RULES) return undefined;
  return `${labelOf('Ingress', ingress)} in namespace ${code(ingress.metadata?.namespace ?? '')} sends ${listed(rules)}.`;
}

const isNamed = ({ metadata }: Service, { name, namespace }: ServiceName): boolean =>
  metadata?.name === name && metadata.namespace === namespace;

const noSuchService = (name: ServiceName): string | undefined => missingSighting({ ...name, kind: 'Service' }).detail;

async function podsBehind({ metadata, spec }: Service, context: CheckContext): Promise<Stored<Pod>[]> {
  const matchLabels = spec?.selector;
  const pods = (matchLabels ? await listObjects({ kind: 'Pod' }, context) : []) as readonly Stored<Pod>[];
  return pods
    .filter((pod) => pod.metadata.namespace === metadata?.namespace && !pod.metadata.deletionTimestamp)
    .filter((pod) => !isFinished(pod) && matchesSelector(pod.metadata.labels ?? {}, { matchLabels }));
}

async function startingBehind(service: Service, context: CheckContext): Promise<string | undefined> {
  const pods = await podsBehind(service, context);
  return startingPods(`The ${pods.length === 1 ? 'Pod' : 'Pods'} of ${labelOf('Service', service)}`, pods, context);
}

function backendsOf({ metadata, spec }: Route): ServiceName[] {
  const namespace = metadata?.namespace;
  const paths = spec?.rules?.flatMap(({ http }) => http?.paths ?? []) ?? [];
  const ofIngress = [spec?.defaultBackend, ...paths.map(({ backend }) => backend)].flatMap((one) => one?.service ?? []);
  const rules: readonly { readonly backendRefs?: readonly ServiceName[] }[] = spec?.rules ?? [];
  return [...ofIngress, ...rules.flatMap(({ backendRefs = [] }) => backendRefs)].map((one) => ({ namespace, ...one }));
}

/** For each of the routes' Services, a sentence if it is missing or its Pods are starting. */
async function statesOfBackends(routes: readonly Route[], context: CheckContext): Promise<(string | undefined)[]> {
  const services = (await listObjects({ kind: 'Service' }, context)) as readonly Service[];
  const states = routes.flatMap(backendsOf).map(async (backend) => {
    const service = services.find((one) => isNamed(one, backend));
    return service ? startingBehind(service, context) : noSuchService(backend);
  });
  return [...new Set(await Promise.all(states))];
}

async function routesSighting(
  url: URL,
  host: string | undefined,
  status: number,
  context: CheckContext,
): Promise<Target> {
  const list = async (kind: string): Promise<readonly Route[]> =>
    // A cluster without the gateway add-on serves no HTTPRoute.
    (await listObjects({ kind }, context).catch(() => [])) as readonly Route[];
  // Any other port is a Gateway's.
  const ingresses = url.port === '' ? await list('Ingress') : [];
  const httpRoutes = await list('HTTPRoute');
  const serving = ingresses.filter((one) => serves(one, host));
  const routes = httpRoutes.filter((one) => serves(one, host));
  const objects = [...serving.map((one) => refOf('Ingress', one)), ...routes.map((one) => refOf('HTTPRoute', one))];
  // An Ingress for another host may have a mistyped one.
  const told = objects.length > 0 ? serving : ingresses;
  const isTold = ROUTING_ERRORS.includes(status) && told.length <= 2;
  const rules = isTold ? told.flatMap((one) => rulesOf(one) ?? []) : [];
  const states = BACKEND_ERRORS.includes(status) ? await statesOfBackends([...serving, ...routes], context) : [];
  // Of several Services, the request may have been for another one.
  const [lead] = states.length === 1 ? states : [];
  return lead ? { objects, lead } : { objects, detail: [...rules, ...states].filter(Boolean).join(' ') };
}

async function forwarding(service: Service, url: URL, error: string, context: CheckContext): Promise<Target> {
  const { metadata, spec } = service;
  const label = labelOf('Service', service);
  if (spec?.type === 'ExternalName') return { detail: `${label} has ${code(`externalName: ${spec.externalName}`)}.` };
  const ports = spec?.ports ?? [];
  const port = ports.find((one) => [one.port, one.nodePort].includes(Number(url.port || 80)));
  if (!port && ports.length > 0)
    return { detail: `${label} has only ${listed(ports.map((one) => code(`port: ${one.port}`)))}.` };
  const lead = await startingBehind(service, context);
  if (lead) return { lead };
  const slices = (await listObjects({ kind: 'EndpointSlice' }, context)) as readonly EndpointSlice[];
  const endpoints = slices
    .filter((one) => one.metadata?.namespace === metadata?.namespace)
    .filter((one) => one.metadata?.labels?.['kubernetes.io/service-name'] === metadata?.name)
    .flatMap((one) => one.endpoints ?? []);
  const selector = Object.entries(spec?.selector ?? {}).map((pair) => pair.join('='));
  if (endpoints.length === 0)
    return {
      detail: `${label} ${selector.length > 0 ? `selects ${code(selector.join(','))}, and ` : ''}has no endpoints.`,
    };
  if (!endpoints.some(({ conditions }) => conditions?.ready)) return { detail: `${label} has no ready endpoint.` };
  const isRefused = /refused/i.test(error) && port && port.targetPort !== port.port;
  // Where sockets cannot be seen, a Pod that has run for a while is taken to listen.
  const listens = (pod: Pod): boolean => isListening(pod, context) ?? !isYoung(pod, context);
  const isPortInDoubt = isRefused && (await podsBehind(service, context)).every(listens);
  return isPortInDoubt ? { detail: `${label} has ${code(`targetPort: ${port.targetPort}`)}.` } : {};
}

/** Undefined unless it is a name in the cluster's DNS that no Service has. */
async function missingService(host: string, from: string, context: CheckContext): Promise<string | undefined> {
  const services = (await listObjects({ kind: 'Service' }, context)) as readonly Service[];
  const { name, namespace = from } = serviceRefOf(host, from);
  // In `store-1.store`, the last label is a Service of the client's namespace.
  const readings = [
    { name, namespace },
    { name: namespace, namespace: from },
  ];
  if (services.some((one) => readings.some((reading) => isNamed(one, reading)))) return undefined;
  // `example.com` means no Service.
  const namespaces = await listObjects({ kind: 'Namespace' }, context);
  return namespaces.some(({ metadata }) => metadata.name === namespace)
    ? noSuchService({ name, namespace })
    : undefined;
}

/** @param outcome the response's status, or the error with which the request failed */
export async function targetSighting(
  written: string,
  { host, pod }: CheckSpecs['http'],
  outcome: number | string,
  context: CheckContext,
): Promise<Target> {
  const url = new URL(written);
  const from = pod?.split('/')[0] ?? 'default';
  const [name = '', namespace = from] = url.hostname.split('.');
  const services = (await listObjects({ kind: 'Service' }, context)) as readonly Service[];
  const service = services.find((one) =>
    isIP(url.hostname) ? isAddressOf(one, url) : isNamed(one, { name, namespace }),
  );
  // The cluster's own proxy only passes the request on.
  if (service && isSystemNamespace(service.metadata?.namespace ?? ''))
    return routesSighting(url, host, Number(outcome), context);
  if (service) {
    const found = typeof outcome === 'string' ? await forwarding(service, url, outcome, context) : {};
    return { ...found, objects: [refOf('Service', service)] };
  }
  if (!isIP(url.hostname))
    return typeof outcome === 'string' ? { lead: await missingService(url.hostname, from, context) } : {};
  const pods = (await listObjects({ kind: 'Pod' }, context)) as readonly Pod[];
  const reached = pods.filter(({ spec, status }) => status?.podIP === url.hostname && !spec?.hostNetwork);
  return { objects: reached.map((one) => refOf('Pod', one)) };
}

// What a check's failed request was sent to, and how that passes requests on.
import { isIP } from 'node:net';
import type { EndpointSlice, Ingress, Pod, Service } from '../../contracts/k8s/index.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { isSystemNamespace } from '../../shared/namespaces.ts';
import type { CheckContext } from '../checks/check.ts';
import { listObjects } from '../checks/objects.ts';
import { labelOf, refOf } from './object-sightings.ts';
import { code, listed, type Sighting } from './sighting.ts';

type Route = Ingress & { readonly spec?: { readonly hostnames?: readonly string[] } };

/** A proxy's own answers when no rule matches, or no backend does. */
const ROUTING_ERRORS = [404, 500, 502, 503];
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

async function routesSighting(
  url: URL,
  host: string | undefined,
  status: number,
  context: CheckContext,
): Promise<Sighting> {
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
  return { objects, detail: isTold ? told.flatMap((one) => rulesOf(one) ?? []).join(' ') : '' };
}

async function forwarding(service: Service, url: URL, error: string, context: CheckContext): Promise<string> {
  const { metadata, spec } = service;
  const label = labelOf('Service', service);
  if (spec?.type === 'ExternalName') return `${label} has ${code(`externalName: ${spec.externalName}`)}.`;
  const ports = spec?.ports ?? [];
  const port = ports.find((one) => [one.port, one.nodePort].includes(Number(url.port || 80)));
  if (!port && ports.length > 0) return `${label} has only ${listed(ports.map((one) => code(`port: ${one.port}`)))}.`;
  const slices = (await listObjects({ kind: 'EndpointSlice' }, context)) as readonly EndpointSlice[];
  const endpoints = slices
    .filter((one) => one.metadata?.namespace === metadata?.namespace)
    .filter((one) => one.metadata?.labels?.['kubernetes.io/service-name'] === metadata?.name)
    .flatMap((one) => one.endpoints ?? []);
  const selector = Object.entries(spec?.selector ?? {}).map((pair) => pair.join('='));
  if (endpoints.length === 0)
    return `${label} ${selector.length > 0 ? `selects ${code(selector.join(','))}, and ` : ''}has no endpoints.`;
  if (!endpoints.some(({ conditions }) => conditions?.ready)) return `${label} has no ready endpoint.`;
  const isRefused = /refused/i.test(error) && port && port.targetPort !== port.port;
  return isRefused ? `${label} has ${code(`targetPort: ${port.targetPort}`)}.` : '';
}

/** @param outcome the response's status, or the error with which the request failed */
export async function targetSighting(
  written: string,
  { host, pod }: CheckSpecs['http'],
  outcome: number | string,
  context: CheckContext,
): Promise<Sighting> {
  const url = new URL(written);
  const [name, namespace = pod?.split('/')[0] ?? 'default'] = url.hostname.split('.');
  const services = (await listObjects({ kind: 'Service' }, context)) as readonly Service[];
  const service = services.find((one) =>
    isIP(url.hostname) ? isAddressOf(one, url) : one.metadata?.name === name && one.metadata?.namespace === namespace,
  );
  // The cluster's own proxy only passes the request on.
  if (service && isSystemNamespace(service.metadata?.namespace ?? ''))
    return routesSighting(url, host, Number(outcome), context);
  if (service) {
    const detail = typeof outcome === 'string' ? await forwarding(service, url, outcome, context) : '';
    return { objects: [refOf('Service', service)], detail };
  }
  const pods = isIP(url.hostname) ? ((await listObjects({ kind: 'Pod' }, context)) as readonly Pod[]) : [];
  const reached = pods.filter(({ spec, status }) => status?.podIP === url.hostname && !spec?.hostNetwork);
  return { objects: reached.map((one) => refOf('Pod', one)) };
}

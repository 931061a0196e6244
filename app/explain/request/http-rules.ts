import { ingressMatch } from '../../base/k8s/nginx-paths.ts';
import { choose, hostRank, type Filter, type Match, type Route } from '../../base/k8s/route-table.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Ingress, KubeObject, Stored } from '../../contracts/k8s/index.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import { balancerAddress, ingressBackends, routeParents } from '../objects/routes.ts';

export interface WeightedBackend {
  readonly service: ObjectRef;
  readonly port: number | string | undefined;
  readonly weight: number;
}

/** A rule of an Ingress or HTTPRoute, with the address at which its controller serves it. */
export interface HttpRule extends Pick<Route, 'match' | 'prefixLength' | 'rewrite' | 'filters'> {
  readonly owner: Stored<KubeObject>;
  /** The Gateway of an HTTPRoute. */
  readonly gateway?: Stored<KubeObject>;
  /** Undefined until the controller has published one. */
  readonly address: string | undefined;
  readonly port: number;
  readonly host?: string | undefined;
  readonly path?: string | undefined;
  readonly backends: readonly WeightedBackend[];
}

export interface Gateway {
  readonly spec?: { readonly listeners?: readonly { port: number; protocol: string; hostname?: string }[] };
  readonly status?: { readonly addresses?: readonly { value: string }[] };
}

export interface HttpRoute {
  readonly spec?: {
    readonly hostnames?: readonly string[];
    readonly parentRefs?: readonly { name: string }[];
    readonly rules?: readonly {
      readonly matches?: readonly RouteMatch[];
      readonly filters?: readonly Filter[];
      readonly backendRefs?: readonly { name: string; namespace?: string; port?: number; weight?: number }[];
    }[];
  };
}

interface RouteMatch {
  readonly path?: Partial<Match['path']>;
  readonly method?: string;
  readonly headers?: readonly unknown[];
  readonly queryParams?: readonly unknown[];
}

/** The rules that a plain HTTP GET can match. */
export function httpRules(objects: Pick<ObjectSource, 'list'>): HttpRule[] {
  return [
    ...objects.list<Ingress>('Ingress').flatMap(ingressRules),
    ...objects.list<HttpRoute>('HTTPRoute').flatMap((route) => routeRules(route, objects.list<Gateway>('Gateway'))),
  ];
}

export function ingressRules(ingress: Stored<Ingress>): HttpRule[] {
  const address = balancerAddress(ingress);
  return ingressBackends(ingress).map(({ service, port, host, path, isExact = false }) => ({
    ...ingressMatch(path || '/', isExact, ingress.metadata.annotations),
    host,
    path,
    filters: [],
    owner: ingress,
    address,
    port: 80,
    backends: [{ service, port, weight: 1 }],
  }));
}

export function routeRules(route: Stored<HttpRoute>, gateways: readonly Stored<Gateway>[]): HttpRule[] {
  const { hostnames = [], rules = [] } = route.spec ?? {};
  const matches = rules.flatMap(({ matches: given = [], filters = [], backendRefs = [] }) => {
    const backends = backendRefs.map(({ name, namespace = route.metadata.namespace, port, weight = 1 }) => ({
      service: { apiVersion: 'v1', kind: 'Service', namespace, name },
      port,
      weight,
    }));
    return (given.length > 0 ? given : [{}]).filter(isPlainGet).map(({ path }: RouteMatch) => {
      const { type = 'PathPrefix', value = '/' } = path ?? {};
      return { path: value, match: { path: { type, value } }, filters, backends };
    });
  });
  return routeParents(route).flatMap(({ kind, name, namespace }) => {
    const gateway = gateways.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace);
    if (kind !== 'Gateway') return [];
    const address = gateway?.status?.addresses?.[0]?.value;
    const listeners = gateway?.spec?.listeners?.filter(({ protocol }) => protocol === 'HTTP') ?? [];
    return listeners.flatMap(({ port, hostname }) =>
      (hostnames.length > 0 ? hostnames : [hostname]).flatMap((host) =>
        matches.map((match) => ({ ...match, owner: route, gateway, address, port, host })),
      ),
    );
  });
}

function isPlainGet({ method = 'GET', headers = [], queryParams = [] }: RouteMatch): boolean {
  return method === 'GET' && headers.length === 0 && queryParams.length === 0;
}

/** The rules of Ingresses and Gateways that name this host. */
export function rulesOfHost(hostname: string, rules: readonly HttpRule[]): HttpRule[] {
  return rules.filter(({ host = '', gateway }) => hostRank(host, hostname, !gateway) > 0);
}

/** The address of the Ingress or Gateway that has a rule for this host name. */
export function addressOfHost(hostname: string, rules: readonly HttpRule[]): string | undefined {
  return rulesOfHost(hostname, rules).find(({ address }) => address)?.address;
}

/** The most specific rule for a request to an address. */
export function matchingRule(url: URL, address: string, rules: readonly HttpRule[]): HttpRule | undefined {
  const routes = rules
    .filter((rule) => rule.address === address)
    .map((rule) => ({ ...rule, places: [{ port: rule.port, hosts: [rule.host ?? ''] }] }))
    .map((rule) => ({ ...rule, isOneLabel: !rule.gateway, isDefault: rule.path === undefined }));
  const { hostname: host, pathname: path, searchParams: query } = url;
  return choose(routes, { port: Number(url.port || 80), host, method: 'GET', path, query, headers: {} });
}

/** A path to request from a rule. Of a pattern, it is the part before the first special character. */
export const plainPath = ({ path = '/', match }: HttpRule): string =>
  match.path.type === 'RegularExpression' ? path.replace(/^\^|\.?[([{*+?|$\\].*/g, '') : path;

/** A URL for the rule. Undefined while it has no address. */
export function urlOfRule(rule: HttpRule): string | undefined {
  const { address, host, port } = rule;
  return address && `http://${host?.replace('*', 'www') ?? address}${port === 80 ? '' : `:${port}`}${plainPath(rule)}`;
}

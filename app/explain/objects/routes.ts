import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Ingress, Service, ServicePort, Stored } from '../../contracts/k8s/index.ts';
import type { StatusCondition } from './conditions.ts';

export interface RouteBackend {
  readonly service: ObjectRef;
  readonly port: number | string | undefined;
  readonly host?: string;
  readonly path?: string;
  readonly isExact?: boolean;
}

export interface RouteReference {
  readonly kind?: string;
  readonly namespace?: string;
  readonly name: string;
  readonly port?: number;
}

/** What the route kinds of the Gateway API have in common. */
export interface GatewayRoute {
  readonly spec?: {
    readonly parentRefs?: readonly RouteReference[];
    readonly rules?: readonly { readonly backendRefs?: readonly RouteReference[] }[];
  };
  readonly status?: { readonly parents?: readonly { readonly conditions?: readonly StatusCondition[] }[] };
}

export const GATEWAY_GROUP = 'gateway.networking.k8s.io';

/** An IP address, or a host name, which is all that some load balancers have. */
export function balancerAddress({ status }: Service | Ingress): string | undefined {
  const [first] = status?.loadBalancer?.ingress ?? [];
  return first?.ip ?? first?.hostname;
}

export function tcpPorts({ spec }: Stored<Service>): ServicePort[] {
  return (spec?.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP');
}

/** The port to use with a Service's name. A headless one's resolves to its Pods, and nothing translates the port. */
export const portByName = ({ spec }: Service, { port, targetPort }: ServicePort): number =>
  spec?.clusterIP === 'None' && typeof targetPort === 'number' ? targetPort : port;

/** The default backend comes last, and has no path. */
export function ingressBackends({ metadata: { namespace }, spec }: Stored<Ingress>): RouteBackend[] {
  const rules = (spec?.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? []).map(({ path = '/', pathType, backend }) => ({
      host,
      path,
      isExact: pathType === 'Exact',
      backend,
    })),
  );
  return [...rules, { backend: spec?.defaultBackend }].flatMap(({ backend, ...match }) => {
    // With this port, the name is that of an action in an annotation for AWS's load balancer, and no Service's.
    if (!backend?.service || backend.service.port?.name === 'use-annotation') return [];
    const { name, port } = backend.service;
    return {
      ...match,
      service: { apiVersion: 'v1', kind: 'Service', namespace, name },
      port: port?.number ?? port?.name,
    };
  });
}

export function routeBackends({ metadata, spec }: Stored<GatewayRoute>): RouteBackend[] {
  return (spec?.rules ?? [])
    .flatMap(({ backendRefs }) => backendRefs ?? [])
    .filter(({ kind = 'Service' }) => kind === 'Service')
    .map(({ name, namespace = metadata.namespace, port }) => ({
      service: { apiVersion: 'v1', kind: 'Service', namespace, name },
      port,
    }));
}

export function routeParents({ metadata, spec }: Stored<GatewayRoute>): ObjectRef[] {
  return (spec?.parentRefs ?? []).map(({ kind = 'Gateway', namespace = metadata.namespace, name }) => ({
    kind,
    namespace,
    name,
  }));
}

/** The Service that `web`, `web.shop` or `db-0.db.shop.svc.cluster.local` means to a client in `namespace`. */
export function serviceRefOf(host: string, namespace = 'default'): ObjectRef {
  const labels = host.replace(/\.svc(\..*)?$/, '').split('.');
  const [name = '', given = namespace] = labels.slice(-2);
  return { apiVersion: 'v1', kind: 'Service', namespace: given, name };
}

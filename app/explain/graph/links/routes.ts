import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { Ingress, KubeObject, Service, Stored } from '../../../contracts/k8s/index.ts';
import type { ObjectSource } from '../../objects/object-source.ts';
import { ingressBackends, routeParents, type GatewayRoute, type RouteReference } from '../../objects/routes.ts';
import { linkTo, linkToClusterObject, type Link } from './link.ts';

interface Gateway extends KubeObject {
  readonly spec?: { gatewayClassName?: string; listeners?: { tls?: { certificateRefs?: RouteReference[] } }[] };
}

export function ingressLinks(ingress: Stored<Ingress>, source: ObjectSource): Link[] {
  const { tls = [], ingressClassName } = ingress.spec ?? {};
  // Some controllers serve their class without an IngressClass.
  const isServed = ingress.status?.loadBalancer?.ingress?.length;
  return [
    ...ingressBackends(ingress).map(({ service, port }) => backendLink(service, port, source)),
    ...tls.flatMap(({ secretName }) => linkTo(ingress, 'uses', 'Secret', secretName)),
    ...(isServed ? [] : missingClass('IngressClass', ingressClassName, source)),
  ];
}

export function routeLinks(route: Stored<GatewayRoute>, source: ObjectSource): Link[] {
  const backends = (route.spec?.rules ?? []).flatMap(({ backendRefs }) => backendRefs ?? []);
  return [
    ...routeParents(route).map((target): Link => ({ relation: 'routes', target, isIncoming: true })),
    ...backends.map((backend) => backendLink(resolve(route, backend, 'Service'), backend.port, source)),
  ];
}

export function gatewayLinks(gateway: Gateway, source: ObjectSource): Link[] {
  const certificates = gateway.spec?.listeners?.flatMap(({ tls }) => tls?.certificateRefs ?? []) ?? [];
  return [
    ...certificates.map((secret): Link => ({ relation: 'uses', target: resolve(gateway, secret, 'Secret') })),
    ...missingClass('GatewayClass', gateway.spec?.gatewayClassName, source),
  ];
}

function resolve(from: KubeObject, { kind, namespace, name }: RouteReference, defaultKind: string): ObjectRef {
  return { kind: kind ?? defaultKind, namespace: namespace ?? from.metadata.namespace, name };
}

/** A class that exists would only tie unrelated apps together. */
function missingClass(kind: string, name: string | undefined, source: ObjectSource): Link[] {
  return linkToClusterObject(kind, name).filter(({ target }) => !source.get(target));
}

function backendLink(target: ObjectRef, wanted: number | string | undefined, source: ObjectSource): Link {
  const ports = target.kind === 'Service' ? source.get<Service>(target)?.spec?.ports : undefined;
  if (!ports || wanted === undefined || ports.some(({ port, name }) => port === wanted || name === wanted))
    return { relation: 'routes', target };
  return {
    relation: 'routes',
    target: { ...target, kind: 'Port', name: `${target.name}:${wanted}` },
    problem: `Service ${target.name} has no port ${wanted}`,
  };
}

import { OrreryError } from '../../base/errors/index.ts';
import type { KubeClient } from '../../cluster/cluster.ts';
import type { PreviewTarget } from '../../contracts/ipc/preview.ts';
import type { Ingress, Service, Stored, StoredMeta } from '../../contracts/k8s/index.ts';
import { GATEWAY_GROUP, portByName, tcpPorts } from '../objects/routes.ts';
import {
  ingressRules,
  plainPath,
  routeRules,
  type Gateway,
  type HttpRoute,
  type HttpRule,
} from '../request/http-rules.ts';

const SYSTEM_NAMESPACE = /^(kube-|orrery-|local-path-storage$)/;
export const WEB_PORTS = new Set(['80', '3000', '5000', '8000', '8080']);

/** The HTTP entry points of the learner's apps, from the outside in. */
export async function listPreviewTargets(client: KubeClient): Promise<PreviewTarget[]> {
  const list = async <T>(group: string, resource: string): Promise<readonly Stored<T>[]> => {
    const { code, body } = await client.raw('GET', `${group ? `/apis/${group}` : '/api'}/v1/${resource}`);
    // The Gateway API may not be installed, and a context may not be allowed to list everything.
    if (group && (code === 404 || code === 403)) return [];
    if (code !== 200) throw new OrreryError('no-answer', `Listing ${resource} failed with HTTP ${code}.`);
    return (JSON.parse(body) as { items: Stored<T>[] }).items;
  };
  const [ingresses, gateways, routes, services] = await Promise.all([
    list<Ingress>('networking.k8s.io', 'ingresses'),
    list<Gateway>(GATEWAY_GROUP, 'gateways'),
    list<HttpRoute>(GATEWAY_GROUP, 'httproutes'),
    list<Service>('', 'services'),
  ]);
  const rules = [...ingresses.flatMap(ingressRules), ...routes.flatMap((route) => routeRules(route, gateways))];
  const targets = [
    ...rules.map(ruleTarget),
    ...gateways.filter((one) => !rules.some(({ gateway }) => gateway === one)).flatMap(listenerTargets),
    // Preview opens the first target, which should not be a database.
    ...services.flatMap(serviceTargets).sort((a, b) => Number(hasWebPort(b)) - Number(hasWebPort(a))),
  ];
  return [...new Map(targets.map((target) => [target.id, target])).values()];
}

const hasWebPort = ({ host }: PreviewTarget): boolean => WEB_PORTS.has(host.split(':')[1] ?? '80');

function target(
  kind: string,
  { namespace, name }: StoredMeta,
  {
    address,
    hostname = '',
    port = 80,
    path = '/',
  }: { address?: string; hostname?: string; port?: number; path?: string },
): PreviewTarget {
  const withPort = (host: string): string => (port === 80 ? host : `${host}:${port}`);
  return {
    id: `${kind}/${namespace}/${name}/${hostname}:${port}${path}`,
    object: { kind, namespace, name },
    host: withPort(hostname.replace('*', 'www') || address || name),
    path,
    address: address && withPort(address),
  };
}

function serviceTargets(service: Stored<Service>): PreviewTarget[] {
  const { metadata, spec } = service;
  const hostname = `${metadata.name}.${metadata.namespace}`;
  const isSystem = SYSTEM_NAMESPACE.test(metadata.namespace ?? '') || hostname === 'kubernetes.default';
  if (isSystem || spec?.type === 'ExternalName') return [];
  const ports = tcpPorts(service).map((port) => portByName(service, port));
  return ports.map((port) => target('Service', metadata, { address: hostname, hostname, port }));
}

function ruleTarget(rule: HttpRule): PreviewTarget {
  const { gateway, owner, address, host: hostname, port } = rule;
  const kind = gateway ? 'Gateway' : 'Ingress';
  return target(kind, (gateway ?? owner).metadata, { address, hostname, port, path: plainPath(rule) });
}

/** A Gateway without routes still answers. */
function listenerTargets({ metadata, spec, status }: Stored<Gateway>): PreviewTarget[] {
  const listeners = (spec?.listeners ?? []).filter(({ protocol }) => protocol === 'HTTP');
  return listeners.map((listener) =>
    target('Gateway', metadata, { ...listener, address: status?.addresses?.[0]?.value }),
  );
}

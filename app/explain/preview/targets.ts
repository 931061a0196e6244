import { OrreryError } from '../../base/errors/index.ts';
import type { KubeClient } from '../../cluster/cluster.ts';
import type { PreviewTarget } from '../../contracts/ipc/preview.ts';
import type { Ingress, Service, Stored, StoredMeta } from '../../contracts/k8s/index.ts';

interface Gateway {
  readonly spec?: { readonly listeners?: readonly { port: number; protocol: string; hostname?: string }[] };
  readonly status?: { readonly addresses?: readonly { value: string }[] };
}

interface HttpRoute {
  readonly spec?: {
    readonly hostnames?: readonly string[];
    readonly parentRefs?: readonly { name: string; namespace?: string }[];
    readonly rules?: readonly { matches?: readonly { path?: { value?: string } }[] }[];
  };
}

const GATEWAY_GROUP = 'gateway.networking.k8s.io';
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
  const targets = [
    ...ingresses.flatMap(ingressTargets),
    ...gateways.flatMap((gateway) => gatewayTargets(gateway, routes)),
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

function serviceTargets({ metadata, spec }: Stored<Service>): PreviewTarget[] {
  const hostname = `${metadata.name}.${metadata.namespace}`;
  const isSystem = SYSTEM_NAMESPACE.test(metadata.namespace ?? '') || hostname === 'kubernetes.default';
  if (isSystem || spec?.type === 'ExternalName') return [];
  const isHeadless = spec?.clusterIP === 'None';
  return (spec?.ports ?? [])
    .filter(({ protocol = 'TCP' }) => protocol === 'TCP')
    .map(({ port, targetPort }) =>
      // A headless Service's name resolves to its Pods, and nothing translates the port.
      target('Service', metadata, {
        address: hostname,
        hostname,
        port: isHeadless && typeof targetPort === 'number' ? targetPort : port,
      }),
    );
}

function ingressTargets({ metadata, spec, status }: Stored<Ingress>): PreviewTarget[] {
  const [entry] = status?.loadBalancer?.ingress ?? [];
  const address = entry?.ip ?? entry?.hostname;
  const rules = (spec?.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? []).map(({ path }) => ({ hostname: host, path })),
  );
  return [...rules, ...(spec?.defaultBackend ? [{}] : [])].map((rule) =>
    target('Ingress', metadata, { address, ...rule }),
  );
}

function gatewayTargets(
  { metadata, spec, status }: Stored<Gateway>,
  routes: readonly Stored<HttpRoute>[],
): PreviewTarget[] {
  const address = status?.addresses?.[0]?.value;
  const attached = routes.filter((route) =>
    route.spec?.parentRefs?.some(
      ({ name, namespace = route.metadata.namespace }) => name === metadata.name && namespace === metadata.namespace,
    ),
  );
  const listeners = (spec?.listeners ?? []).filter(({ protocol }) => protocol === 'HTTP');
  return listeners.flatMap(({ port, hostname }) => {
    if (attached.length === 0) return target('Gateway', metadata, { address, port, hostname });
    return attached.flatMap((route) => {
      const path = route.spec?.rules?.[0]?.matches?.[0]?.path?.value;
      const hostnames = route.spec?.hostnames?.length ? route.spec.hostnames : [hostname];
      return hostnames.map((name) => target('Gateway', metadata, { address, port, path, hostname: name }));
    });
  });
}

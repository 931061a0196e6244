import { ingressMatch } from '../../../base/k8s/nginx-paths.ts';
import type { Ingress, IngressBackend, Stored } from '../../../contracts/k8s/index.ts';
import type { Backend, Route } from '../../../base/k8s/route-table.ts';
import { maxBodyBytes } from './nginx-annotations.ts';

const PORTS = [80, 443];
/** models ingress-nginx: proxy-next-upstream-tries */
const NGINX_TRIES = 3;

/** The routes of Ingresses, in the order in which these came. */
export function ingressRoutes(
  ingresses: readonly Stored<Ingress>[],
  isForNginx: (ingress: Stored<Ingress>) => boolean,
): Route[] {
  return [...ingresses]
    .sort((a, b) => (a.metadata.creationTimestamp! < b.metadata.creationTimestamp! ? -1 : 1))
    .flatMap((ingress) => {
      const limit = isForNginx(ingress) ? { maxBodyBytes: maxBodyBytes(ingress), tries: NGINX_TRIES } : {};
      return routesOf(ingress).map((route) => ({ ...route, ...limit }));
    });
}

function routesOf({ metadata, spec }: Stored<Ingress>): Route[] {
  const namespace = metadata.namespace!;
  const base = { source: `Ingress ${namespace}/${metadata.name}`, filters: [], isOneLabel: true };
  const at = (host: string): Route['places'] => PORTS.map((port) => ({ port, hosts: [host] }));
  const routes = (spec?.rules ?? []).flatMap((rule) =>
    (rule.http?.paths ?? []).map((path): Route => ({
      ...base,
      places: at(rule.host ?? ''),
      ...ingressMatch(path.path || '/', path.pathType === 'Exact', metadata.annotations),
      backends: [backendOf(path.backend, namespace)],
    })),
  );
  const everything = { path: { type: 'PathPrefix' as const, value: '/' } };
  if (spec?.defaultBackend)
    routes.push({
      ...base,
      places: at(''),
      match: everything,
      backends: [backendOf(spec.defaultBackend, namespace)],
      isDefault: true,
    });
  return routes;
}

/** A missing Service gets 503, like one without endpoints. Only Gateway API asks for 500. */
function backendOf({ service }: IngressBackend, namespace: string): Backend {
  const port = service?.port?.number ?? service?.port?.name ?? 0;
  return {
    weight: 1,
    namespace,
    service: service?.name ?? '',
    port,
    filters: [],
  };
}

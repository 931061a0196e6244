// What kube-proxy serves over HTTP.
import { rfc3339Micro } from '../../../base/clock/index.ts';
import { DisposableStore, type Disposable } from '../../../base/lifecycle/index.ts';
import { openHealthPorts, responseOf } from '../../images/health-ports.ts';
import type { KubeProxy } from '../../kube-proxy/kube-proxy.ts';
import type { ServiceHealth } from '../../kube-proxy/service-rules.ts';
import type { Process } from '../../linux/processes/process.ts';
import { Kept } from '../../machinery/kept.ts';
import {
  DEBUG_PATHS,
  jsonPage,
  splitUrl,
  statusPage,
  textPage,
  type Gauge,
  type Page,
} from '../../machinery/status-pages.ts';
import { serveHttp, type HttpResponse } from '../../userland/http-server.ts';

const NAME = 'kube-proxy';
const NOT_FOUND = textPage('404 page not found\n', 404);

/** Its own health, and its mode and metrics. models cmd/kube-proxy/app: serveHealthz, serveMetrics */
export function openProxyPorts(
  process: Process,
  proxy: Pick<KubeProxy, 'onDidWrite' | 'synced'>,
  mode: string,
): Disposable {
  const { clock } = process.world;
  const life = new DisposableStore();
  let writtenAt = 0;
  life.add(proxy.onDidWrite(() => (writtenAt = clock.now())));
  const health = (path: string): Page => {
    if (path !== '/healthz' && path !== '/livez') return NOT_FOUND;
    const now = rfc3339Micro(clock.now());
    const eligibility = path === '/healthz' && { nodeEligible: true };
    return jsonPage(
      { lastUpdated: now, currentTime: now, ...eligibility, healthy: proxy.synced },
      proxy.synced ? 200 : 503,
    );
  };
  const metrics = (): Gauge[] => [
    {
      name: 'kubeproxy_sync_proxy_rules_last_timestamp_seconds',
      help: '[ALPHA] The last time proxy rules were successfully synced',
      labels: { ip_family: 'IPv4' },
      value: writtenAt / 1_000,
    },
  ];
  const pages = { owner: NAME, checks: { healthz: ['ping'] }, metrics, notSimulated: DEBUG_PATHS };
  life.add(
    openHealthPorts(process, NAME, [
      { port: 10_256, answer: ({ path }) => health(splitUrl(path).path) },
      {
        port: 10_249,
        address: '127.0.0.1',
        answer: ({ path }) => (path === '/proxyMode' ? textPage(mode) : statusPage(pages, path)),
      },
    ]),
  );
  return life;
}

/** Tells load balancers whether this node has Pods of a Service that keeps its traffic local. models pkg/proxy/healthcheck: service_health.go */
export function serveServiceHealth(process: Process, proxy: Pick<KubeProxy, 'onDidWrite' | 'synced'>): Disposable {
  const life = new DisposableStore();
  const servers = life.add(new Kept<Disposable>());
  let known: readonly ServiceHealth[] = [];
  const answer = (port: number): HttpResponse | undefined => {
    const { service, localEndpoints = 0 } = known.find((one) => one.port === port) ?? {};
    return (
      service && {
        status: localEndpoints > 0 && proxy.synced ? 200 : 503,
        headers: {
          'Content-Type': 'application/json',
          'X-Content-Type-Options': 'nosniff',
          'X-Load-Balancing-Endpoint-Weight': String(localEndpoints),
        },
        body: Buffer.from(
          JSON.stringify({ service, localEndpoints, serviceProxyHealthy: proxy.synced }, undefined, '\t'),
        ),
      }
    );
  };
  life.add(
    proxy.onDidWrite((services) => {
      known = services;
      servers.follow(services.map(({ port }) => [String(port), () => serve(process, port, () => answer(port))]));
    }),
  );
  return life;
}

function serve(process: Process, port: number, answer: () => HttpResponse | undefined): Disposable | undefined {
  try {
    const listening = process.world.network.listen(
      { port, process: NAME },
      (connection) => void serveHttp(connection, () => answer() ?? responseOf(NOT_FOUND)),
    );
    return { dispose: () => listening.close() };
  } catch {
    return undefined;
  }
}

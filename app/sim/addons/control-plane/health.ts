// Which probes each component of the control plane passes.
import { Emitter, type Disposable, DisposableStore } from '../../../base/lifecycle/index.ts';
import type { Etcd } from '../../etcd/etcd.ts';
import type { EtcdClient } from '../../etcd/etcd-client.ts';
import type { Process } from '../../linux/processes/process.ts';
import type { Component } from '../../machinery/component.ts';
import { declareHealth, type ProbedUrl } from '../../machinery/known-health.ts';
import { API_PORT } from '../../machinery/network/api-endpoint.ts';

const LOOPBACK = '127.0.0.1';
const ETCD_METRICS_PORT = 2381;
const ALL_PATHS = ['/healthz', '/livez', '/readyz'];

interface Listener {
  readonly port: number;
  /** Absent: every address of the node. */
  readonly address?: string | undefined;
}

function reaches(process: Process, { host, port }: ProbedUrl, listener: Listener): boolean {
  const addresses = listener.address ? [listener.address] : [LOOPBACK, ...process.world.network.addresses];
  return port === listener.port && addresses.includes(host);
}

/** The scheduler and the controller manager are healthy for as long as they run. */
export function declareClientHealth(process: Process, program: string, listeners: readonly Listener[]): void {
  const paths = program === 'kube-scheduler' ? ALL_PATHS : ['/healthz'];
  declareHealth(process, {
    passes: (url) => url.tls && paths.includes(url.path) && listeners.some((one) => reaches(process, url, one)),
  });
}

export function declareEtcdHealth(process: Process, { members }: Etcd, node: string): void {
  const isReady = (): boolean =>
    members.hasLeader(node) && !members.list.some(({ name, isLearner }) => name === node && isLearner);
  declareHealth(process, {
    passes: (url) =>
      !url.tls &&
      reaches(process, url, { port: ETCD_METRICS_PORT, address: LOOPBACK }) &&
      (url.path === '/livez' || (url.path === '/readyz' && isReady())),
    onDidChange: members.onDidChange,
  });
}

/** All of an API server's health checks include etcd. */
export function declareApiServerHealth(process: Process, server: Component, etcd: EtcdClient): Disposable {
  const life = new DisposableStore();
  const changes = life.add(new Emitter<void>());
  for (const source of [server, etcd]) life.add(source.onDidChange(() => changes.fire()));
  declareHealth(process, {
    passes: (url) =>
      url.tls &&
      ALL_PATHS.includes(url.path) &&
      reaches(process, url, { port: API_PORT }) &&
      server.running &&
      etcd.isServed,
    onDidChange: changes.event,
  });
  return life;
}

import type { Clock } from '../../base/clock/index.ts';
import type { InsideResponse } from '../../cluster/cluster.ts';
import type { Pod } from '../../contracts/k8s/index.ts';
import type { PartId, TraceEntry } from '../../contracts/trace/index.ts';
import { fetchOver, type FetchResult } from '../userland/http-server.ts';
import { Capture } from '../machinery/capture.ts';
import type { TraceRecorder } from '../machinery/recorder.ts';
import type { Connection } from '../machinery/streams.ts';
import { resolveBy, type ResolverConfig } from '../network/dns/resolver.ts';
import type { NetworkNamespace } from '../network/network.ts';

/** A node's own resolver knows no Services; whoever asks from here is given the cluster's. */
export const CLUSTER_DNS: ResolverConfig = {
  servers: ['10.96.0.10'],
  searches: ['default.svc.cluster.local', 'svc.cluster.local', 'cluster.local'],
  ndots: 5,
  timeoutMs: 1_000,
  attempts: 2,
};

const RESPONSE_TIMEOUT_MS = 20_000;

export interface InsideRequest {
  readonly namespace: NetworkNamespace;
  /** Absent: it can ask nobody for names, as a machine that is not of the cluster. */
  readonly resolver: ResolverConfig | undefined;
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
  readonly clock: Clock;
  /** Where its packets show; absent: nowhere. */
  readonly trace: TraceRecorder | undefined;
  /** All Pods now, to name the one that answered. */
  readonly pods: () => Iterable<Pod>;
  readonly capture?: Capture;
  readonly lookupCapture?: Capture;
}

/** One HTTP GET from a network namespace: what `curl` there would do. */
export async function requestFrom({
  namespace,
  resolver,
  url,
  headers,
  timeoutMs,
  clock,
  trace,
  pods,
  capture = new Capture(),
  lookupCapture,
}: InsideRequest): Promise<InsideResponse> {
  const { hostname, port, pathname, search } = new URL(url);
  const number = Number(port || 80);
  const proxy: PartId = `kube-proxy/${namespace.node}`;
  const record = (entry: TraceEntry): number => trace?.record(entry) ?? 0;
  const seq = record({ kind: 'network', from: 'you', to: proxy, cause: [], label: `GET ${url}` });
  const abort = new AbortController();
  const finished = new AbortController();
  // Unlike a timer, a sleep ends with its clock, and the cluster may stop while this request waits.
  clock.sleep(timeoutMs, finished.signal).then(
    () => abort.abort(new Error(`no answer within ${timeoutMs / 1000} s`)),
    () => {},
  );
  const dial: typeof namespace.dial = (host, dnsPort, signal, protocol) =>
    namespace.dial(host, dnsPort, signal, protocol, lookupCapture);
  try {
    const connection = await namespace.dial(
      resolver ? await resolveBy({ dial }, clock, resolver, hostname) : (await namespace.resolve(hostname))[0]!,
      number,
      abort.signal,
      'tcp',
      capture,
    );
    const address = connection.endpointIp ?? connection.remoteAddress.replace(/:\d+$/, '');
    const pod = [...pods()].find((candidate) => candidate.status?.podIP === address && !candidate.spec?.hostNetwork);
    const target: PartId = pod ? `pod/${pod.metadata!.namespace!}/${pod.metadata!.name!}` : proxy;
    const arrived = record({
      kind: 'network',
      from: proxy,
      to: target,
      cause: [seq],
      label: `GET ${pathname}`,
      detail: { address: connection.remoteAddress },
    });
    const answer = await fetchInTime(connection, { host: hostname, path: `${pathname}${search}`, headers }, clock);
    record({
      kind: 'network',
      from: target,
      to: proxy,
      cause: [arrived],
      label: String(answer.status),
      code: answer.status,
    });
    return {
      code: answer.status,
      body: new TextDecoder().decode(answer.body),
      headers: answer.headers,
      peer: address,
      connections: capture.attempts,
    };
  } catch (error) {
    record({
      kind: 'network',
      from: proxy,
      to: 'you',
      cause: [seq],
      label: error instanceof Error ? error.message : String(error),
      detail: { failed: true },
    });
    throw error;
  } finally {
    finished.abort();
  }
}

/** A server that speaks another protocol, such as a database, accepts the connection and then waits for ever. */
function fetchInTime(
  connection: Connection,
  request: Parameters<typeof fetchOver>[1],
  clock: Clock,
): Promise<FetchResult> {
  return new Promise((resolve, reject) => {
    const timer = clock.scheduleInFlight(RESPONSE_TIMEOUT_MS, () => {
      reject(new Error(`connected, but got no HTTP response within ${RESPONSE_TIMEOUT_MS / 1000} s`));
      connection.close();
    });
    void fetchOver(connection, request)
      .then(resolve, reject)
      .finally(() => timer.dispose());
  });
}

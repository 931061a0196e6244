import type { Event } from '../../base/lifecycle/index.ts';
import type {
  Arrival,
  ConnectionAttempt,
  ObservedConnection,
  VisitorOrigin,
  VisitorRequest,
  VisitorsCapability,
} from '../../cluster/visitors.ts';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import { Capture } from '../machinery/capture.ts';
import type { PodRequest } from '../machinery/pods/pod-request.ts';
import { resolveBy } from '../network/dns/resolver.ts';
import { INTERNET, type SimCluster } from '../assembly/sim-cluster.ts';
import { fetchOver } from '../userland/http-server.ts';
import { placeOf } from './place.ts';
import { wouldConnect } from './would-connect.ts';

/** A lost SYN is sent again after one second. A visitor has left by then, so a lost packet is a failed request. */
const CONNECT_TIMEOUT_MS = 1_000;
const REQUEST_TIMEOUT_MS = 3_000;

type Place = Awaited<ReturnType<typeof placeOf>>;

/** @param current the simulator: a reset replaces it */
export function simVisitors(
  current: () => SimCluster,
  onPodRequest: Event<PodRequest>,
  onArrival: Event<Arrival>,
): VisitorsCapability {
  const allPods = (): readonly Stored<Pod>[] => current().apiServer.cache.list('pods') as readonly Stored<Pod>[];
  return {
    onOwnRequest: (listener) =>
      onPodRequest((request) => {
        const pods = allPods();
        const { namespace, name } = request.client ?? {};
        const client = pods.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace);
        const connections = withPods(request.connections, pods);
        // The paths to a Service or a node lead through rules, which an echo never meets.
        if (request.isEcho && !connections[0]?.pod) return;
        if (client || !request.client) listener({ ...request, client, connections });
      }),
    onArrival,
    wouldConnect: (from, address, port) => wouldConnect(current(), from, address, port),
    schedule: (delayMs, callback) => current().clock.schedule(delayMs, callback),
    async send(request) {
      const sim = current();
      const place = await placeOfOrigin(sim, request.origin);
      const capture = new Capture();
      const ofLookup = new Capture();
      const code = await statusOf(sim, place, request, capture, ofLookup);
      const pods = sim.apiServer.cache.list('pods') as readonly Stored<Pod>[];
      const connections = withPods(capture.attempts, pods);
      const [connection] = connections.length === 0 ? ofLookup.attempts : [];
      return { connections, ...(code !== undefined && { code }), ...(connection && { lookup: { connection } }) };
    },
  };
}

async function placeOfOrigin(sim: SimCluster, origin: VisitorOrigin): Promise<Place> {
  if (origin.type === 'node') {
    const { resolver } = await placeOf(sim, { node: origin.node });
    return { namespace: sim.network.clientOn(origin.node), resolver };
  }
  return placeOf(sim, origin.type === 'pod' ? { pod: origin.pod } : { node: INTERNET, silent: true });
}

/** Names the Pod at the destination of each connection. */
function withPods(attempts: readonly ConnectionAttempt[], pods: readonly Stored<Pod>[]): ObservedConnection[] {
  return attempts.map((attempt) => {
    const pod = pods.find(({ spec, status }) => status?.podIP === attempt.address && !spec?.hostNetwork);
    return pod ? { ...attempt, pod } : attempt;
  });
}

/** Undefined without a response in time. The capture holds the reason. */
async function statusOf(
  { clock }: SimCluster,
  { namespace, resolver }: Place,
  request: VisitorRequest,
  capture: Capture,
  ofLookup: Capture,
): Promise<number | undefined> {
  const url = new URL(request.url);
  const leave = new AbortController();
  const left = new Promise<undefined>((resolve) => leave.signal.addEventListener('abort', () => resolve(undefined)));
  const deadline = clock.scheduleInFlight(REQUEST_TIMEOUT_MS, () => leave.abort());

  async function exchange(): Promise<number> {
    const dial: typeof namespace.dial = (host, port, signal, protocol) =>
      namespace.dial(host, port, signal, protocol, ofLookup);
    const address =
      request.address ?? (resolver ? await resolveBy({ dial }, clock, resolver, url.hostname) : url.hostname);
    leave.signal.throwIfAborted();
    const connecting = clock.scheduleInFlight(CONNECT_TIMEOUT_MS, () => leave.abort());
    const connection = await namespace
      .dial(address, Number(url.port || 80), leave.signal, 'tcp', capture)
      .finally(() => connecting.dispose());
    void left.then(() => connection.close());
    const headers = { 'User-Agent': 'orrery-visitor' };
    return (await fetchOver(connection, { host: url.host, path: url.pathname + url.search, headers })).status;
  }

  try {
    return await Promise.race([exchange().catch(() => undefined), left]);
  } finally {
    deadline.dispose();
    // The default reason is an error, whose stack trace is costly at a rehearsal's rate.
    leave.abort(null);
  }
}

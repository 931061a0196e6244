// What a failed request says about the objects on its way, and which later request would take the same route.
import type { Arrival, ConnectionOutcome } from '../../cluster/visitors.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { isSame, workloadOf } from '../objects/workloads.ts';
import { httpRules, matchingRule, plainPath } from '../request/http-rules.ts';
import { rootOf } from '../why/finding.ts';
import type { Investigation } from '../why/investigation.ts';
import { uidsWithOwners, type FailedAnswer, type FailedRequest } from '../why/lifetime/seen-failure.ts';
import { selects } from '../why/recorded/history.ts';
import { named } from '../why/words.ts';
import { addressesOf, causeGoneTest, reachedApp } from './gone-cause.ts';
import { heirsFinder } from './inherited-cause.ts';
import type { Outcome } from './outcome.ts';
import { whyFailed } from './why-failed.ts';

/** An arrival, and what is only looked up for one that may matter. */
export interface LaterRequest extends Arrival {
  readonly context: () => Investigation;
  /** The Pod that it reached. */
  readonly pod: () => Stored<Pod> | undefined;
  readonly workload: () => ObjectRef | undefined;
}

/** The Pod at which a request failed. */
export interface FailedServer {
  readonly pod: Stored<Pod>;
  readonly workload: ObjectRef;
  readonly isBehindProxy: boolean;
}

export interface RoutedFailure extends Omit<
  FailedRequest,
  'at' | 'hasSucceededSince' | 'wasTriedSince' | 'hasOtherPodSucceeded'
> {
  /** A later failure with the same key replaces this one. */
  readonly key: string;
  /** Undefined if it would have failed at any Pod, as behind a NetworkPolicy. */
  readonly server: FailedServer | undefined;
  readonly isSameRoute: (later: LaterRequest) => boolean;
}

export const failedServer = (pod: Stored<Pod>, context: Investigation, isBehindProxy = false): FailedServer => ({
  pod,
  workload: workloadOf({ ...pod, kind: 'Pod' }, context),
  isBehindProxy,
});

export function isAtWorkload(later: LaterRequest, { workload }: FailedServer): boolean {
  const reached = later.workload();
  return reached !== undefined && isSame(reached, workload);
}

/** An app that works fails these too: a wrong port, protocol, path or method, no password, or the client's own policy. */
function isClientsMistake({ code = 0, entry, connections }: Outcome): boolean {
  const { url, rule, service, port, hasProxy } = entry;
  if ((service && !port) || connections[0]?.outcome === 'egress-denied') return true;
  // Behind a proxy, it is the route that chose the protocol.
  if (code === 400) return !hasProxy;
  const isOwnPath = url.pathname === (rule ? plainPath(rule) : '/');
  return code === 401 || code === 405 || (code > 400 && code < 500 && !isOwnPath);
}

/** @param answer the error as the app's Pod gave it, whose path a proxy may have rewritten */
export function failureOf(
  outcome: Outcome,
  answer: FailedAnswer | undefined,
  context: Investigation,
): RoutedFailure | undefined {
  const { entry, code, connections, client } = outcome;
  // Without a rule, the Service is the controller's. Without a connection, the client's lookup is what failed.
  const asked = entry.hasProxy ? entry.rule?.owner : entry.service;
  const app = reachedApp(outcome);
  if (!(asked || (app && !entry.hasProxy)) || connections.length === 0 || isClientsMistake(outcome)) return undefined;
  // An app may serve its home page while another page fails.
  const path = app && (code === undefined || code >= 500) ? entry.url.pathname : undefined;
  const atFault = app ?? (connections.at(-1)!.outcome.endsWith('-denied') ? undefined : outcome.pod);
  const server = atFault && failedServer(atFault, context, entry.hasProxy);
  const backends = (entry.rule?.backends ?? []).flatMap(({ service }) => context.objects.get<Service>(service) ?? []);
  const way = [...(asked ? [asked] : []), ...backends.filter((one) => app && selects(one, app))];

  const entersAlike = (later: LaterRequest): boolean =>
    (!(app || entry.hasProxy) || later.http !== undefined) &&
    (path === undefined || later.http?.path === path) &&
    hasEntrance(outcome, later);
  const asksAppAlike = (later: LaterRequest): boolean => {
    if (!server || !later.http || !(app || entry.hasProxy) || !isAtWorkload(later, server)) return false;
    if (answer) return later.http.path === answer.path;
    // Without an answer, nothing shows the path that the proxy asked for.
    return entry.hasProxy ? later.http.host === entry.url.hostname : later.http.path === entry.url.pathname;
  };
  return {
    key: `${asked?.metadata.uid} ${entry.via} ${entry.url.host} ${entry.rule?.path} ${path} ${atFault?.metadata.uid}`,
    way: way.map(({ metadata }) => metadata.uid),
    app: app ? uidsWithOwners(app, context) : [],
    path,
    server,
    pod: app ?? client.pod,
    summary: pastSummary(outcome, context),
    isSameRoute: (later) => entersAlike(later) || asksAppAlike(later),
    isCauseGone: causeGoneTest(outcome, answer, context),
    heirs: heirsFinder(outcome, answer, context),
    explain(fresh) {
      const root = rootOf(whyFailed(outcome, fresh)!);
      return root.state ? undefined : root;
    },
  };
}

/** Whether it came in by the same rule of a route, or by the same port of a Service. */
function hasEntrance(outcome: Outcome, later: LaterRequest): boolean {
  const { url, address, via, port, rule } = outcome.entry;
  const metServiceRule = later.dialled !== later.address;
  if (rule) {
    // The controller passes a request on straight to a Pod, with the same host and perhaps another path.
    if (!metServiceRule || later.http?.host !== url.hostname) return false;
    const laterUrl = Object.assign(new URL(url), { pathname: later.http.path });
    const matched = matchingRule(laterUrl, address ?? '', httpRules(later.context().objects));
    return matched?.owner.metadata.uid === rule.owner.metadata.uid && matched.path === rule.path;
  }
  // A load balancer hands its connections to the node port of any node.
  if (via === 'node-port' || via === 'balancer') return metServiceRule && later.dialledPort === port?.nodePort;
  return later.dialledPort === Number(url.port || 80) && addressesOf(outcome, later.context()).includes(later.dialled);
}

const UNANSWERED: Record<ConnectionOutcome, (server: string, port: number) => string> = {
  connected: (server) => `${server} did not respond.`,
  refused: (server, port) => `${server} refused the connection on port ${port}.`,
  'no-endpoints': () => 'The Service had no endpoints.',
  'no-host': (server) => `${server} led to no Pod.`,
  'ingress-denied': (server) => `A NetworkPolicy blocked the connection to ${server.replace('The', 'the')}.`,
  'egress-denied': () => 'A NetworkPolicy blocked the connection.',
  lost: (server) => `${server} could not be reached.`,
};

function pastSummary(outcome: Outcome, context: Investigation): string {
  const { entry, code, connections } = outcome;
  const app = reachedApp(outcome);
  const last = connections.at(-1)!;
  const nameOf = (pod: Stored<Pod>): string => named({ ...pod, kind: 'Pod' });
  if (app) return code === undefined ? `${nameOf(app)} did not respond.` : `${nameOf(app)} answered with HTTP ${code}.`;
  if (code !== undefined && last.outcome === 'connected')
    return `The ${entry.rule?.gateway ? 'Gateway' : 'Ingress'} controller answered with HTTP ${code}.`;
  // A node's rule can lack them alone: under a traffic policy of Local, or while kube-proxy is behind.
  if (last.outcome === 'no-endpoints' && entry.service && context.endpoints(entry.service, entry.port?.name).length > 0)
    return `The Service had endpoints, but its rule on ${last.ruleNode} had none.`;
  return UNANSWERED[last.outcome](last.pod ? nameOf(last.pod) : `The address ${last.address}`, last.port);
}

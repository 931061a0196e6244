// What a failed request says about the objects on its way, and which later request would take the same route.
import type { Arrival, ConnectionOutcome } from '../../cluster/visitors.ts';
import type { KubeObject, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { httpRules, matchingRule, plainPath } from '../request/http-rules.ts';
import { rootOf } from '../why/finding.ts';
import type { Investigation } from '../why/investigation.ts';
import type { FailedAnswer, FailedRequest } from '../why/lifetime/seen-failure.ts';
import { selects } from '../why/recorded/history.ts';
import { named } from '../why/words.ts';
import type { Entry } from './entry.ts';
import { causeGoneTest, reachedApp } from './gone-cause.ts';
import type { Outcome } from './outcome.ts';
import { whyFailed } from './why-failed.ts';

/** An arrival, and what is only looked up for one that may matter. */
export interface LaterRequest extends Arrival {
  readonly context: () => Investigation;
  /** The uid of the workload whose Pod it reached. */
  readonly workload: () => string | undefined;
}

export interface RoutedFailure extends Omit<FailedRequest, 'at' | 'hasSucceededSince' | 'wasTriedSince'> {
  /** A later failure with the same key replaces this one. */
  readonly key: string;
  readonly isSameRoute: (later: LaterRequest) => boolean;
}

export const workloadOf = (pod: Stored<Pod>, context: Investigation): string =>
  (context.owners({ ...pod, kind: 'Pod' }).at(-1) ?? pod).metadata.uid;

/** An app that works fails these too: a wrong port, protocol, path or method, no password, or the client's own policy. */
function isClientsMistake({ code = 0, entry, connections }: Outcome): boolean {
  const { url, rule, service, port, hasProxy } = entry;
  if ((service && !port) || connections[0]?.outcome === 'egress-denied') return true;
  // Behind a proxy, it is the route that chose the protocol.
  if (code === 400) return !hasProxy;
  const isOwnPath = url.pathname === (rule ? plainPath(rule) : '/');
  return code === 401 || code === 405 || (code > 400 && code < 500 && !isOwnPath);
}

/**
 * One failure for the Service or route that was asked, and one for the workload if its Pod was reached.
 * @param answer the error as that Pod gave it, whose path a proxy may have rewritten
 */
export function failuresOf(
  outcome: Outcome,
  answer: FailedAnswer | undefined,
  context: Investigation,
): RoutedFailure[] {
  const { entry, code, connections, client } = outcome;
  // Without a rule, the Service is the controller's. Without a connection, the client's lookup is what failed.
  const asked = entry.hasProxy ? entry.rule?.owner : entry.service;
  if ((entry.hasProxy && !asked) || connections.length === 0 || isClientsMistake(outcome)) return [];
  const app = reachedApp(outcome);
  // An app may serve its home page while another page fails.
  const path = app && (code === undefined || code >= 500) ? entry.url.pathname : undefined;
  const failure = {
    path,
    pod: app ?? client.pod,
    summary: pastSummary(outcome),
    isCauseGone: causeGoneTest(outcome, answer, context),
    explain(fresh: Investigation) {
      const root = rootOf(whyFailed(outcome, fresh)!);
      return root.state ? undefined : root;
    },
  };
  const entersAlike = (later: LaterRequest): boolean =>
    (!(app || entry.hasProxy) || later.http !== undefined) &&
    (path === undefined || later.http?.path === path) &&
    hasEntrance(entry, later);
  const key = `${asked?.metadata.uid} ${entry.via} ${entry.url.host} ${entry.rule?.path} ${path}`;
  if (!app) return asked ? [{ ...failure, key, uids: uidsOf([asked]), isSameRoute: entersAlike }] : [];

  const workload = workloadOf(app, context);
  const pathAtApp = answer?.path ?? (entry.hasProxy ? undefined : entry.url.pathname);
  const asksAppAlike = (later: LaterRequest): boolean =>
    later.http !== undefined && later.http.path === pathAtApp && later.workload() === workload;
  // Another workload behind the same Service, such as the stable one beside a canary, says nothing about this one.
  const reachesAppAlike = (later: LaterRequest): boolean =>
    asksAppAlike(later) || (entersAlike(later) && (entry.hasProxy || later.workload() === workload));
  const backends = (entry.rule?.backends ?? []).flatMap(({ service }) => context.objects.get<Service>(service) ?? []);
  const behind = [...backends.filter((one) => selects(one, app)), app, ...context.owners({ ...app, kind: 'Pod' })];
  return [
    { ...failure, key, uids: uidsOf([asked]), isSameRoute: (later) => entersAlike(later) || asksAppAlike(later) },
    { ...failure, key: `${key} ${app.metadata.uid}`, uids: uidsOf(behind), isSameRoute: reachesAppAlike },
  ];
}

/** A Node owns its static Pods, and is not to blame for their answers. */
const uidsOf = (objects: readonly (Stored<KubeObject> | undefined)[]): Set<string> =>
  new Set(objects.flatMap((object) => (object && object.kind !== 'Node' ? object.metadata.uid : [])));

/** Whether it came in by the same rule of a route, or by the same port of a Service. */
function hasEntrance({ url, address, via, port, rule }: Entry, later: LaterRequest): boolean {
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
  return later.dialled === address && later.dialledPort === Number(url.port || 80);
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

function pastSummary(outcome: Outcome): string {
  const { entry, code, connections } = outcome;
  const app = reachedApp(outcome);
  const last = connections.at(-1)!;
  const nameOf = (pod: Stored<Pod>): string => named({ ...pod, kind: 'Pod' });
  if (app) return code === undefined ? `${nameOf(app)} did not respond.` : `${nameOf(app)} answered with HTTP ${code}.`;
  if (code !== undefined && last.outcome === 'connected')
    return `The ${entry.rule?.gateway ? 'Gateway' : 'Ingress'} controller answered with HTTP ${code}.`;
  return UNANSWERED[last.outcome](last.pod ? nameOf(last.pod) : `The address ${last.address}`, last.port);
}

// Whether what made a request fail is gone. The simulator says which connections would be accepted now.
import type { Sender } from '../../cluster/visitors.ts';
import type { Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { lastWriteOf } from '../objects/last-write.ts';
import { refOf } from '../objects/object-source.ts';
import { isReady } from '../objects/pods.ts';
import { tcpPorts } from '../objects/routes.ts';
import { nodeAddress } from '../request/hops.ts';
import { plainPath, type HttpRule, type WeightedBackend } from '../request/http-rules.ts';
import { INTERNET } from '../request/source.ts';
import { causeInLog } from '../why/causes/log-causes.ts';
import { outdatedBalancer } from '../why/causes/outdated-balancer.ts';
import { firstFinding, type Finding } from '../why/finding.ts';
import type { Investigation } from '../why/investigation.ts';
import { podWouldConnect } from '../why/lifetime/calls.ts';
import type { FailedAnswer, SeenFailure } from '../why/lifetime/seen-failure.ts';
import { selects } from '../why/recorded/history.ts';
import { destinationAt, runningWorkers, type Client, type Entry } from './entry.ts';
import { dialledService, type Outcome } from './outcome.ts';

type Test = SeenFailure['isCauseGone'];
type Destination = Omit<Entry, 'clients'>;

/** The app's Pod, if it accepted the connection. */
export const reachedApp = ({ pod, connections }: Outcome): Stored<Pod> | undefined =>
  connections.some((one) => one.pod === pod && one.outcome === 'connected') ? pod : undefined;

/** @param then the cluster when the request failed */
export function causeGoneTest(outcome: Outcome, answer: FailedAnswer | undefined, then: Investigation): Test {
  const app = reachedApp(outcome);
  const failedAt = then.now;
  const isLoggedCauseGone = answer && loggedCauseTest(answer, then);
  return (context) => {
    if (!isStillOnRoute(outcome, app, context)) return true;
    if (!app) return wouldReachApp(outcome, failedAt, context);
    return [answer?.isCauseGone, isLoggedCauseGone].some((test) => test?.(context)) || reachesBackend(outcome, context);
  };
}

const destinationNow = ({ url, address, service }: Entry, context: Investigation): Destination =>
  destinationAt(url, address, service && context.objects.get<Service>(refOf(service)), context);

/** False if the same request would now be the client's mistake, or could not get to this Pod. */
export function isStillOnRoute(outcome: Outcome, pod: Stored<Pod> | undefined, context: Investigation): boolean {
  const { entry } = outcome;
  const destination = destinationNow(entry, context);
  if (entry.rule ? !destination.rule : entry.service && !destination.port) return false;
  return !hasLostItsRule(outcome, destination) && (!pod || !entry.service || leadsTo(pod, destination, context));
}

/** A 4xx counts only for a rule's own path. Once no rule has that path, the request would be the client's mistake. */
function hasLostItsRule({ code = 0, entry }: Outcome, { rule }: Destination): boolean {
  return code > 400 && code < 500 && rule !== undefined && plainPath(rule) !== entry.url.pathname;
}

interface ContainerLines {
  readonly container: string;
  readonly lines: readonly string[];
}

/** What a Pod logged while it worked on a request. */
export function linesDuring({ pod, since, at }: FailedAnswer, then: Investigation): ContainerLines[] {
  const isDuring = (time = NaN): boolean => since <= time && time <= at;
  return (pod.spec?.containers ?? []).map(({ name: container }) => {
    const log = then.log({ pod: refOf(pod), container, previous: false });
    return { container, lines: log.filter((_, index) => isDuring(log.times?.[index])) };
  });
}

export const causeInLines = (
  pod: Stored<Pod>,
  logs: readonly ContainerLines[],
  context: Investigation,
): Finding | undefined =>
  firstFinding(pod.spec?.containers, (container) =>
    causeInLog(pod, container, logs.find((log) => log.container === container.name)?.lines ?? [], context),
  );

/** The lines are kept, because newer ones push them out of the log's end, and that repairs nothing. */
function loggedCauseTest(answer: FailedAnswer, then: Investigation): Test {
  const logs = linesDuring(answer, then);
  const hasCause: Test = (context) => causeInLines(answer.pod, logs, context) !== undefined;
  return hasCause(then) ? (context) => !hasCause(context) : () => false;
}

const backendsOf = ({ backends }: HttpRule): WeightedBackend[] => backends.filter(({ weight }) => weight > 0);

function leadsTo(pod: Stored<Pod>, { rule, service }: Destination, { objects }: Investigation): boolean {
  const services = rule ? backendsOf(rule).map((backend) => objects.get<Service>(backend.service)) : [service];
  const now = objects.get<Pod>(refOf({ ...pod, kind: 'Pod' })) ?? pod;
  // Without a selector, somebody else writes the endpoints.
  return services.some((one) => one && (!one.spec?.selector || selects(one, now)));
}

/** The app was still waiting for a Service when its client gave up, and could connect to it now. */
function reachesBackend({ pod, connections }: Outcome, context: Investigation): boolean {
  const last = connections.at(-1)!;
  const service = last.outcome === 'connected' ? undefined : dialledService(last, context);
  if (!pod || !service) return false;
  const ports = last.address === last.dialled ? [last.port] : tcpPorts(service).map(({ port }) => port);
  return ports.every((port) => podWouldConnect(pod, last.dialled, port, context));
}

export function wouldReachApp(outcome: Outcome, failedAt: number, context: Investigation): boolean {
  const { entry, client, connections, code } = outcome;
  const destination = destinationNow(entry, context);
  const { rule } = destination;
  if (!wouldEnter(client, destination, addressesOf(outcome, context), context)) return false;
  if (!rule) return true;
  // The controller itself turned the request down, for a reason that lies in the route.
  if (code !== undefined && code < 500) return lastWriteOf(rule.owner) > failedAt;
  const proxy = connections.find(({ pod }) => pod)?.pod;
  const backends = backendsOf(rule);
  return backends.length > 0 && backends.every((backend) => wouldServe(backend, proxy, context));
}

/** What the same request would dial now, whether it named its destination or gave its address. */
export function addressesOf({ entry, connections }: Outcome, context: Investigation): string[] {
  const named = !entry.address && entry.service && context.objects.get<Service>(refOf(entry.service));
  const clusterIP = named ? named.spec?.clusterIP : undefined;
  if (!named || clusterIP !== 'None') return [clusterIP ?? connections[0]!.dialled];
  return context
    .slices(named)
    .flatMap(({ endpoints }) => endpoints ?? [])
    .flatMap(({ addresses, conditions }) => (conditions?.ready === false ? [] : addresses));
}

function senderOf({ pod, node, isMachine }: Client): Sender {
  if (pod) return { podIp: pod.status?.podIP ?? '' };
  return node && !isMachine ? { visitorOn: node } : { machine: node ?? INTERNET };
}

function wouldEnter(
  client: Client,
  { url, via, service, port }: Destination,
  addresses: readonly string[],
  context: Investigation,
): boolean {
  const connects = (from: Sender, to: string | undefined, number: number | undefined): boolean =>
    Boolean(to && number && context.cluster.capability('visitors')?.wouldConnect(from, to, number));
  const accepts = (address: string): boolean => connects(senderOf(client), address, Number(url.port || 80));
  if (addresses.length === 0 || !addresses.every(accepts)) return false;
  if (via !== 'balancer' || !service) return true;
  // A load balancer accepts a connection also when it can hand it to nobody.
  if (outdatedBalancer(service, context)) return false;
  return runningWorkers(context).some((node) => connects({ machine: INTERNET }, nodeAddress(node), port?.nodePort));
}

function wouldServe(backend: WeightedBackend, proxy: Stored<Pod> | undefined, context: Investigation): boolean {
  const service = context.objects.get<Service>(backend.service);
  const port = service && tcpPorts(service).find(({ name, port }) => backend.port === port || backend.port === name);
  if (!service || !port) return false;
  const { clusterIP = 'None' } = service.spec ?? {};
  const sender = proxy && context.objects.get<Pod>(refOf({ ...proxy, kind: 'Pod' }));
  if (!sender || clusterIP === 'None') return context.podsBehind(service).some(isReady);
  return podWouldConnect(sender, clusterIP, port.port, context);
}

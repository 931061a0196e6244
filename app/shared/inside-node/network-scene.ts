// The part Network: one Service's endpoints beside this node's rule, and the latest request through rule and route.
import type { RuleView } from '../../contracts/inspection/index.ts';
import { ifReadable, isUnreadable } from '../../contracts/inspection/node-facts.ts';
import type { NodeFacts, NodeNetwork, NodeRequest, ServiceFacts } from '../../contracts/inspection/node-facts.ts';
import { isSystemNamespace } from '../namespaces.ts';
import { routeTo } from './routes.ts';
import { counted, differs, failed, good, lastPart, namespaceOf, plain, quiet, roughly, UNKNOWN } from './words.ts';
import type { Actor, NodeFocus, Words } from './words.ts';

/** One way out of the kernel. */
export interface Branch {
  readonly address: string;
  /** `50 %` of the new connections. */
  readonly share?: string | undefined;
  readonly route: string;
  readonly target: Words;
  /** Set if the latest request went this way. */
  readonly outcome?: Words | undefined;
}

/** What happens to the connections to one address. */
export interface Lane {
  /** Set if the latest request was one of them. */
  readonly client?: { readonly name: string; readonly isPod: boolean } | undefined;
  readonly dialled: string;
  readonly hasRule: boolean;
  readonly rule: Words;
  readonly branches: readonly Branch[];
  /** In place of branches, or after them. */
  readonly rest?: Words | undefined;
}

export interface NetworkScene {
  readonly part: 'network';
  readonly sentence: string;
  /** All that could be drawn, and the one that is. */
  readonly services: readonly string[];
  readonly service?: string | undefined;
  readonly title: string;
  readonly address: Words;
  readonly endpoints: readonly { readonly address: string; readonly state: Words }[];
  readonly moreEndpoints: number;
  readonly proxy: Actor;
  readonly written: Words;
  readonly lanes: readonly Lane[];
}

interface Pair {
  readonly name: string;
  readonly service: ServiceFacts | undefined;
  readonly rule: RuleView | undefined;
  /** Addresses that only the rule has, and those that it lacks. */
  readonly stale: readonly string[];
  readonly missing: readonly string[];
  /** A sentence. */
  readonly difference: string | undefined;
}

const MAX_ENDPOINTS = 3;
const OUTCOMES: Readonly<Record<string, Words>> = {
  connected: good('connected'),
  refused: failed('refused'),
  'no-endpoints': failed('refused'),
  'ingress-denied': failed('denied by a policy'),
  'egress-denied': failed('denied by a policy'),
};

const socket = ({ address, port }: NodeRequest['dialled']): string => (port ? `${address}:${port}` : address);
const addressOf = ({ service, rule }: Pair): string => socket((service ?? rule)!);
const outcomeOf = ({ outcome }: NodeRequest): Words => OUTCOMES[outcome] ?? failed('no answer');
const clientOf = ({ clientPod }: NodeRequest): Lane['client'] =>
  clientPod ? { name: lastPart(clientPod), isPod: true } : { name: 'request', isPod: false };

export function networkScene(facts: NodeFacts<'network'>, focus: NodeFocus): NetworkScene {
  const machine = ifReadable(facts.machine);
  const latest = ifReadable(machine?.latestRequest);
  const pairs = pairsOf(ifReadable(facts.api)?.services, ifReadable(machine?.rules));
  const requested = latest && pairs.find((one) => addressOf(one) === socket(latest.dialled));
  const pair =
    pairs.find(({ name }) => focus.details.some((one) => one === name || one === lastPart(name).split(':')[0])) ??
    requested ??
    pairs.find(({ difference }) => difference) ??
    pairs[0];
  const request = requested && pair === requested && isCurrent(latest, requested) ? latest : undefined;
  const direct = latest && !requested && !latest.metRule ? latest : undefined;

  const endpoints = pair ? endpointsOf(pair) : [];
  const lanes = [
    ...(pair ? [serviceLane(pair, machine, request, focus, MAX_ENDPOINTS - Number(direct !== undefined))] : []),
    ...(direct && machine ? [directLane(direct, machine, focus)] : []),
  ];
  const absence = isUnreadable(facts.api) ? failed('no answer') : differs(pair ? 'deleted' : '');
  return {
    part: 'network',
    sentence: sentenceOf(facts.machine, pair, request, direct),
    services: pairs.map(({ name }) => name),
    service: pair?.name,
    title: pair ? `Service ${lastPart(pair.name)}` : 'No Service',
    address: pair?.service ? plain(socket(pair.service)) : absence,
    endpoints: endpoints.slice(0, MAX_ENDPOINTS),
    moreEndpoints: Math.max(0, endpoints.length - MAX_ENDPOINTS),
    ...proxyOf(machine, facts.at),
    lanes,
  };
}

/** False if the rule or its endpoint has changed since, so that the request would now end otherwise. */
function isCurrent({ metRule, destination, outcome }: NodeRequest, { rule, stale }: Pair): boolean {
  if (!rule) return !metRule;
  if (rule.endpoints.length === 0) return outcome === 'no-endpoints';
  const address = socket(destination);
  return rule.endpoints.map(socket).includes(address) && !(outcome === 'connected' && stale.includes(address));
}

/** The learner's Services first. Either side is undefined if it cannot be read. */
function pairsOf(services: readonly ServiceFacts[] | undefined, allRules: readonly RuleView[] | undefined): Pair[] {
  const rules = allRules?.filter(({ address }) => address !== '') ?? [];
  const names = new Set([...(services ?? []), ...rules].map(({ service }) => service));
  const isBuiltIn = (name: string): boolean =>
    isSystemNamespace(namespaceOf(name)) || name.startsWith('default/kubernetes:');
  return [...names]
    .sort((a, b) => Number(isBuiltIn(a)) - Number(isBuiltIn(b)) || a.localeCompare(b))
    .map((name) => {
      const service = services?.find((one) => one.service === name);
      const rule = rules.find((one) => one.service === name && (!service || socket(one) === socket(service)));
      const pair = { name, service, rule, stale: [], missing: [], difference: undefined };
      return services && allRules ? compared(pair) : pair;
    });
}

function compared(pair: Pair): Pair {
  const { service, rule } = pair;
  const name = lastPart(pair.name);
  if (!service) return { ...pair, difference: `Service ${name} is gone, but this node still has its rule.` };
  if (!rule)
    return { ...pair, difference: `This node has no rule for ${name}, so its address leads nowhere from here.` };
  const ready = service.endpoints.filter(({ isReady }) => isReady).map(socket);
  const usable = new Set([...ready, ...fallbacksOf(service)]);
  const targets = new Set(rule.endpoints.map(socket));
  const stale = [...targets].filter((address) => !usable.has(address));
  const missing = service.prefersNearEndpoints ? [] : ready.filter((address) => !targets.has(address));
  const share = stale.length === targets.size ? 'all' : `${stale.length} in ${targets.size}`;
  const [difference] = [
    stale.length > 0 && `it sends ${share} new connections to what is no longer a ready endpoint`,
    missing.length > 0 && `it lacks ${counted(missing.length, 'ready endpoint')}`,
    service.hasAffinity !== Boolean(rule.sessionAffinitySeconds) && 'it has the old session affinity',
  ].filter((text) => text !== false);
  return { ...pair, stale, missing, difference: difference && `The rule is out of date: ${difference}.` };
}

/** Without a ready endpoint, kube-proxy may use those that are shutting down. */
function fallbacksOf({ endpoints }: ServiceFacts): string[] {
  return endpoints.some(({ isReady }) => isReady) ? [] : endpoints.map(socket);
}

/** Those that differ first. */
function endpointsOf({ service, missing }: Pair): NetworkScene['endpoints'] {
  const all = (service?.endpoints ?? []).map((endpoint) => {
    const address = socket(endpoint);
    if (missing.includes(address)) return { address, state: differs('not in the rule') };
    return { address, state: endpoint.isReady ? quiet('ready') : differs('not ready') };
  });
  return all.sort((a, b) => a.state.tone.localeCompare(b.state.tone) || a.address.localeCompare(b.address));
}

function serviceLane(
  pair: Pair,
  machine: NodeNetwork | undefined,
  request: NodeRequest | undefined,
  { names }: NodeFocus,
  most: number,
): Lane {
  const { rule, service, stale } = pair;
  const lane = { client: request && clientOf(request), dialled: addressOf(pair), hasRule: !!rule, branches: [] };
  if (!machine || isUnreadable(machine.rules)) return { ...lane, rule: UNKNOWN };
  if (!rule) return { ...lane, rule: differs('no rule'), rest: failed('reaches no Pod') };
  if (rule.endpoints.length === 0)
    return { ...lane, rule: plain('rule'), rest: failed(`no endpoints: ${rule.drop ? 'dropped' : 'refused'}`) };

  const all = rule.endpoints.map((endpoint): Branch => {
    const address = socket(endpoint);
    const listed = service?.endpoints.find((one) => socket(one) === address);
    const pod = listed?.pod ?? names[endpoint.address];
    // A Pod that still exists may well answer, although the Service no longer wants it to.
    const asStale = pod ? differs : failed;
    return {
      address,
      share: rule.endpoints.length > 1 ? `${Math.round(100 / rule.endpoints.length)} %` : undefined,
      route: routeTo(endpoint.address, machine.routes, names),
      target: stale.includes(address) ? asStale(listed ? 'not ready' : 'no longer listed') : plain(pod ?? 'endpoint'),
      outcome: request && socket(request.destination) === address ? outcomeOf(request) : undefined,
    };
  });
  const worthOf = ({ outcome, address }: Branch): number => 2 * Number(!!outcome) + Number(stale.includes(address));
  const kept = all.toSorted((a, b) => worthOf(b) - worthOf(a)).slice(0, most);
  return {
    ...lane,
    rule: plain(rule.sessionAffinitySeconds ? 'sticky rule' : 'rule'),
    branches: kept.sort((a, b) => a.address.localeCompare(b.address)),
    rest: all.length > most ? quiet(`and ${all.length - most} more`) : undefined,
  };
}

function directLane(request: NodeRequest, { routes }: NodeNetwork, { names }: NodeFocus): Lane {
  const { destination } = request;
  const branch = {
    address: socket(destination),
    route: routeTo(destination.address, routes, names),
    target: plain(names[destination.address] ?? destination.address),
    outcome: outcomeOf(request),
  };
  const dialled = socket(request.dialled);
  return { client: clientOf(request), dialled, hasRule: false, rule: quiet('not rewritten'), branches: [branch] };
}

function proxyOf(machine: NodeNetwork | undefined, now: number): Pick<NetworkScene, 'proxy' | 'written'> {
  const written = quiet('writes the rules');
  if (!machine) return { proxy: { isRunning: undefined, state: quiet('not known') }, written };
  if (machine.isProxyRunning) return { proxy: { isRunning: true, state: quiet('running') }, written };
  const last =
    machine.writtenAt === undefined ? 'writes nothing' : `last wrote ${roughly(now - machine.writtenAt)} ago`;
  return { proxy: { isRunning: false, state: failed('stopped') }, written: differs(last) };
}

function sentenceOf(
  machine: NodeFacts<'network'>['machine'],
  pair: Pair | undefined,
  request: NodeRequest | undefined,
  direct: NodeRequest | undefined,
): string {
  if (isUnreadable(machine)) return machine.unreadable;
  if (isUnreadable(machine.rules)) return machine.rules.unreadable;
  if (pair?.difference && direct?.outcome === 'connected')
    return `The rule for ${lastPart(pair.name)} is ${pair.rule ? 'out of date' : 'missing'}, but ${direct.dialled.address} needed only a route.`;
  if (pair?.difference) return pair.difference;
  if (!pair?.rule) return 'This node has no rules for Services.';
  if (!machine.isProxyRunning) return 'kube-proxy is stopped, but the kernel goes on applying the rule that it wrote.';
  if (pair.rule.endpoints.length === 0) return 'The rule has no ready endpoint to send a connection to.';
  if (pair.rule.sessionAffinitySeconds) return "The rule remembers each client's Pod, and sends it there again.";
  if (request)
    return `The kernel rewrote ${socket(request.dialled)} to ${socket(request.destination)} in the latest request.`;
  const limit = isUnreadable(machine.latestRequest) ? ` ${machine.latestRequest.unreadable}` : '';
  return `The kernel rewrites each new connection's address to that of a ready endpoint.${limit}`;
}

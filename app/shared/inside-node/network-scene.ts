// The part Network: one Service's endpoints beside this node's rule, and the latest request through rule and route.
import { ifReadable, isUnreadable } from '../../contracts/inspection/node-facts.ts';
import type { NodeFacts, NodeNetwork, NodeRequest, ServiceFacts } from '../../contracts/inspection/node-facts.ts';
import { isSystemNamespace } from '../namespaces.ts';
import { canUpdateRules, compareLeftover, compareRule, isRuleOf, type RuleComparison } from './compare/rule.ts';
import { judgementOf, type Judgement } from './compare/verdict.ts';
import { routeTo } from './routes.ts';
import { counted, differs, failed, good, lastPart, namespaceOf, plain, quiet, roughly, UNKNOWN } from './words.ts';
import { socket, type Actor, type NodeFocus, type Words } from './words.ts';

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

export interface NetworkScene extends Judgement {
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
  /** Absent: kube-proxy. */
  readonly proxyName?: string;
  /** On the arrows from the API server, and to the kernel. */
  readonly watch: Words;
  readonly written: Words;
  readonly lanes: readonly Lane[];
}

interface Pair extends RuleComparison {
  readonly name: string;
  readonly service?: ServiceFacts;
}

const MAX_ENDPOINTS = 3;
const OUTCOMES: Readonly<Record<string, Words>> = {
  connected: good('connected'),
  refused: failed('refused'),
  'no-endpoints': failed('refused'),
  'ingress-denied': failed('denied by a policy'),
  'egress-denied': failed('denied by a policy'),
};

const addressOf = ({ service, rule }: Pair): string => socket((service ?? rule)!);
const outcomeOf = ({ outcome }: NodeRequest): Words => OUTCOMES[outcome] ?? failed('no answer');
const clientOf = ({ clientPod }: NodeRequest): Lane['client'] =>
  clientPod ? { name: lastPart(clientPod), isPod: true } : { name: 'request', isPod: false };

/** @param openedAt when the reader first looked */
export function networkScene(facts: NodeFacts<'network'>, focus: NodeFocus, openedAt = 0): NetworkScene {
  const machine = ifReadable(facts.machine);
  const latest = ifReadable(machine?.latestRequest);
  const pairs = pairsOf(facts);
  const requested = latest && pairs.find((one) => addressOf(one) === socket(latest.dialled));
  const pair =
    pairs.find(({ name }) => focus.details.some((one) => one === name || one === lastPart(name).split(':')[0])) ??
    requested ??
    pairs.find(({ verdict }) => verdict === 'differs') ??
    pairs[0];
  const request = requested && pair === requested && isCurrent(latest, requested) ? latest : undefined;
  // A step that points at a working Service is not about an earlier request to something else.
  const isBeside = latest && latest.at < openedAt && focus.details.length > 0 && !pair?.difference;
  const direct = latest && !requested && !latest.metRule && !isBeside ? latest : undefined;

  const endpoints = pair ? endpointsOf(pair) : [];
  const lanes = [
    ...(pair ? [serviceLane(pair, machine, request, focus, MAX_ENDPOINTS - Number(direct !== undefined))] : []),
    ...(direct && machine ? [directLane(direct, machine, focus)] : []),
  ];
  const absence = isUnreadable(facts.api) ? failed('no answer') : differs(pair ? 'deleted' : '');
  return {
    part: 'network',
    ...judgementOf(
      [
        ...pairs.map(({ name, verdict }) => ({ subject: name, verdict })),
        ...(machine && !canUpdateRules(machine) ? [{ subject: 'kube-proxy', verdict: 'differs' } as const] : []),
      ],
      machine !== undefined && !isUnreadable(facts.api),
    ),
    sentence: sentenceOf(facts.machine, pair, request, direct),
    services: pairs.map(({ name }) => name),
    service: pair?.name,
    title: pair ? `Service ${lastPart(pair.name)}` : isUnreadable(facts.api) ? 'Services' : 'No Service',
    address: pair?.service ? plain(socket(pair.service)) : absence,
    endpoints: endpoints.slice(0, MAX_ENDPOINTS),
    moreEndpoints: Math.max(0, endpoints.length - MAX_ENDPOINTS),
    ...proxyOf(facts),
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

/** The learner's Services first. */
function pairsOf({ api, machine, at }: NodeFacts<'network'>): Pair[] {
  const node = ifReadable(machine);
  const { services, proxyReadyAt } = ifReadable(api) ?? {};
  const pairs = new Map<string, Pair>();
  for (const service of services ?? [])
    pairs.set(service.service, { name: service.service, service, ...compareRule(service, node, at, proxyReadyAt) });
  for (const rule of ifReadable(node?.rules) ?? []) {
    if (rule.address === '' || pairs.has(rule.service) || services?.some((one) => isRuleOf(one, rule))) continue;
    const alone = { rule, verdict: 'not-known', stale: [], missing: [] } as const;
    pairs.set(rule.service, { name: rule.service, ...(services ? compareLeftover(rule, node!) : alone) });
  }
  const isBuiltIn = ({ name }: Pair): number =>
    Number(isSystemNamespace(namespaceOf(name)) || name.startsWith('default/kubernetes:'));
  return [...pairs.values()].sort((a, b) => isBuiltIn(a) - isBuiltIn(b) || a.name.localeCompare(b.name, 'en'));
}

function differenceOf({ name, verdict, difference, rule, stale, missing }: Pair): string {
  if (verdict === 'on-its-way') return `${lastPart(name)} has changed, and kube-proxy is about to update the rules.`;
  if (difference === 'no-service') return `Service ${lastPart(name)} is gone, but this node still has its rule.`;
  if (!rule) return `This node has no rule for ${lastPart(name)}, so its address leads nowhere from here.`;
  const share = stale.length === rule.endpoints.length ? 'all' : `${stale.length} in ${rule.endpoints.length}`;
  const how = {
    stale: `it sends ${share} new connections to what is no longer a ready endpoint`,
    missing: `it lacks ${counted(missing.length, 'ready endpoint')}`,
    'no-node-port': 'it lacks the node port',
    affinity: 'it has the old session affinity',
  };
  return `The rule is out of date: ${how[difference as keyof typeof how]}.`;
}

/** Those that differ first. */
function endpointsOf({ service, missing }: Pair): NetworkScene['endpoints'] {
  const all = (service?.endpoints ?? []).map((endpoint) => {
    const address = socket(endpoint);
    if (missing.includes(address)) return { address, state: differs('not in the rule') };
    return { address, state: endpoint.isReady ? quiet('ready') : differs('not ready') };
  });
  return all.sort((a, b) => a.state.tone.localeCompare(b.state.tone, 'en') || a.address.localeCompare(b.address, 'en'));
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
    branches: kept.sort((a, b) => a.address.localeCompare(b.address, 'en')),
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

function proxyOf(facts: NodeFacts<'network'>): Pick<NetworkScene, 'proxy' | 'watch' | 'written'> {
  const machine = ifReadable(facts.machine);
  if (!machine)
    return { proxy: { isRunning: undefined, state: quiet('not known') }, watch: quiet(''), written: quiet('') };
  const isUnsure = machine.reachesApiServer === undefined && isUnreadable(facts.api);
  const working = { watch: quiet(isUnsure ? 'not known' : 'watches'), written: quiet('writes the rules') };
  const { isProxyRunning: isRunning, writtenAt } = machine;
  const proxy = { isRunning, state: isRunning ? quiet('running') : failed('stopped') };
  if (canUpdateRules(machine)) return { ...working, proxy };
  const last = writtenAt === undefined ? 'writes nothing' : `last wrote ${roughly(facts.at - writtenAt)} ago`;
  return { proxy, watch: isRunning ? failed('no answer') : differs('no watch'), written: differs(last) };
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
  if (pair?.difference) return differenceOf(pair);
  if (!pair?.rule) return 'This node has no rules for Services.';
  if (!machine.isProxyRunning) return 'kube-proxy is stopped, but the kernel goes on applying the rule that it wrote.';
  if (!canUpdateRules(machine)) return 'kube-proxy cannot reach the API server, so the kernel keeps the last rule.';
  if (pair.rule.endpoints.length === 0) return 'The rule has no ready endpoint to send a connection to.';
  if (pair.rule.sessionAffinitySeconds) return "The rule remembers each client's Pod, and sends it there again.";
  if (request)
    return `The kernel rewrote ${socket(request.dialled)} to ${socket(request.destination)} in the latest request.`;
  const limit = isUnreadable(machine.latestRequest) ? ` ${machine.latestRequest.unreadable}` : '';
  const target = pair.service?.endpoints.some(({ isReady }) => isReady) ? 'a ready endpoint' : 'an endpoint';
  return `The kernel rewrites each new connection's address to that of ${target}.${limit}`;
}

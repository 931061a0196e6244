import { BlockList, isIPv4 } from 'node:net';
import { openingsOf } from '../../../cluster/descriptions/network.ts';
import type {
  KubeObject,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  Pod,
  Service,
  Stored,
} from '../../../contracts/k8s/index.ts';
import type { ObjectIndex } from '../../objects/object-index.ts';
import { isReady, portNumber } from '../../objects/pods.ts';
import { matchesSelector } from '../../objects/selectors.ts';
import { ALL_NAMESPACES } from '../../objects/object-source.ts';
import { about, firstFinding, type Finding } from '../finding.ts';
import { listed, named } from '../words.ts';

export type Direction = 'ingress' | 'egress';

/** One connection. An end that is not a Pod has only an address. */
export interface Flow {
  readonly from: Stored<Pod> | string;
  readonly to: Stored<Pod> | string;
  readonly port: number;
  readonly protocol: string;
}

interface Rule {
  readonly peers: readonly NetworkPolicyPeer[];
  readonly ports: readonly NetworkPolicyPort[];
}

/** The policies that isolate a Pod in one direction. */
export function policiesFor(
  pod: Stored<Pod> | string,
  direction: Direction,
  { objects }: Pick<ObjectIndex, 'objects'>,
): Stored<NetworkPolicy>[] {
  if (typeof pod === 'string') return [];
  const policies = objects.list<NetworkPolicy>('NetworkPolicy', pod.metadata.namespace);
  return policies.filter((policy) => isolates(policy, pod, direction));
}

export function isolates({ metadata, spec }: Stored<NetworkPolicy>, pod: Stored<Pod>, direction: Direction): boolean {
  if (pod.spec?.hostNetwork || metadata.namespace !== pod.metadata.namespace) return false;
  const hasDirection = spec?.policyTypes?.some((type) => type.toLowerCase() === direction) ?? false;
  return hasDirection && matchesSelector(pod.metadata.labels, spec?.podSelector ?? {});
}

function rulesOf({ spec }: Stored<NetworkPolicy>, direction: Direction): Rule[] {
  if (direction === 'ingress')
    return (spec?.ingress ?? []).map(({ from = [], ports = [] }) => ({ peers: from, ports }));
  return (spec?.egress ?? []).map(({ to = [], ports = [] }) => ({ peers: to, ports }));
}

function inRange(address: string, cidr: string): boolean {
  const [network = '', prefix] = cidr.split('/');
  if (!isIPv4(network) || !isIPv4(address)) return false;
  const range = new BlockList();
  range.addSubnet(network, Number(prefix));
  return range.check(address);
}

function matchesPeer(
  peer: NetworkPolicyPeer,
  end: Flow['from'],
  policy: KubeObject,
  { objects }: ObjectIndex,
): boolean {
  const { ipBlock, namespaceSelector, podSelector = {} } = peer;
  const address = typeof end === 'string' ? end : (end.status?.podIP ?? '');
  if (ipBlock) return inRange(address, ipBlock.cidr) && !ipBlock.except?.some((cidr) => inRange(address, cidr));
  if (typeof end === 'string' || !matchesSelector(end.metadata.labels, podSelector)) return false;
  const { namespace = '' } = end.metadata;
  if (!namespaceSelector) return namespace === policy.metadata.namespace;
  // Labels that may not be read prove no denial.
  if (!objects.knows('Namespace')) return true;
  return matchesSelector(objects.get({ kind: 'Namespace', name: namespace })?.metadata.labels, namespaceSelector);
}

function coversPort({ ports }: Rule, flow: Flow): boolean {
  if (ports.length === 0) return true;
  return ports.some(({ port = flow.port, endPort, protocol = 'TCP' }) => {
    const first = typeof flow.to === 'string' ? Number(port) : portNumber(flow.to, port);
    return protocol === flow.protocol && first !== undefined && flow.port >= first && flow.port <= (endPort ?? first);
  });
}

export function policyAllows(
  policy: Stored<NetworkPolicy>,
  direction: Direction,
  flow: Flow,
  context: ObjectIndex,
): boolean {
  const other = direction === 'ingress' ? flow.from : flow.to;
  return rulesOf(policy, direction).some(
    (rule) =>
      coversPort(rule, flow) &&
      (rule.peers.length === 0 || rule.peers.some((peer) => matchesPeer(peer, other, policy, context))),
  );
}

const nameOfEnd = (end: Flow['from']): string => (typeof end === 'string' ? end : named(end));

/** A finding if policies isolate one end of the flow and none of them allows it. */
export function policyDenial(
  direction: Direction,
  flow: Flow,
  context: ObjectIndex,
  otherEnd?: string,
): Finding | undefined {
  const [own, other] = direction === 'ingress' ? [flow.to, flow.from] : [flow.from, flow.to];
  const policies = policiesFor(own, direction, context);
  const blamed = policies.find((policy) => rulesOf(policy, direction).length > 0) ?? policies[0];
  if (!blamed || policies.some((policy) => policyAllows(policy, direction, flow, context))) return undefined;
  const names = listed(policies.map(({ metadata }) => metadata.name));
  const subject = policies.length > 1 ? `NetworkPolicies ${names} select` : `NetworkPolicy ${names} selects`;
  const traffic = `${direction === 'ingress' ? 'ingress from' : 'egress to'} ${otherEnd ?? nameOfEnd(other)}`;
  // A ping has no port.
  const port = flow.port === 0 ? 'for every protocol' : `on ${flow.protocol} port ${flow.port}`;
  const [hint] = policies.flatMap((policy) =>
    rulesOf(policy, direction).flatMap((rule) => nearMiss(rule, policy, other, flow, context) ?? []),
  );
  return about(
    blamed,
    `${subject} ${nameOfEnd(own)}, and no rule allows ${traffic} ${port}.${hint ? ` ${hint}` : ''}`,
    {
      evidence: policies.flatMap((policy) =>
        openingsOf(policy, direction).map((rule) => `${policy.metadata.name} allows ${rule}`),
      ),
    },
  );
}

/** The field that keeps a rule from allowing a flow that its author probably meant. `other` is empty for any client. */
function nearMiss(
  rule: Rule,
  policy: KubeObject,
  other: Flow['from'],
  flow: Flow,
  context: ObjectIndex,
): string | undefined {
  const { peers, ports } = rule;
  const ends = other === '' ? context.objects.list<Pod>('Pod') : [other];
  const admitted = (some: Rule['peers']): Flow['from'] | undefined =>
    ends.find((end) => some.length === 0 || some.some((peer) => matchesPeer(peer, end, policy, context)));
  if (!admitted(peers)) {
    const stranger = admitted(peers.map((peer) => ({ namespaceSelector: {}, ...peer })));
    if (!stranger || !coversPort(rule, flow)) return namespaceByName(peers, context);
    return `A podSelector without a namespaceSelector matches only in the policy's namespace, and ${nameOfEnd(stranger)} is in another.`;
  }
  if (coversPort({ peers, ports: ports.map((one) => ({ ...one, protocol: flow.protocol })) }, flow))
    return `The rule for that port does not list protocol ${flow.protocol}.`;
  const { to } = flow;
  if (typeof to === 'string') return undefined;
  const mapped = context.objects
    .list<Service>('Service', to.metadata.namespace)
    .flatMap((service) => (context.podsBehind(service).includes(to) ? (service.spec?.ports ?? []) : []))
    .find(
      ({ port, targetPort = port }) => portNumber(to, targetPort) === flow.port && coversPort(rule, { ...flow, port }),
    );
  return mapped && `A rule allows the Service's port ${mapped.port}, but a policy sees only the targetPort.`;
}

/** A namespaceSelector that takes a namespace's name for one of its labels. */
function namespaceByName(peers: Rule['peers'], { objects }: ObjectIndex): string | undefined {
  const labels = peers.flatMap(({ namespaceSelector: { matchLabels = {}, matchExpressions = [] } = {} }) => [
    ...Object.entries(matchLabels),
    ...matchExpressions.flatMap(({ key, operator, values = [] }) =>
      operator === 'In' ? values.map((name) => [key, name] as const) : [],
    ),
  ]);
  const mistaken = labels.find(([key, name]) => {
    const namespace = objects.get({ kind: 'Namespace', name });
    return namespace && namespace.metadata.labels?.[key] === undefined;
  });
  return (
    mistaken &&
    `Namespace ${mistaken[1]} has no label ${mistaken[0]}: its name is in the label kubernetes.io/metadata.name.`
  );
}

/** A finding if `deny` has one for every port of the Service. */
function deniedOnAllPorts(
  service: Stored<Service>,
  context: ObjectIndex,
  deny: (flow: Omit<Flow, 'from'>) => Finding | undefined,
): Finding | undefined {
  const to = context.podsBehind(service).find(isReady);
  if (!to) return undefined;
  const denials = (service.spec?.ports ?? []).map(({ port, targetPort = port, protocol = 'TCP' }) =>
    deny({ to, protocol, port: portNumber(to, targetPort) ?? port }),
  );
  return denials.every(Boolean) ? denials[0] : undefined;
}

export function policyBlocksService(
  from: Stored<Pod>,
  service: Stored<Service>,
  context: ObjectIndex,
): Finding | undefined {
  return deniedOnAllPorts(service, context, (target) =>
    firstFinding(['egress', 'ingress'] as const, (direction) => policyDenial(direction, { ...target, from }, context)),
  );
}

/** A policy that keeps some clients out is doing its job. One that lets nobody in makes the Service useless. */
export function policyBlocksEveryone(service: Stored<Service>, context: ObjectIndex): Finding | undefined {
  const seesAllPods = context.objects.knows('Pod', ALL_NAMESPACES) && context.objects.knows('Namespace');
  const admitsUnseen = ({ peers }: Rule): boolean =>
    peers.some(({ ipBlock, namespaceSelector }) => ipBlock ?? (namespaceSelector && !seesAllPods));
  return deniedOnAllPorts(service, context, (target) => {
    const flow = { ...target, from: '' };
    const admitsSomeone = (policy: Stored<NetworkPolicy>): boolean =>
      rulesOf(policy, 'ingress').some((rule) => coversPort(rule, flow) && admitsUnseen(rule)) ||
      context.objects.list<Pod>('Pod').some((from) => policyAllows(policy, 'ingress', { ...target, from }, context));
    return policiesFor(target.to, 'ingress', context).some(admitsSomeone)
      ? undefined
      : policyDenial('ingress', flow, context, 'any existing Pod');
  });
}

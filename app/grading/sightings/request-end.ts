// Where a check's request ended, from the record of its own packets. Only the simulator keeps one.
import { openingsOf } from '../../cluster/descriptions/network.ts';
import type { ConnectionAttempt, RequestRecord } from '../../cluster/visitors.ts';
import type { NetworkPolicy, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { isFinished } from '../../explain/objects/pods.ts';
import { isolates, type Direction } from '../../explain/why/causes/network-policies.ts';
import type { CheckContext } from '../checks/check.ts';
import { listObjects } from '../checks/objects.ts';
import { code, listed } from './sighting.ts';
import { isListening, startingPods } from './starting-pods.ts';

/** Where the simulator runs the proxy of every Ingress and Gateway. */
const PROXY_NAMESPACE = 'orrery-gateway';

/** More would bury the hop. */
const MOST_OPENINGS = 4;

export interface RequestEnd {
  readonly sentence: string;
  /** What the Service that the request was sent to says about it: the same in more detail, more, or nothing. */
  readonly serviceSays: 'same' | 'more' | 'nothing';
  /** The Pod that refused the connection has only just started. */
  readonly starting?: string;
}

const SERVICE_SAYS: Readonly<Record<ConnectionAttempt['outcome'], RequestEnd['serviceSays']>> = {
  'no-endpoints': 'same',
  'no-host': 'same',
  refused: 'more',
  connected: 'more',
  'egress-denied': 'nothing',
  'ingress-denied': 'nothing',
  lost: 'nothing',
};

/** One connection, and the Pods at its ends. */
interface Hop extends ConnectionAttempt {
  readonly from: Stored<Pod> | undefined;
  readonly to: Stored<Pod> | undefined;
  readonly protocol: 'TCP' | 'UDP';
}

/** A Service picks another Pod in each round, so a generated name would make the finding flicker. */
function nameOf({ metadata: { name, labels, ownerReferences } }: Stored<Pod>): string {
  const owner = ownerReferences?.find(({ controller, kind }) => controller && kind !== 'Node');
  if (!owner) return `Pod ${code(name)}`;
  return `a Pod of ${code(owner.name.replace(`-${labels?.['pod-template-hash']}`, ''))}`;
}

const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const destinationOf = ({ to, address, protocol, port }: Hop): string =>
  `${protocol} port ${port} of ${to ? nameOf(to) : code(address)}`;

/** What the policies that isolate the Pod allow instead. */
async function policiesOf(pod: Stored<Pod>, direction: Direction, context: CheckContext): Promise<string> {
  const all = (await listObjects({ kind: 'NetworkPolicy' }, context)) as readonly Stored<NetworkPolicy>[];
  const policies = all.filter((policy) => isolates(policy, pod, direction));
  if (policies.length === 0) return '';
  const openings = policies.flatMap((policy) =>
    openingsOf(policy, direction).map((opening) => `${code(opening)} (${code(policy.metadata.name)})`),
  );
  const way = direction === 'egress' ? 'egress only to' : 'ingress only from';
  if (openings.length > 0 && openings.length <= MOST_OPENINGS) return `Its policies allow ${way} ${listed(openings)}.`;
  const names = listed(policies.map(({ metadata }) => code(metadata.name)));
  return `It is selected by ${names}${openings.length === 0 ? `, with no ${direction} rule` : ''}.`;
}

async function denial(hop: Hop, direction: Direction, subject: string, context: CheckContext): Promise<string> {
  const isolated = direction === 'egress' ? hop.from : hop.to;
  const sender = hop.from ? nameOf(hop.from) : 'the client';
  const place =
    direction === 'egress'
      ? `to ${destinationOf(hop)} as it left ${sender} (egress)`
      : `from ${sender} as it arrived at ${destinationOf(hop)} (ingress)`;
  const policies = isolated ? await policiesOf(isolated, direction, context) : '';
  return `A NetworkPolicy dropped ${subject} ${place}. ${policies}`.trim();
}

/** Behind an app, the Service is not the one in the request's URL, and its address would tell the learner nothing. */
async function dialledBy({ dialled, port }: Hop, context: CheckContext): Promise<string> {
  const services = (await listObjects({ kind: 'Service' }, context).catch(() => [])) as readonly Stored<Service>[];
  const service = services.find(({ spec }) => spec?.clusterIP === dialled);
  return service ? `port ${port} of Service ${code(service.metadata.name)}` : code(`${dialled}:${port}`);
}

/** Undefined if it arrived. @param subject what was sent */
async function lossOf(hop: Hop, subject: string, context: CheckContext): Promise<string | undefined> {
  const { ruleNode } = hop;
  switch (hop.outcome) {
    case 'egress-denied':
      return denial(hop, 'egress', subject, context);
    case 'ingress-denied':
      return denial(hop, 'ingress', subject, context);
    case 'no-endpoints':
      return `The rule for ${await dialledBy(hop, context)} on ${code(ruleNode ?? '')} has no endpoint for ${subject}.`;
    case 'no-host':
      return ruleNode
        ? `A Service rule on ${code(ruleNode)} sent ${subject} to an address that no running Pod has.`
        : `No Service rule or Pod took ${subject} to ${await dialledBy(hop, context)}.`;
    case 'refused':
      return hop.to && isListening(hop.to, context) === false
        ? `${capitalized(nameOf(hop.to))} listens on no port, so it refused ${subject}.`
        : `Nothing accepted ${subject} at ${destinationOf(hop)}.`;
    case 'lost':
      return `The network lost ${subject} on its way to ${destinationOf(hop)}.`;
    case 'connected':
      return undefined;
  }
}

/** A proxy gives these by itself when the Pod that it has reached hangs up or keeps silent. */
const GATEWAY_ERRORS = [502, 504];

const isProxy = (pod: Stored<Pod> | undefined): boolean => pod?.metadata.namespace === PROXY_NAMESPACE;

/** Who gave an error response. @param reached the Pod at the end of each connection that was made */
function whoAnswered(reached: readonly (Stored<Pod> | undefined)[], status: number): string | undefined {
  // A load balancer in front of the cluster only hands the connection on.
  const [first, ...onward] = reached.slice(reached.findIndex(Boolean));
  if (!first || !isProxy(first)) return first && `That response came from the app, ${nameOf(first)}.`;
  if (onward.length === 0) return 'That response came from the proxy, and the request reached no app.';
  const [app] = onward;
  if (!app) return undefined;
  if (GATEWAY_ERRORS.includes(status)) return `The proxy passed the request on to ${nameOf(app)}.`;
  return `That response came from the app, ${nameOf(app)}, and not from the proxy.`;
}

/**
 * Undefined if the response or the error says all that is known.
 * @param client `NAMESPACE/NAME`, if a Pod sent the request
 * @param errorStatus of a response that the check did not want
 */
export async function requestEnd(
  { lookup, connections }: RequestRecord,
  client: string | undefined,
  errorStatus: number | undefined,
  context: CheckContext,
): Promise<RequestEnd | undefined> {
  const last = connections.at(-1) ?? lookup;
  if (!last) return undefined;
  // A request can fail while the API server is down, and its record still stands.
  const pods = (await listObjects({ kind: 'Pod' }, context).catch(() => [])) as readonly Stored<Pod>[];
  const podAt = (address: string): Stored<Pod> | undefined =>
    pods.find((pod) => pod.status?.podIP === address && !pod.spec?.hostNetwork && !isFinished(pod));
  const before = connections.at(-2);
  const from = before
    ? podAt(before.address)
    : pods.find(({ metadata }) => `${metadata.namespace}/${metadata.name}` === client);
  const ends = { ...last, from, to: podAt(last.address) };
  if (connections.length === 0) {
    const loss = await lossOf({ ...ends, protocol: 'UDP' }, 'the DNS lookup', context);
    if (loss) return { sentence: loss, serviceSays: 'nothing' };
    return { sentence: 'The lookup reached the DNS server, and got no address for that name.', serviceSays: 'same' };
  }
  const isPassedOn = from && before;
  const sentence = await lossOf({ ...ends, protocol: 'TCP' }, 'the connection', context);
  const connected = connections.filter(({ outcome }) => outcome === 'connected').map(({ address }) => podAt(address));
  const answerer = errorStatus === undefined ? undefined : whoAnswered(connected, errorStatus);
  if (!sentence) return answerer ? { sentence: answerer, serviceSays: 'more' } : undefined;
  const { to } = ends;
  const isSilent = last.outcome === 'refused' && to && isListening(to, context) === false;
  const starting = isSilent && startingPods(capitalized(nameOf(to)), [to], context);
  if (starting) return { sentence: answerer ?? '', starting, serviceSays: 'nothing' };
  // A denial names the sender itself.
  const reached =
    isPassedOn && !last.outcome.endsWith('-denied')
      ? `It reached ${nameOf(from)}, which tried to connect onward.`
      : undefined;
  return {
    sentence: [answerer ?? reached, sentence].filter(Boolean).join(' '),
    serviceSays: isSilent ? 'nothing' : SERVICE_SAYS[last.outcome],
  };
}

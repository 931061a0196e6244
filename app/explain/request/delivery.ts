import type { PacketStep } from '../../contracts/inspection/packet-step.ts';
import type { Node, Pod, Stored } from '../../contracts/k8s/index.ts';
import { refOf } from '../objects/object-source.ts';
import { cutBetween } from '../why/causes/machines.ts';
import { policiesFor, policyAllows, policyDenial, type Direction, type Flow } from '../why/causes/network-policies.ts';
import { nodeDown } from '../why/causes/node-down.ts';
import { listeningOn, loopbackOnNode } from '../why/causes/ports.ts';
import { about, type Finding } from '../why/finding.ts';
import type { Investigation } from '../why/investigation.ts';
import { named } from '../why/words.ts';
import { nodeAddress, nodeAt, placeOfPod, podAt, type Destination, type Hop } from './hops.ts';
import type { RequestSource } from './source.ts';

/** The hops from a client to one address, after any Service address has been translated. */
export function deliveryHops(source: RequestSource, to: Destination, context: Investigation): Hop[] {
  const pod = podAt(to.address, context);
  const node = pod?.spec?.nodeName ?? nodeAt(to.address, context);
  if (!node) return [{ stage: 'Network', summary: `No Pod or node has the address ${to.address}.`, isDropped: true }];
  const steps = context.cluster.capability('network')?.explain(source.name, to);
  const sourceNode = context.objects.get<Node>({ kind: 'Node', name: source.node ?? '' });
  const sent = steps?.find((step) => step.kind === 'sent');
  const from = source.pod ?? (sourceNode && nodeAddress(sourceNode)) ?? sent?.source ?? source.name;
  const flow = { from, to: pod ?? to.address, port: to.port, protocol: 'TCP' };
  const isFromOwnNode = source.node === node && (!source.pod || source.pod.spec?.hostNetwork);
  const hops = [
    source.pod && source.pod !== pod && policiesFor(source.pod, 'egress', context).length > 0
      ? policyHop('egress', source.pod, flow, steps, context)
      : undefined,
    linkHop(steps),
    pod && source.pod !== pod ? policyHop('ingress', pod, flow, steps, context, isFromOwnNode) : undefined,
    arrivalHop(pod, node, to, steps?.at(-1)),
  ].filter((hop) => hop !== undefined);
  const drop = hops.findIndex(({ isDropped }) => isDropped);
  return drop < 0 ? hops : hops.slice(0, drop + 1);
}

function policyHop(
  direction: Direction,
  pod: Stored<Pod>,
  flow: Flow,
  steps: readonly PacketStep[] | undefined,
  context: Investigation,
  isFromOwnNode = false,
): Hop {
  const hop = { stage: 'NetworkPolicy', place: `node/${pod.spec?.nodeName}` } as const;
  const denial = isFromOwnNode ? undefined : policyDenial(direction, flow, context);
  // The node's filter decides. It lags behind the policies while the network plugin is down.
  const isDropped = steps
    ? steps.some((step) => step.kind === 'policy' && step.direction === direction && !step.allowed)
    : Boolean(denial);
  const way = `${direction === 'egress' ? 'egress from' : 'ingress to'} ${named(pod)}`;
  if (isDropped)
    return {
      ...hop,
      summary: `No policy allows this ${way}.`,
      object: denial?.object,
      station: direction === 'ingress' ? placeOfPod(pod) : undefined,
      blocked: direction,
      isDropped,
      explain: () => denial,
    };
  const policies = policiesFor(pod, direction, context);
  if (policies.length === 0) return { ...hop, summary: `No NetworkPolicy restricts ${way}.` };
  if (isFromOwnNode) return { ...hop, summary: "No policy blocks the programs of the Pod's own node." };
  const allowing = policies.find((policy) => policyAllows(policy, direction, flow, context));
  if (!allowing) return { ...hop, summary: `No policy allows this ${way}, but the node does not enforce that.` };
  return { ...hop, summary: `${named(allowing)} allows this ${way}.`, object: refOf(allowing) };
}

/** Only a link with a fault is worth a hop. */
function linkHop(steps: readonly PacketStep[] | undefined): Hop | undefined {
  const link = steps?.find((step) => step.kind === 'wire');
  if (!link || (link.up && !link.latencyMs && !link.lossPercent)) return undefined;
  const hop = { stage: 'Network', place: `node/${link.node}` } as const;
  if (!link.up)
    return {
      ...hop,
      summary: `Node ${link.node} cannot be reached.`,
      isDropped: true,
      explain: (context) => cutBetween(link.from, link.node, context) ?? nodeDown(link.node, context),
    };
  const summary = `The link from ${link.from} to ${link.node} adds ${link.latencyMs} ms and loses ${link.lossPercent}% of packets.`;
  return { ...hop, summary, isDropped: link.lossPercent >= 100 };
}

function arrivalHop(
  pod: Stored<Pod> | undefined,
  node: string,
  { address, port }: Destination,
  last: PacketStep | undefined,
): Hop {
  const target = pod ? `${named(pod)} on ${node}` : `Node ${node}`;
  const hop = pod
    ? ({ stage: 'Pod', object: refOf(pod), place: placeOfPod(pod), station: placeOfPod(pod) } as const)
    : ({ stage: 'Network', place: `node/${node}` } as const);
  if (!last) return { ...hop, summary: `The request goes to port ${port} of ${target}.` };
  if (last.kind === 'arrived')
    return { ...hop, summary: `${target} accepts it: ${last.process} listens on port ${port}.` };
  const socket = pod ? `port ${port}` : `${address}:${port}`;
  const outcome = last.kind === 'refused' ? `refuses it: nothing listens on ${socket}` : 'does not answer';
  const explain = (context: Investigation): Finding | undefined => {
    if (!pod) return loopbackOnNode(address, port, context);
    const ports = listeningOn(pod, context);
    return context.diagnose(pod) ?? (ports ? about(pod, ports) : undefined);
  };
  return { ...hop, summary: `${target} ${outcome}.`, isDropped: true, explain };
}

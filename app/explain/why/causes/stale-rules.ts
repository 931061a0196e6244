import type { RuleView } from '../../../contracts/inspection/index.ts';
import { ifReadable, type NodeNetwork, type ServiceFacts } from '../../../contracts/inspection/node-facts.ts';
import type { Service, Stored } from '../../../contracts/k8s/index.ts';
import { groupBy } from '../../../shared/diagram/group-by.ts';
import { compareRule, type RuleComparison } from '../../../shared/inside-node/compare/rule.ts';
import { socket } from '../../../shared/inside-node/words.ts';
import { kubectlLogs } from '../../../shared/kubectl.ts';
import { refOf } from '../../objects/object-source.ts';
import { portsOf, proxyReadyAt } from '../../objects/service-facts.ts';
import { about, faultOnly, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';
import { endpointsProblem } from './backends.ts';
import { componentDown, componentPods, instanceDown } from './components.ts';
import { cutFromApiServer } from './machines.ts';

/** The first of these nodes whose rules differ from the Service's endpoints, and are not about to catch up. */
export function staleRules(
  service: Stored<Service>,
  nodes: readonly string[],
  context: Investigation,
): Finding | undefined {
  const ports = portsOf(service, context.slices(service));
  return firstFinding(nodes, (node) => {
    const readyAt = proxyReadyAt(componentPods('kube-proxy', node, context));
    return firstFinding(ports, (port) => {
      const comparison = compareRule(port, networkFor(port, node, context), context.now, readyAt);
      if (comparison.verdict !== 'differs' || instanceDown(node, context)) return undefined;
      const because = cannotUpdate(node, context) ?? hasNotUpdated(node, context);
      const summary = `Node ${node} has no current rule for ${named(service)}: ${worded(port, comparison)}.`;
      const stillServes = comparison.difference === 'affinity';
      return because && about(service, summary, { because, onlyFrom: node, stillServes });
    });
  });
}

const rulesByNode = (): Map<string, Map<string, RuleView[]>> => new Map();

/** A node's network with only the rules of this port, because a node has rules for every Service. */
function networkFor(port: ServiceFacts, node: string, context: Investigation): NodeNetwork | undefined {
  const network = context.onNode('network', node);
  const rules = ifReadable(network?.rules);
  if (!network || !rules) return network;
  const known = context.index(rulesByNode);
  const bySocket = known.get(node) ?? groupBy(rules, socket);
  known.set(node, bySocket);
  const sockets = port.nodePort ? [port, { address: '', port: port.nodePort }] : [port];
  return { ...network, rules: sockets.flatMap((one) => bySocket.get(socket(one)) ?? []) };
}

function worded({ port, nodePort }: ServiceFacts, { difference, stale, missing }: RuleComparison): string {
  if (difference === 'stale')
    return `it still sends connections to ${listed(stale)}, no longer among the ready endpoints`;
  if (difference === 'missing') return `it sends no connections to ${listed(missing)}`;
  if (difference === 'affinity') return 'it has the old session affinity';
  return `it does not forward ${difference === 'no-node-port' ? `the node port ${nodePort}` : `port ${port}`}`;
}

/** What is wrong with a Service for a client on this node, whom neither another node's rules nor another port can stop. */
export function serviceProblemFrom(
  node: string | undefined,
  service: Stored<Service>,
  context: Investigation,
  port?: number,
): Finding | undefined {
  const problem = context.waitsFor(service);
  if (port && problem?.onlyPort)
    return endpointsProblem(service, context, port) ?? staleRules(service, node ? [node] : [], context);
  if (problem?.stillServes) return undefined;
  return problem?.onlyFrom && node ? staleRules(service, [node], context) : problem;
}

/** Why kube-proxy leaves the rules of this node as they are. */
export function cannotUpdate(node: string, context: Investigation): Finding | undefined {
  const component = `kube-proxy/${node}`;
  const cut = cutFromApiServer(node, context);
  const summary = `kube-proxy on ${node} cannot reach the API server, so it keeps the rules that it last wrote.`;
  return componentDown(component, context) ?? (cut && { summary, component, because: cut });
}

function hasNotUpdated(node: string, context: Investigation): Finding | undefined {
  const [pod] = componentPods('kube-proxy', node, context);
  const fault = pod && faultOnly(context.diagnose(pod));
  // On a new node, its first Pod is still starting.
  if (!pod || fault || !context.onNode('network', node)?.isProxyRunning) return fault;
  return about(pod, `kube-proxy on ${node} has not caught up, and Orrery does not know why.`, {
    state: 'unknown',
    commands: [kubectlLogs(refOf(pod), 'kube-proxy', false)],
  });
}

// The three components that every node has.
import type { ComponentReading, StateReading } from '../../contracts/explain/architecture.ts';
import type { Node, Pod } from '../../contracts/k8s/index.ts';
import { controlPlaneNodes, nameOf, type Facts } from './facts.ts';
import { kubeletState, runtimeState } from './node-states.ts';
import { inK3s, inPods, NOT_VISIBLE, placeInControlPlane, somewhere, type Placement } from './places.ts';
import { isCurrent, podsCommand, podsOf, podStates, stateByPods } from './pods.ts';
import { isDisabledInK3s, PROXY_REPLACEMENTS, runsK3s } from './products.ts';
import { unseenState } from './unseen.ts';
import { COMMANDS, firstIn, nodesCalled, someOf, unknown } from './words.ts';

type Reading = Omit<ComponentReading, 'name'>;

function withoutNodes({ nodes }: Facts): Reading {
  if (nodes)
    return {
      ...somewhere('No node has joined this cluster.'),
      ...unknown('No Node is listed.', 'kubectl get --raw /api/v1/nodes'),
    };
  return {
    ...somewhere('Every node needs one, but the nodes cannot be seen.'),
    ...unknown('You may not list the Nodes that would show its state.', COMMANDS.mayListNodes),
  };
}

function onEveryNode(
  stateOf: (node: Node, facts: Facts) => StateReading,
  ifAllWork: Pick<StateReading, 'evidence' | 'command'>,
  facts: Facts,
): Omit<Reading, keyof Placement> {
  const onNodes = Object.fromEntries((facts.nodes ?? []).map((node) => [nameOf(node), stateOf(node, facts)]));
  const trouble = firstIn('failing', onNodes) ?? firstIn('unknown', onNodes);
  return { ...(trouble ?? { ...Object.values(onNodes)[0]!, ...ifAllWork }), onNodes };
}

const eachOf = (nodes: readonly Node[]): string =>
  `${nodes.length > 1 ? 'each of ' : ''}${nodesCalled(nodes.map(nameOf))}`;

export function readKubelet(facts: Facts): Reading {
  const { nodes, nodeLeases = [] } = facts;
  if (!nodes?.length) return withoutNodes(facts);
  const placement: Placement = nodes.every(runsK3s)
    ? inK3s(nodes.map(nameOf))
    : { place: 'node', nodes: nodes.map(nameOf), where: `It runs on ${eachOf(nodes)}, outside any Pod.` };
  const leased = new Set(nodeLeases.map(nameOf));
  const ifAllWork = nodes.every((node) => leased.has(nameOf(node)))
    ? { evidence: `It renews its Lease${nodes.length > 1 ? ' on every node' : ''}.`, command: COMMANDS.nodeLeases }
    : { evidence: 'No Node is marked as having stopped its reports.', command: COMMANDS.nodes };
  return { ...placement, ...onEveryNode(kubeletState, ifAllWork, facts) };
}

export function readRuntime(facts: Facts): Reading {
  const { nodes } = facts;
  if (!nodes?.length) return withoutNodes(facts);
  const names = nodes.map(({ status }) => status?.nodeInfo?.containerRuntimeVersion?.split(':')[0] ?? '');
  const products = someOf([...new Set(names)].filter(Boolean));
  const where = `It runs on ${eachOf(nodes)}, outside any Pod.${products && ` This cluster uses ${products}.`}`;
  const evidence = `${nodes.length > 1 ? 'Every' : 'The'} node is Ready, for which its runtime has to answer.`;
  return {
    place: 'node',
    nodes: nodes.map(nameOf),
    where,
    ...onEveryNode(runtimeState, { evidence, command: COMMANDS.nodes }, facts),
  };
}

export function readProxy(facts: Facts): Reading {
  const own = podsOf('kube-proxy', facts);
  if (own.length > 0) return { ...inPods(own), ...byPods(own, facts) };
  const unseen = (placement: Placement): Reading => ({ ...placement, ...unseenState('kube-proxy', placement, facts) });
  if (!facts.pods) return unseen(NOT_VISIBLE);

  const { nodes = [], pods: all } = facts;
  const other = PROXY_REPLACEMENTS.map(({ name, runsIn }) => ({
    name,
    pods: all.filter((pod) => runsIn(pod) && isCurrent(pod)),
  })).find(({ pods }) => pods.length > 0);
  // The servers' flag holds for the agents too.
  const flags = controlPlaneNodes(facts).map((node) => isDisabledInK3s('kube-proxy', node));
  const isDisabled = flags.includes(true);
  const isK3s = nodes.length > 0 && nodes.every(runsK3s);
  if (isK3s && !isDisabled && (!other || flags.includes(false))) return unseen(inK3s(nodes.map(nameOf)));
  if (!other)
    return unseen(
      somewhere(
        'Orrery found no Pod of it. It may run outside any Pod, be replaced by another program, or be missing.',
      ),
    );

  // Where the API server runs without a Pod, kube-proxy may too.
  const mayRunUnseen = nodes.some(runsK3s)
    ? !isDisabled
    : placeInControlPlane('kube-apiserver', facts).place === 'node';
  if (mayRunUnseen || nodes.length === 0 || nodesWithout(other.pods, facts).length > 0)
    return unseen(somewhere(`${other.name} runs here and can do its job, but the API does not show whether it does.`));
  const where = `${other.name} takes its place. It has a Pod on every node, and Orrery found none of kube-proxy.`;
  return { place: 'replaced', program: other.name, where, ...byPods(other.pods, facts) };
}

function nodesWithout(pods: readonly Pod[], { nodes = [] }: Facts): string[] {
  const hosts = new Set(pods.map(({ spec }) => spec?.nodeName));
  return nodes.map(nameOf).filter((name) => !hosts.has(name));
}

function byPods(pods: readonly Pod[], facts: Facts): Omit<Reading, keyof Placement> {
  const onNodes = podStates(pods, facts);
  const state = stateByPods(pods, onNodes);
  const bare = nodesWithout(pods, facts);
  for (const node of bare)
    onNodes[node] = unknown(`Orrery found no Pod of it on ${node}.`, podsCommand(pods), 'no Pod found');
  const evidence = bare.length > 0 ? `${state.evidence} Orrery found no Pod of it on ${someOf(bare)}.` : state.evidence;
  return { ...state, evidence, onNodes };
}

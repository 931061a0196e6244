import { matchesNodeSelector } from '../../../base/k8s/node-selector.ts';
import { toleratesTaint } from '../../../base/k8s/tolerations.ts';
import type {
  KubeObject,
  LabelSelector,
  Node,
  NodeSelector,
  NodeSelectorTerm,
  PodSpec,
  Stored,
  Taint,
} from '../../../contracts/k8s/index.ts';
import { formatSelector, hasLabels } from '../../objects/selectors.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';

export const nodesOf = (context: Investigation): readonly Stored<Node>[] => context.objects.list<Node>('Node');

/** The reason that no node matches a Pod's node selector and required node affinity; undefined if one does. */
export function noMatchingNode(
  object: KubeObject,
  spec: PodSpec | undefined,
  context: Investigation,
): Finding | undefined {
  const nodes = nodesOf(context);
  if (!context.objects.knows('Node') || nodes.some((node) => matchesNode(spec, node))) return undefined;
  const failsSelector = !nodes.some(({ metadata }) => hasLabels(metadata.labels, spec?.nodeSelector));
  const selectors: LabelSelector[] = failsSelector
    ? [{ matchLabels: spec?.nodeSelector }]
    : (requiredAffinity(spec)?.nodeSelectorTerms ?? []);
  if (!failsSelector && requiredAffinity(spec)?.nodeSelectorTerms.every(isEmptyTerm))
    return about(object, 'The required node affinity has only empty terms, and an empty term matches no node.');
  const keys = selectors.flatMap(({ matchLabels = {}, matchExpressions = [] }) => [
    ...Object.keys(matchLabels),
    ...matchExpressions.map(({ key }) => key),
  ]);
  const rule = `${failsSelector ? 'nodeSelector' : 'required node affinity'} ${selectors.map(formatSelector).join(' or ')}`;
  return about(object, `No node has labels that match the ${rule}.`, {
    evidence: keys.map(
      (key) =>
        `Values of ${key} on the nodes: ${listed(nodes.flatMap(({ metadata }) => metadata.labels?.[key] ?? []))}`,
    ),
    commands: ['kubectl get nodes --show-labels'],
  });
}

function isEmptyTerm({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm): boolean {
  return matchExpressions.length + matchFields.length === 0;
}

function requiredAffinity(spec: PodSpec | undefined): NodeSelector | undefined {
  return spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
}

/** `nodeSelector disk=ssd`. Empty if the Pod may run on any node. */
export function placementRule(spec: PodSpec | undefined): string {
  const terms = requiredAffinity(spec)?.nodeSelectorTerms.map(formatSelector).join(' or ');
  const selector = spec?.nodeSelector && `nodeSelector ${formatSelector({ matchLabels: spec.nodeSelector })}`;
  return [selector, terms && `required node affinity ${terms}`].filter(Boolean).join(' and ');
}

/** The control plane's taint is normal. It is a cause only for a Pod that has no worker to choose from. */
export const preferringWorkers = (nodes: readonly Stored<Node>[]): readonly Stored<Node>[] =>
  nodes.some(isWorker) ? nodes.filter(isWorker) : nodes;

export function matchesNode(spec: PodSpec | undefined, node: Stored<Node>): boolean {
  const affinity = requiredAffinity(spec);
  return hasLabels(node.metadata.labels, spec?.nodeSelector) && (!affinity || matchesNodeSelector(affinity, node));
}

export function isWorker({ spec }: Stored<Node>): boolean {
  return !spec?.taints?.some(({ key }) => key.startsWith('node-role.kubernetes.io/'));
}

const CORDON: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

export function untoleratedTaint(spec: PodSpec | undefined, node: Stored<Node>): Taint | undefined {
  const taints = [...(node.spec?.unschedulable ? [CORDON] : []), ...(node.spec?.taints ?? [])];
  return taints.find((taint) => taint.effect !== 'PreferNoSchedule' && !toleratesTaint(spec?.tolerations ?? [], taint));
}

/** Why the first of these nodes that refuses the Pod does so: it is cordoned, unhealthy or tainted. */
export function closedNode(
  spec: PodSpec | undefined,
  nodes: readonly Stored<Node>[],
  context: Investigation,
): Finding | undefined {
  const node = nodes.find((one) => untoleratedTaint(spec, one));
  const taint = node && untoleratedTaint(spec, node);
  if (!node || !taint) return undefined;
  const alike = nodes
    .filter((one) => untoleratedTaint(spec, one)?.key === taint.key)
    .map(({ metadata }) => metadata.name);
  const subject = alike.length > 1 ? `Nodes ${listed(alike)} are` : `${named(node)} is`;
  if (taint.key === CORDON.key)
    return about(node, `${subject} cordoned (unschedulable).`, { commands: ['kubectl get nodes'] });
  const text = `${taint.key}${taint.value ? `=${taint.value}` : ''}:${taint.effect}`;
  return about(node, `${subject} tainted with ${text}, and the Pod has no toleration for that taint.`, {
    because: taint.key.startsWith('node.kubernetes.io/') ? context.diagnose(node) : undefined,
  });
}

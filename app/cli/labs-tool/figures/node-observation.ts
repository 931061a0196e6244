// Records a part of a node. What no drawing shows is left out, so that it cannot make a recording out of date.
import type { NodeInside, NodePart } from '../../../contracts/explain/inside-node.ts';
import { ifReadable, isUnreadable } from '../../../contracts/inspection/node-facts.ts';
import type { Node, Pod } from '../../../contracts/k8s/index.ts';
import type { RecordedNode } from '../../../contracts/lab/figure.ts';
import { Explanations } from '../../../explain/explanations.ts';
import { nodeInside } from '../../../explain/inside/node.ts';
import { isSystemNamespace } from '../../../shared/namespaces.ts';
import type { HeldCluster } from './held-cluster.ts';

/** A figure does not unfold a process, whose namespaces are numbered differently in every run. */
const NEVER_DRAWN = { namespaces: [], cgroup: '', memoryBytes: undefined };
const NOT_IN_PART: Readonly<Record<NodePart, object>> = {
  pods: { services: [] },
  setup: { services: [], workers: [], images: [] },
  network: {},
};

export async function observeNode(held: HeldCluster, node: string, part: NodePart): Promise<RecordedNode> {
  const explanations = new Explanations(held.cluster);
  try {
    const inside = await held.waitFor(nodeInside(explanations, node, part));
    if (isUnreadable(inside.facts.machine)) throw new Error(inside.facts.machine.unreadable);
    return { ...trimmed(inside), names: part === 'network' ? namesIn(explanations) : {} };
  } finally {
    explanations.dispose();
  }
}

function trimmed(inside: NodeInside): NodeInside {
  const blanks = new Map<string, unknown>(Object.entries({ ...NEVER_DRAWN, ...NOT_IN_PART[inside.part] }));
  // The set-up shows only the containers of static Pods.
  if (inside.part === 'setup' && ifReadable(inside.pods)?.manifests.length === 0) blanks.set('sandboxes', []);
  const text = JSON.stringify(inside, (key, value: unknown) => {
    if (key === 'pods' && Array.isArray(value) && inside.part !== 'pods') return [];
    if (blanks.has(key)) return blanks.get(key);
    return Array.isArray(value)
      ? value.filter((item: { pod?: string }) => !isAddOn(item.pod, inside.facts.node))
      : value;
  });
  return JSON.parse(text) as NodeInside;
}

/** A static Pod's name ends with its node's. @param pod `namespace/name` */
function isAddOn(pod: string | undefined, node: string): boolean {
  return pod !== undefined && isSystemNamespace(pod.split('/')[0]!) && !pod.endsWith(`-${node}`);
}

function namesIn({ objects }: Explanations): Record<string, string> {
  const names: Record<string, string> = {};
  for (const { metadata, status } of objects.list<Pod>('Pod')) if (status?.podIP) names[status.podIP] = metadata.name;
  for (const { metadata, status } of objects.list<Node>('Node'))
    for (const { type, address } of status?.addresses ?? []) if (type === 'InternalIP') names[address] = metadata.name;
  return names;
}

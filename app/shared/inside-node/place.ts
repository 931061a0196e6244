// Which part of which node is open, and what the map adds to its drawing.
import { NODE_PLACE, type NodePart } from '../../contracts/explain/inside-node.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { ClusterSnapshot, PodView } from '../../contracts/ipc/map.ts';
import { openedBy } from '../map/opened.ts';

export interface NodePlace {
  readonly node: string;
  readonly part: NodePart;
  readonly details: readonly string[];
}

const PART_OF: Readonly<Record<string, NodePart>> = {
  kubelet: 'pods',
  'container-runtime': 'pods',
  'kube-proxy': 'network',
};

/** What a node or one of its components opens. */
export function placeOfItem(target: ObjectRef | string): NodePlace | undefined {
  if (typeof target !== 'string')
    return target.kind === 'Node' ? { node: target.name, part: 'setup', details: [] } : undefined;
  const [component = '', node] = target.split('/');
  const part = PART_OF[component];
  return node && part ? { node, part, details: [] } : undefined;
}

/** What a step's `inside` opens, if that is a node. Undefined also while the Pod of `NodeOf` has none. */
export function placeOfStep(inside: string, pods: readonly PodView[]): NodePlace | undefined {
  const [, kind, name, part, details] = NODE_PLACE.exec(inside) ?? [];
  const node = kind === 'NodeOf' ? nodeOfPod(name!, pods) : name;
  return node ? { node, part: part as NodePart, details: details?.split(',') ?? [] } : undefined;
}

function nodeOfPod(start: string, pods: readonly PodView[]): string | undefined {
  const placed = pods.filter(({ node }) => node);
  const found = openedBy(`Pod/${start}`, placed) as ObjectRef | undefined;
  return placed.find(({ name, namespace }) => name === found?.name && namespace === found.namespace)?.node;
}

/** The Pods that a step names, whether or not they exist, and those of its workloads. */
export function subjectPods(subject: readonly string[], { pods }: ClusterSnapshot): string[] {
  const named = subject.flatMap((entry) => /^Pod\/(.+)/.exec(entry)?.[1] ?? []);
  const owned = pods
    .filter(({ workload = '' }) => subject.includes(workload))
    .map(({ namespace, name }) => `${namespace}/${name}`);
  return [...named, ...owned];
}

/** A Pod on the node's network shares the node's address, which then names the node. */
export function namesByAddress({ pods, nodes }: ClusterSnapshot): Record<string, string> {
  const named = [...pods.map(({ ip, name }) => ({ address: ip, name })), ...nodes];
  return Object.fromEntries(named.flatMap(({ address, name }) => (address ? [[address, name] as const] : [])));
}

import { isReady } from '../../cluster/map/wanted/members.ts';
import type { GraphNode, ObjectGraph } from '../../contracts/explain/graph.ts';
import type { KubeObject, Pod, ReplicaSet, Stored } from '../../contracts/k8s/index.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import { qualifiedKind } from './qualified-kind.ts';
import { statusOf } from './status.ts';

const WORKLOADS = new Set(['Deployment.apps', 'ReplicaSet.apps', 'StatefulSet.apps']);

/**
 * For a replay, which stops between the loss of a Pod and the update of its workload's status.
 * The card would say "3/3 ready" above a sentence that says "has 2".
 */
export function withReadyPodsCounted(graph: ObjectGraph, source: ObjectSource): ObjectGraph {
  function counted(node: GraphNode): GraphNode {
    const canBeStale = node.health === 'ready' && WORKLOADS.has(qualifiedKind(node.ref));
    const workload = canBeStale ? source.get<ReplicaSet>(node.ref) : undefined;
    if (!workload) return node;
    const updated = { ...workload, status: { ...workload.status, readyReplicas: countReadyPods(workload, source) } };
    return { ...node, ...statusOf(updated, source) };
  }
  return { ...graph, nodes: graph.nodes.map(counted) };
}

function countReadyPods({ metadata: { uid, namespace } }: Stored<KubeObject>, source: ObjectSource): number {
  const owners = new Set([uid]);
  const isOwned = ({ metadata }: Stored<KubeObject>): boolean =>
    metadata.ownerReferences?.some((owner) => owners.has(owner.uid)) ?? false;
  for (const set of source.list('ReplicaSet', namespace).filter(isOwned)) owners.add(set.metadata.uid);
  const pods = source.list<Pod>('Pod', namespace).filter(isOwned);
  return pods.filter((pod) => isReady(pod) && !pod.metadata.deletionTimestamp).length;
}

// What is known of each instance of the control plane's components, when several nodes run them.
import type { ClusterSnapshot, InstanceRole, PartView, PodView } from '../../../contracts/ipc/map.ts';
import { unavailableComponent, type DrawnNode } from '../../diagram/nodes.ts';
import { REPLICATED } from '../../diagram/parts.ts';
import { poweredOffNodes } from '../../diagram/workloads.ts';
import { isCut, OUTSIDE } from '../../network-cuts.ts';
import { API_SERVER } from '../identity.ts';
import type { Item } from '../item.ts';
import { readingOf } from '../../diagram/architecture.ts';
import { healthOf } from '../../component-health.ts';

/** `running`: its role is not known. */
export type InstanceStatus = InstanceRole | 'running' | 'stopped' | 'crashing' | 'failing' | 'absent' | 'unknown';

export interface Instance extends Pick<Item, 'id' | 'target'> {
  readonly kind: (typeof REPLICATED)[number];
  readonly node: string;
  readonly status: InstanceStatus;
}

interface Evidence {
  readonly kind: Instance['kind'];
  readonly node: DrawnNode;
  readonly part: PartView | undefined;
  readonly mirror: PodView | undefined;
}

/** Empty if the control plane is drawn as one: it has one node, runs the learner's Pods too, or hides its components. */
export function instancesOf(cluster: ClusterSnapshot, nodes: readonly DrawnNode[]): Instance[] {
  const planes = nodes.filter(({ role }) => role === 'control-plane');
  if (planes.length < 2 || !nodes.some(({ role }) => role === 'worker')) return [];
  const mirrors = cluster.pods.filter(({ isStatic, namespace }) => isStatic && namespace === 'kube-system');
  const instances = nodes
    .filter(({ role }) => role !== 'worker')
    .flatMap((node) =>
      REPLICATED.flatMap((kind): Instance[] => {
        const id = `${kind}/${node.name}`;
        const part = cluster.parts.find((one) => one.id === id);
        const mirror = mirrors.find(({ name }) => name === `${kind}-${node.name}`);
        // Somebody else's cluster may run it elsewhere, or outside Kubernetes.
        if (!part && !mirror && (cluster.provider === 'context' || node.role === 'etcd')) return [];
        const pod = mirror && { apiVersion: 'v1', kind: 'Pod', namespace: mirror.namespace, name: mirror.name };
        const status = statusOf({ kind, node, part, mirror }, cluster);
        return [{ id, kind, node: node.name, target: part || cluster.architecture ? id : pod, status }];
      }),
    );
  return instances.some(({ kind }) => kind === API_SERVER) ? instances : [];
}

function statusOf(evidence: Evidence, cluster: ClusterSnapshot): InstanceStatus {
  const { kind, node, part, mirror } = evidence;
  const read = readingOf(`${kind}/${node.name}`, cluster.architecture)?.state;
  if (read === 'unknown') return read;
  if (read === 'failing') return mirror?.status === 'CrashLoopBackOff' ? 'crashing' : read;
  if (read === 'working') return reportedStatus(evidence, cluster);
  // The simulator lists every component that it has.
  if (part ? part.absence : cluster.provider === 'sim' && cluster.parts.length > 0) return 'absent';
  const health = part && healthOf(part);
  if (health === 'crashing') return health;
  if (health === 'refused') return 'failing';
  if (part?.running === false || poweredOffNodes(cluster.parts).has(node.name)) return 'stopped';
  if (part?.role) return part.role;
  const reported = canReport(node, cluster) ? reportedStatus(evidence, cluster) : 'unknown';
  return part && ['unknown', 'stopped', 'crashing'].includes(reported) ? 'running' : reported;
}

/** Otherwise its mirror Pods say only what was last reported. */
function canReport({ name, ready }: DrawnNode, cluster: ClusterSnapshot): boolean {
  const { provider, state, parts, nodes, cuts = [] } = cluster;
  if (provider === 'context' && state !== 'running') return false;
  // Its kubelet reports to its own API server, which needs no worker.
  const needed = [OUTSIDE, ...nodes.filter(({ role }) => role !== 'worker').map((peer) => peer.name)];
  return ready && !unavailableComponent(parts) && !needed.some((peer) => isCut(cuts, name, peer));
}

function reportedStatus({ kind, node, mirror }: Evidence, { leaseHolders }: ClusterSnapshot): InstanceStatus {
  if (!mirror) return 'unknown';
  if (mirror.status === 'CrashLoopBackOff') return 'crashing';
  if (!mirror.containers.some(({ state }) => state === 'running')) return 'stopped';
  const holder = leaseHolders?.[kind];
  if (holder === node.name) return 'leader';
  if (!mirror.ready) return 'not ready';
  if (kind === API_SERVER) return 'ready';
  return holder ? 'standby' : 'running';
}

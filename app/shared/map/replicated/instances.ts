// What is known of each instance of the control plane's components, when several nodes run them.
import type { ComponentReading } from '../../../contracts/explain/architecture.ts';
import type { ClusterSnapshot, InstanceRole, PartView, PodView } from '../../../contracts/ipc/map.ts';
import { unavailableComponent, type DrawnNode } from '../../diagram/nodes.ts';
import { REPLICATED } from '../../diagram/parts.ts';
import { poweredOffNodes } from '../../diagram/workloads.ts';
import { isCut, OUTSIDE } from '../../network-cuts.ts';
import { API_SERVER } from '../identity.ts';
import type { Item } from '../item.ts';
import { readingOf } from '../../diagram/architecture.ts';
import { healthOf } from '../../component-health.ts';

/** `running`: its role is not known. `embedded`: only the program that contains it is known to run. */
export type InstanceStatus =
  InstanceRole | 'running' | 'embedded' | 'stopped' | 'crashing' | 'failing' | 'absent' | 'unknown';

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
  const instanceOf = cluster.provider === 'context' ? instanceAsRead : ownInstance;
  const instances = nodes
    .filter(({ role }) => role !== 'worker')
    .flatMap((node) => REPLICATED.flatMap((kind) => instanceOf(kind, node, cluster) ?? []));
  return instances.some(({ kind }) => kind === API_SERVER) ? instances : [];
}

function instanceAsRead(kind: Instance['kind'], node: DrawnNode, cluster: ClusterSnapshot): Instance | undefined {
  const component = readingOf(kind, cluster.architecture);
  const status = component && statusAsRead(component, node);
  const id = `${kind}/${node.name}`;
  return status && { id, kind, node: node.name, target: id, status };
}

/** Undefined: the reading, which the guide shows too, knows of no copy on this node. */
function statusAsRead({ onNodes = {} }: ComponentReading, node: DrawnNode): InstanceStatus | undefined {
  if (!Object.hasOwn(onNodes, node.name)) return undefined;
  const { state, role } = onNodes[node.name]!;
  return role ?? (state === 'working' ? 'running' : state);
}

/** On the simulator and on kind, which know more than their API shows. */
function ownInstance(kind: Instance['kind'], node: DrawnNode, cluster: ClusterSnapshot): Instance | undefined {
  const id = `${kind}/${node.name}`;
  const part = cluster.parts.find((one) => one.id === id);
  const mirror = cluster.pods.find(
    ({ isStatic, namespace, name }) => isStatic && namespace === 'kube-system' && name === `${kind}-${node.name}`,
  );
  if (!part && !mirror && node.role === 'etcd') return undefined;
  const pod = mirror && { apiVersion: 'v1', kind: 'Pod', namespace: mirror.namespace, name: mirror.name };
  return {
    id,
    kind,
    node: node.name,
    target: part ? id : pod,
    status: statusOf({ kind, node, part, mirror }, cluster),
  };
}

function statusOf(evidence: Evidence, cluster: ClusterSnapshot): InstanceStatus {
  const { node, part } = evidence;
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
  const { parts, nodes, cuts = [] } = cluster;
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

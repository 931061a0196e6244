import type { Architecture } from '../../contracts/explain/architecture.ts';
import type { ClusterSnapshot, NodeView, PodView } from '../../contracts/ipc/index.ts';

export interface DrawnNode extends NodeView {
  /** It has no Node object, or that could not be read. Only its name and components are known. */
  readonly isUnlisted?: boolean;
  /** There is no such Node, but a Pod names it. */
  readonly isMissing?: boolean;
}

export const STATUS_UNKNOWN = 'Status unknown';

/** The stopped component that keeps objects from being listed. */
export function unavailableComponent(parts: ClusterSnapshot['parts']): string | undefined {
  return parts.find(({ id, running }) => !running && ['kube-apiserver', 'etcd', 'api-load-balancer'].includes(id))?.id;
}

const ROLES: readonly NodeView['role'][] = ['control-plane', 'etcd', 'worker'];

type NodeEvidence = Pick<ClusterSnapshot, 'nodes' | 'parts'> &
  Partial<Pick<ClusterSnapshot, 'provider' | 'pods' | 'architecture'>>;

/** On a context, the reading of its architecture alone says which nodes hold the control plane. Those come first. */
export function withRolesAsRead<T extends NodeView>(
  nodes: readonly T[],
  architecture: Architecture | undefined,
): readonly T[] {
  if (!architecture) return nodes;
  const roles = new Map(Object.entries(architecture.roles ?? {}));
  return nodes.map((node) => ({ ...node, role: roles.get(node.name) ?? ('worker' as const) })).sort(byRoleAndName);
}

const byRoleAndName = (a: NodeView, b: NodeView): number =>
  ROLES.indexOf(a.role) - ROLES.indexOf(b.role) || a.name.localeCompare(b.name, 'en', { numeric: true });

/** Every machine: those with a Node object, and those that only their components name. */
export function drawnNodes({ nodes, parts, provider, pods = [], architecture }: NodeEvidence): readonly DrawnNode[] {
  if (provider === 'context' && nodes.length === 0) return withRolesAsRead(nodesNamedBy(pods), architecture);
  const names = new Set(parts.flatMap(({ id }) => /^(?:kubelet|node)\/(.+)/.exec(id)?.[1] ?? []));
  for (const { name } of nodes) names.delete(name);
  if (names.size === 0) return nodes;
  const roleOf = (name: string): NodeView['role'] => {
    if (name.includes('control-plane')) return 'control-plane';
    return parts.some(({ id }) => id === `etcd/${name}`) ? 'etcd' : 'worker';
  };
  const isOutage = parts.some(({ id, absence }) => id === unavailableComponent(parts) && !absence);
  // kind joins all of its nodes, so an empty list has not been read yet.
  const isUnread = provider === 'kind' && nodes.length === 0;
  const unlisted = [...names].map((name) => ({
    name,
    role: roleOf(name),
    ready: false,
    status: isOutage || isUnread ? STATUS_UNKNOWN : 'Not in a cluster',
    cpuRequested: 0,
    memoryRequested: 0,
    isUnlisted: true,
  }));
  return [...nodes, ...unlisted].sort(byRoleAndName);
}

/** For a user who may not list Nodes. Nothing is said of their status. */
function nodesNamedBy(pods: readonly PodView[]): DrawnNode[] {
  return [...new Set(pods.flatMap(({ node }) => node ?? []))]
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map((name) => ({
      name,
      role: 'worker',
      ready: false,
      status: '',
      cpuRequested: 0,
      memoryRequested: 0,
      isUnlisted: true,
    }));
}

/** The nodes that Pods name and that do not exist. The scheduler has nothing to do with such a Pod. */
export function missingNodes(nodes: readonly NodeView[], pods: readonly Pick<PodView, 'node'>[]): DrawnNode[] {
  // Without any, the user may not list them.
  if (nodes.length === 0) return [];
  const named = new Set(pods.flatMap(({ node }) => node ?? []));
  for (const { name } of nodes) named.delete(name);
  return [...named].sort().map((name) => ({
    name,
    role: 'worker',
    ready: false,
    status: 'No such node',
    cpuRequested: 0,
    memoryRequested: 0,
    isMissing: true,
  }));
}

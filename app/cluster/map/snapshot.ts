import type { ClusterSnapshot } from '../../contracts/ipc/map.ts';
import { withRolesAsRead } from '../../shared/diagram/nodes.ts';
import type { Cluster } from '../cluster.ts';

export type DrawnObjects = Pick<ClusterSnapshot, 'pods' | 'namespaces' | 'nodes' | 'services' | 'wanted'>;

/** The stored objects, with what the provider knows without the API server. */
export function snapshotOf(cluster: Cluster, objects: DrawnObjects): Omit<ClusterSnapshot, 'version' | 'revision'> {
  const { state, message } = cluster.status;
  const parts = cluster.capability('components')?.list() ?? [];
  const program = cluster.capability('programs')?.current;
  const machines = cluster.capability('machines');
  const architecture = cluster.capability('architecture')?.current;
  // What was last reported belongs to a cluster that has been taken apart.
  const isGone = parts.some(({ id, absence }) => id === 'kube-apiserver' && absence);
  return {
    provider: cluster.provider,
    ...(cluster.isReadOnly ? { isReadOnly: true } : {}),
    state,
    message,
    parts,
    ...(machines && { machines: machines.list(), cuts: machines.cuts() }),
    ...(architecture && { architecture }),
    ...(program && { program }),
    ...(isGone
      ? { pods: [], nodes: [], services: [] }
      : { ...objects, nodes: withRolesAsRead(objects.nodes, architecture) }),
  };
}

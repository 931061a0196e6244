import type { DiscoveryCapability } from '../../cluster/cluster.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';

export function simDiscovery(sim: () => SimCluster, server: () => string): DiscoveryCapability {
  return { server, resourceLists: () => sim().apiServer.active.discovery.resourceLists() };
}

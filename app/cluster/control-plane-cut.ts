import { isCut, OUTSIDE } from '../shared/network-cuts.ts';
import type { Cluster } from './cluster.ts';

/** @param place a node, or `OUTSIDE` */
export function isCutFromControlPlane(cluster: Pick<Cluster, 'capability'>, place: string): boolean {
  const machines = cluster.capability('machines');
  if (!machines) return false;
  const controlPlanes = machines.list().filter(({ role }) => role === 'control-plane');
  const cuts = machines.cuts();
  if (controlPlanes.length <= 1) return controlPlanes.some(({ name }) => isCut(cuts, name, place));
  // Several are reached through their load balancer, which is no node.
  return isCut(cuts, place, OUTSIDE) || controlPlanes.every(({ name }) => isCut(cuts, name, OUTSIDE));
}

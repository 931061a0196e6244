import { isCut } from '../shared/network-cuts.ts';
import type { Cluster } from './cluster.ts';

/** @param place a node, or `OUTSIDE` */
export function isCutFromControlPlane(cluster: Pick<Cluster, 'capability'>, place: string): boolean {
  const machines = cluster.capability('machines');
  if (!machines) return false;
  const controlPlanes = machines.list().filter(({ role }) => role === 'control-plane');
  return controlPlanes.length > 0 && controlPlanes.every(({ name }) => isCut(machines.cuts(), name, place));
}

import { isCutFromControlPlane } from '../../cluster/control-plane-cut.ts';
import type { Investigation } from '../why/investigation.ts';

/** A real node's Service rules are inferred from the EndpointSlices. That holds only while its kube-proxy follows them. */
export function areRulesUnknown(node: string, { cluster, stoppedComponents }: Investigation): boolean {
  if (cluster.capability('network')) return false;
  return stoppedComponents.has(`kube-proxy/${node}`) || isCutFromControlPlane(cluster, node);
}

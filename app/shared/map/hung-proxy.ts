import type { ClusterSnapshot } from '../../contracts/ipc/map.ts';
import { kindOf, nodeOfAgent } from '../diagram/parts.ts';
import { healthIn } from '../component-health.ts';

/** The switch freezes kube-proxy's process. kubectl goes on saying Running. */
export function isHungProxy(id: string, { parts, nodes, pods }: ClusterSnapshot): boolean {
  if (kindOf(id) !== 'kube-proxy' || healthIn(parts, id) !== 'stopped') return false;
  const node = nodeOfAgent(id);
  // Without a working kubelet, the Pod's status is out of date.
  const isReported =
    nodes.some(({ name, ready }) => name === node && ready) &&
    !parts.some((one) => one.id === `kubelet/${node}` && !one.running);
  return isReported && pods.some((pod) => pod.node === node && pod.workload === 'DaemonSet/kube-proxy' && pod.ready);
}

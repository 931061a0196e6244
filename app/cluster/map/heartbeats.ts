import type { Heartbeat } from '../../contracts/explain/timers.ts';
import type { Lease } from '../../contracts/k8s/index.ts';

export const NODE_LEASES = 'kube-node-lease';
/** A kubelet renews its Lease four times in the Lease's duration. */
const RENEWALS_PER_DURATION = 4;

export function heartbeatsOf(leases: readonly Lease[]): Heartbeat[] {
  return leases.flatMap(({ metadata, spec }) => {
    if (metadata?.namespace !== NODE_LEASES || !metadata.name || !spec?.renewTime) return [];
    const periodMs = ((spec.leaseDurationSeconds ?? 40) * 1000) / RENEWALS_PER_DURATION;
    return [{ node: metadata.name, lastAt: Date.parse(spec.renewTime), periodMs }];
  });
}

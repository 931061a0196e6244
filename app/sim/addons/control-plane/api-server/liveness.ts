// Stands in for kubeadm's liveness probe on /livez, which fails without etcd. The simulated manifest has no probes.
import type { Disposable } from '../../../../base/lifecycle/index.ts';
import type { Process } from '../../../linux/processes/process.ts';
import type { EtcdPlaces } from '../etcdctl/call.ts';

/** Measured on kind v1.34. Eight failed probes take 80 seconds, and the kubelet needs as long again to end the process. */
const SURVIVES_WITHOUT_ETCD_MS = 160_000;
const KILLED = 137;

export function endWithoutEtcd(process: Process, { etcd }: EtcdPlaces): Disposable {
  let countdown: Disposable | undefined;
  const follow = (): void => {
    if (etcd.members.serves(process.world.network.node)) {
      countdown?.dispose();
      countdown = undefined;
    } else countdown ??= process.world.clock.schedule(SURVIVES_WITHOUT_ETCD_MS, () => process.end(KILLED));
  };
  const listener = etcd.members.onDidChange(follow);
  follow();
  return {
    dispose() {
      listener.dispose();
      countdown?.dispose();
    },
  };
}

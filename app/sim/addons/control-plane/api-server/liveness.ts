// Stands in for kubeadm's liveness probe on /livez, which fails without etcd. The simulated manifest has no probes.
import type { Disposable } from '../../../../base/lifecycle/index.ts';
import type { Process } from '../../../linux/processes/process.ts';
import type { Component } from '../../../machinery/component.ts';
import type { EtcdClient } from '../../../etcd/etcd-client.ts';

/** Measured on kind v1.34. Eight failed probes take 80 seconds, and the kubelet needs as long again to end the process. */
const SURVIVES_WITHOUT_ETCD_MS = 160_000;
const KILLED = 137;

export function endWithoutEtcd(process: Process, etcd: EtcdClient, server: Component): Disposable {
  let countdown: Disposable | undefined;
  const follow = (): void => {
    if (etcd.isServed || !server.running) {
      countdown?.dispose();
      countdown = undefined;
    } else countdown ??= process.world.clock.schedule(SURVIVES_WITHOUT_ETCD_MS, () => process.end(KILLED));
  };
  const listeners = [etcd.onDidChange(follow), server.onDidChange(follow)];
  follow();
  return {
    dispose() {
      for (const listener of listeners) listener.dispose();
      countdown?.dispose();
    },
  };
}

import type { SimCluster } from '../assembly/sim-cluster.ts';
import type { SimNode } from '../node/sim-node.ts';

const UNITS: Readonly<Record<string, string>> = { kubelet: 'kubelet', 'container-runtime': 'containerd' };

/** Of a component that does not run. It asks the node, because the API server may be the one that is down. */
export function isCrashingOn(node: SimNode, id: string, sim: SimCluster): boolean {
  if (!node.hasPower) return false;
  const [name = ''] = id.split('/');
  const unit = UNITS[name];
  if (unit) return node.machine.services.find(unit)?.failure !== undefined;
  if (!sim.endedWithContainer(id === 'etcd' ? (sim.etcd.switches[0]?.id ?? id) : id)) return false;
  const pods = node.kubelet.workerViews();
  const own = pods.find(({ pod }) => pod === `kube-system/${name}-${node.config.name}`);
  // Each of its containers looks for etcd for a while before it exits.
  const lacksEtcd = !sim.etcd.running && sim.staticPodSwitches.isOff(`etcd/${node.config.name}`);
  if (own && name === 'kube-apiserver' && lacksEtcd) return true;
  return own?.containers.some(({ waiting }) => waiting === 'CrashLoopBackOff') ?? false;
}

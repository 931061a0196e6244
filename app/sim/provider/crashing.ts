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
  const isOwn = ({ pod }: { pod: string }): boolean => pod.startsWith(`kube-system/${name}-`);
  const own = node.kubelet.workerViews().find(isOwn);
  // Each of its containers looks for etcd for a while before it exits.
  const lacksEtcd = !sim.etcd.running && sim.staticPodSwitches.isOff(`etcd/${node.config.name}`);
  if (own && name === 'kube-apiserver' && lacksEtcd) return true;
  if (own?.containers.some(({ waiting }) => waiting === 'CrashLoopBackOff')) return true;
  // Between two back-offs, a container runs for a while before it fails again.
  const runs = own && node.engine.sandboxFacts().findLast(isOwn)?.containers;
  return Boolean(runs?.findLast(({ state }) => state === 'exited')?.exitCode);
}

import { typeOnNode } from '../../app/sim/addons/control-plane/testing.ts';
import type { SimCluster } from '../../app/sim/assembly/sim-cluster.ts';

const MANIFEST = '/etc/kubernetes/manifests/kube-controller-manager.yaml';
/** The kubelet restarts the controller manager, which then waits for its old Lease to expire. */
const RESTART_MS = 40_000;

/** Sets --kube-api-qps=-1, so that controllers create Pods as fast as the simulator can, and not 20 a second. */
export async function liftPodPace(cluster: SimCluster): Promise<void> {
  const { clock } = cluster;
  const wasPaused = clock.state.paused;
  clock.pause();
  await typeOnNode(cluster, `sed -i 's/- kube-controller-manager$/&\\n    - --kube-api-qps=-1/' ${MANIFEST}`);
  await clock.advance(RESTART_MS);
  if (!wasPaused) clock.resume();
}

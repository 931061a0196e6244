import { PAUSE } from '../../../container-runtime/engine/pause.ts';
import { dnsManifests } from '../../dns/manifests.ts';
import { KubeadmError, type Call } from './call.ts';
import { COMPONENTS } from './control-plane-node.ts';
import { imageOf } from './upgrade-plan.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';

function neededImages({ node }: Call): string[] {
  if (node.isWorker)
    throw new NotSimulatedError('tool', 'kubeadm config images on this node', 'Run it on control-plane.');
  const [dns] = /registry\.k8s\.io\/coredns[^"]+/.exec(JSON.stringify(dnsManifests))!;
  const versioned = [...COMPONENTS, 'kube-proxy'].map((component) => imageOf(component, node.release()));
  const etcd = /(?<=image: ).*/.exec(node.manifests()['etcd'] ?? '') ?? [];
  return [...versioned, dns, PAUSE, ...etcd];
}

/** `kubeadm config images list` */
export function listImages(call: Call): void {
  call.say(...neededImages(call));
}

/** `kubeadm config images pull` */
export function pullImages(call: Call): void {
  if (call.node.runtimeRefusal()) throw new KubeadmError('failed to create new CRI runtime service');
  for (const image of neededImages(call)) {
    call.node.pullImage(image);
    call.say(`[config/images] Pulled ${image}`);
  }
}

import type { PartView } from '../../contracts/ipc/index.ts';
import type { SimNode } from './sim-node.ts';

/** `kubeadm init` and `kubeadm join` write both, and `kubeadm reset` removes both. */
const KUBELET_FILES = ['/etc/kubernetes/kubelet.conf', '/var/lib/kubelet/config.yaml'];
const PACKAGES: Readonly<Record<string, string>> = { kubelet: 'kubelet', 'container-runtime': 'containerd' };

/** Why a stopped component is not there, if its machine belongs to no cluster. */
export function absenceOf(id: string, { machine }: SimNode): PartView['absence'] {
  if (KUBELET_FILES.some((file) => machine.files.exists(file))) return undefined;
  const name = PACKAGES[id.split('/')[0]!];
  return name && !machine.packages.versionOf(name) ? 'not installed' : 'not set up';
}

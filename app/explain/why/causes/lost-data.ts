// The API server answers, but refuses the administrator, whose rights come from an object in etcd.
import { posix } from 'node:path';
import { readYaml } from '../../../base/yaml/read-yaml.ts';
import type { Pod } from '../../../contracts/k8s/index.ts';
import type { Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { apiServerNode } from './machines.ts';
import { staticPodOn } from './static-pods.ts';

const BINDING = 'kubeadm:cluster-admins';

export function adminLockedOut(context: Investigation): Finding | undefined {
  const loss = context.cluster.capability('diagnostics')?.lostAdminBinding();
  const node = apiServerNode(context);
  if (!loss || !node) return undefined;
  return context.once('admin locked out', () => ({
    summary: `The API server answers, but refuses kubernetes-admin, whose rights come from the ClusterRoleBinding ${BINDING}.`,
    because: loss === 'with-all-objects' ? emptyEtcd(node, context) : deletedBinding(node),
  }));
}

function deletedBinding(node: string): Finding {
  return {
    summary: `The ClusterRoleBinding ${BINDING} does not exist. On ${node}, create it again with super-admin.conf, which needs no binding.`,
    commands: [
      `lab shell ${node}`,
      `kubectl --kubeconfig /etc/kubernetes/super-admin.conf create clusterrolebinding ${BINDING} --clusterrole=cluster-admin --group=${BINDING}`,
    ],
  };
}

function emptyEtcd(node: string, context: Investigation): Finding {
  return {
    summary: `etcd has none of the cluster's objects. ${dataDirectoryProblem(node, context)}`,
    component: 'etcd',
    commands: [`lab shell ${node}`, 'grep -e data-dir -e Path -e path: /etc/kubernetes/manifests/etcd.yaml'],
  };
}

function dataDirectoryProblem(node: string, context: Investigation): string {
  const { manifest, copy: file = manifest, folder } = staticPodOn(node, `kube-system/etcd-${node}`, context);
  const texts = file?.pod
    ? context.cluster.capability('diagnostics')?.nodeFiles(node, `${folder}/${file.name}`)
    : undefined;
  const pod = readYaml([...(texts?.values() ?? [])].join('')).value as Pod | undefined;
  const { containers: [etcd] = [], volumes = [] } = pod?.spec ?? {};
  const words = [...(etcd?.command ?? []), ...(etcd?.args ?? [])];
  const directory = words.findLast((word) => word.startsWith('--data-dir='))?.split('=')[1];
  if (!directory) return 'Check its --data-dir and the volume that holds that directory, or restore a snapshot.';
  const mount = etcd?.volumeMounts?.find(({ mountPath }) => !posix.relative(mountPath, directory).startsWith('..'));
  const hostPath = volumes.find(({ name }) => name === mount?.name)?.hostPath?.path;
  if (!mount || !hostPath)
    return `Its --data-dir is ${directory}, where its container mounts no directory of the node, so it started empty. In etcd.yaml, make --data-dir the mountPath of the volume etcd-data, and make that volume's hostPath the directory with the data.`;
  const onNode = posix.join(hostPath, posix.relative(mount.mountPath, directory));
  return `It uses the directory ${onNode} on ${node}. Point the hostPath of the volume ${mount.name} in etcd.yaml at the directory with the data, or with a restored snapshot.`;
}

// What `kubeadm join --control-plane` does before and after it starts the kubelet. models cmd/phases/join
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';
import { KubeadmError, KUBELET_CONF, preflight, type Call } from './call.ts';
import { readClusterConfiguration } from './configuration.ts';
import {
  etcdDataFailure,
  kubeconfigCommands,
  manifestPath,
  markControlPlane,
  waitForControlPlane,
  writeComponentManifests,
  writeCredentials,
} from './control-plane-node.ts';
import { waitForKubelet } from './kubelet-check.ts';
import { existingFileFailures } from './preflight.ts';
import { downloadCertificates, givenCertificateKey, missingSharedFiles, SHARED_FILES } from './shared-certificates.ts';
import { checkEtcd, joinEtcd } from './stacked-etcd.ts';

function cannotHost(reason: string): Error {
  return new KubeadmError(`error execution phase preflight: 
One or more conditions for hosting a new control plane instance is not satisfied.

${reason}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.
`);
}

export async function prepareControlPlane(call: Call): Promise<void> {
  const key = givenCertificateKey(call);
  const { text, release } = await readClusterConfiguration(call, 'preflight');
  if (!/^controlPlaneEndpoint: *["']?\w/m.test(text))
    throw cannotHost(
      "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address",
    );
  const missing = key ? undefined : missingSharedFiles(call);
  if (missing) throw cannotHost(missing);
  if (call.node.isWorker)
    throw new NotSimulatedError(
      'flag',
      'kubeadm join --control-plane on a worker',
      'Nothing was changed. Run it on control-plane-2 or control-plane-3, in a cluster that has those machines.',
    );
  call.say('[preflight] Running pre-flight checks before initializing the new control plane instance');
  const manifests = Object.keys(call.node.manifests()).map(manifestPath);
  preflight(call, new Map([...existingFileFailures(call, manifests), ...etcdDataFailure(call)]));
  if (key) await downloadCertificates(call, key);
  writeCredentials(call, [...SHARED_FILES, KUBELET_CONF, '/etc/kubernetes/super-admin.conf']);
  writeComponentManifests(call, release);
  await checkEtcd(call);
}

export async function finishControlPlane(call: Call): Promise<void> {
  await waitForKubelet(call, 'kubelet-wait-bootstrap', () => Promise.resolve(call.node.isKubeletRunning()));
  await joinEtcd(call);
  await waitForControlPlane(call);
  await markControlPlane(call);
  call.say(
    '',
    'This node has joined the cluster and a new control plane instance was created:',
    '',
    '* The Kubelet was informed of the new secure connection details.',
    '* Control plane label and taint were applied to the new node.',
    '* The Kubernetes control plane instances scaled up.',
    '* A new etcd member was added to the local/stacked etcd cluster.',
    '',
    'To start administering your cluster from this node, you need to run the following as a regular user:',
    '',
    ...kubeconfigCommands('\t'),
    '',
    "Run 'kubectl get nodes' to see this node join the cluster.",
  );
}

import { API_LOAD_BALANCER, API_PORT } from '../../../machinery/network/api-endpoint.ts';
import { MANIFESTS } from '../../../kubelet/static-pods/static-pods.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';
import { applyManifests } from '../../index.ts';
import { snapshotBytes } from '../snapshot-file.ts';
import { JOINING_ACCESS, KUBEADM_ACCESS } from './access.ts';
import { installAddons, type AddonName } from './addons.ts';
import { ADMIN_CONF, CA_FILE, expectSimulatedValues, readFile, writeFile, type Call } from './call.ts';
import { clusterInfo, kubeadmConfiguration, kubeletConfiguration } from './configuration.ts';
import {
  ETCD_DATA,
  etcdDataFailure,
  kubeconfigCommands,
  manifestPath,
  markControlPlane,
  waitForControlPlane,
  writeComponentManifests,
  writeCredentials,
} from './control-plane-node.ts';
import { NEW_NODE_CONFIG, writeKubeletConfig } from './membership.ts';
import { checkHost } from './preflight.ts';
import { givenCertificateKey, uploadCertificates } from './shared-certificates.ts';
import { expectStackedEtcd, expectNoOtherCluster, writeEtcdManifest } from './stacked-etcd.ts';
import { generateToken, joinCommand, storeJoinToken } from './tokens.ts';
import { waitForKubelet } from './kubelet-check.ts';

const POD_NETWORK = '10.244.0.0/16';

export const INIT_FLAGS = [
  'apiserver-advertise-address',
  'certificate-key',
  'control-plane-endpoint',
  'ignore-preflight-errors',
  'kubernetes-version',
  'node-name',
  'pod-network-cidr',
  'service-cidr',
  'token',
  'upload-certs',
];

const SERVICE_NETWORK = '10.96.0.0/16';
/** kubeadm's own default, which contains the simulated range. */
const KUBEADM_SERVICE_NETWORK = '10.96.0.0/12';

/** The simulated network has fixed addresses, so each of these flags has one possible value. */
export function possibleValues({ node, process }: Call): Record<string, readonly string[]> {
  const { hostname } = process.world;
  const hosts = node.loadBalancer.length > 0 ? node.loadBalancer : [node.addressOf(hostname)!, hostname];
  return {
    'control-plane-endpoint': hosts.flatMap((host) => [host, `${host}:6443`]),
    'kubernetes-version': [node.release(), node.release().slice(1)],
    'pod-network-cidr': [POD_NETWORK],
    'service-cidr': [SERVICE_NETWORK, KUBEADM_SERVICE_NETWORK],
  };
}

/** `kubeadm init`. The certificates are those that the cluster always had. models cmd/kubeadm/app/cmd/phases/init */
export async function init(call: Call): Promise<void> {
  const { node, say } = call;
  if (node.isWorker) throw new NotSimulatedError('tool', 'kubeadm init on this node', 'Run it on control-plane.');
  expectStackedEtcd(call, 'init');
  expectSimulatedValues(call, 'init', possibleValues(call));
  givenCertificateKey(call);
  say(`[init] Using Kubernetes version: ${node.release()}`);
  if (!call.flags.has('pod-network-cidr'))
    say(`[init] A cluster without --pod-network-cidr is not simulated. Using ${POD_NETWORK}.`);
  if (call.flags.get('service-cidr') === KUBEADM_SERVICE_NETWORK)
    say(`[init] A Service range this large is not simulated. Using its first part, ${SERVICE_NETWORK}.`);
  if (node.loadBalancer.length > 0 && !call.flags.has('control-plane-endpoint'))
    say(
      '[simulator] The kubeconfig files name the load balancer. Without --control-plane-endpoint, real ones name this node.',
    );
  const dataFailure = etcdDataFailure(call);
  checkHost(call, Object.keys(node.manifests()).map(manifestPath), dataFailure);
  expectNoOtherCluster(call);
  writeCredentials(call);
  // A data directory of its own tells etcd that this is a new cluster, also after the app was closed.
  if (dataFailure.size === 0)
    writeFile(call, `${ETCD_DATA}/member/snap/db`, snapshotBytes({ revision: 1, items: [] }).toString());
  say(`[etcd] Creating static Pod manifest for local etcd in "${MANIFESTS}"`);
  writeEtcdManifest(call, [call.process.world.hostname]);
  writeComponentManifests(call, node.release());
  writeKubeletConfig(call, NEW_NODE_CONFIG);
  await startControlPlane(call);
  await uploadConfiguration(call);
  const certificateKey = await uploadCertificates(call);
  await markControlPlane(call);
  await installAddons(call, 'all');
  const token = call.flags.get('token') || generateToken(call);
  await storeJoinToken(call, token);
  printNextSteps(call, joinCommand(call, token), certificateKey);
}

/** `kubeadm init phase addon` */
export function initAddon(call: Call, name: AddonName): Promise<void> {
  expectSimulatedValues(call, `init phase addon ${name}`, possibleValues(call));
  readFile(
    call,
    ADMIN_CONF,
    `error execution phase addon/${name === 'all' ? 'coredns' : name}: failed to load admin kubeconfig`,
  );
  return installAddons(call, name);
}

function printNextSteps({ flags, say }: Call, join: string, certificateKey: string | undefined): void {
  say(
    '',
    'Your Kubernetes control-plane has initialized successfully!',
    '',
    'To start using your cluster, you need to run the following as a regular user:',
    '',
    ...kubeconfigCommands('  '),
    '',
    'Alternatively, if you are the root user, you can run:',
    '',
    `  export KUBECONFIG=${ADMIN_CONF}`,
    '',
    'You should now deploy a pod network to the cluster.',
    'Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:',
    '  https://kubernetes.io/docs/concepts/cluster-administration/addons/',
    '',
    ...(flags.has('control-plane-endpoint') ? controlPlaneAdvice(join, certificateKey) : []),
    'Then you can join any number of worker nodes by running the following on each as root:',
    '',
    join,
  );
}

function controlPlaneAdvice(join: string, certificateKey: string | undefined): string[] {
  if (!certificateKey)
    return [
      'You can now join any number of control-plane nodes by copying certificate authorities',
      'and service account keys on each node and then running the following as root:',
      '',
      `  ${join}--control-plane`,
      '',
    ];
  return [
    'You can now join any number of control-plane nodes running the following command on each as root:',
    '',
    `  ${join}--control-plane --certificate-key ${certificateKey}`,
    '',
    'Please note that the certificate-key gives access to cluster sensitive data, keep it secret!',
    'As a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use',
    '"kubeadm init phase upload-certs --upload-certs" to reload certs afterward.',
    '',
  ];
}

async function startControlPlane(call: Call): Promise<void> {
  const { node, say } = call;
  say('[kubelet-start] Starting the kubelet');
  node.restartKubelet();
  say(
    `[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "${MANIFESTS}"`,
  );
  await waitForKubelet(call, 'wait-control-plane', () => Promise.resolve(node.isKubeletRunning()));
  await waitForControlPlane(call);
}

async function uploadConfiguration(call: Call): Promise<void> {
  const { node, flags, say, process } = call;
  say('[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace');
  const configuration = kubeadmConfiguration({
    endpoint: flags.get('control-plane-endpoint'),
    release: node.release(),
    hasPodSubnet: flags.has('pod-network-cidr'),
  });
  say(
    '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster',
    '[bootstrap-token] Creating the "cluster-info" ConfigMap in the "kube-public" namespace',
  );
  const host = node.loadBalancer.length > 0 ? API_LOAD_BALANCER.name : process.world.hostname;
  const info = clusterInfo(`${host}:${API_PORT}`, readFile(call, CA_FILE, 'failed to load the CA certificate'));
  await applyManifests(node.transport, [...KUBEADM_ACCESS, configuration]);
  await applyManifests(node.transport, [...JOINING_ACCESS, kubeletConfiguration(NEW_NODE_CONFIG), info]);
}

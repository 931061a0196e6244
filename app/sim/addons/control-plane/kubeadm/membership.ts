import type { Node } from '../../../../contracts/k8s/index.ts';
import { nodes, secrets } from '../../../client/resource-types.ts';
import { KUBELET_CONFIG, KUBELET_CONFIG_FILE } from '../../../kubelet/configuration/default-config.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';
import {
  bootstrapTokenOf,
  isOver,
  TOKEN_NAMESPACE,
  tokenSecretName,
} from '../../../machinery/credentials/bootstrap-tokens.ts';
import {
  CA_FILE,
  confirm,
  expectSimulatedValues,
  ifNotFound,
  isOn,
  KubeadmError,
  KUBELET_CONF,
  writeFile,
  type Call,
} from './call.ts';
import { readKubeletConfiguration } from './configuration.ts';
import { ETCD_DATA } from './control-plane-node.ts';
import { finishControlPlane, prepareControlPlane } from './join-control-plane.ts';
import { checkHost } from './preflight.ts';
import { expectStackedEtcd, leaveEtcd } from './stacked-etcd.ts';
import { publicKeyPin, TOKEN } from './tokens.ts';
import { waitForKubelet } from './kubelet-check.ts';

const KUBECONFIGS = ['admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler'].map(
  (name) => `/etc/kubernetes/${name}.conf`,
);
const RESET_FOLDERS = ['/etc/kubernetes/manifests', '/var/lib/kubelet', '/etc/kubernetes/pki'];

export const isNodeReady = (node: Node | undefined): boolean =>
  node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false;

/** models cmd/kubeadm/app/discovery/token. The real one retries for five minutes before it reports these errors. */
async function discover(call: Call, token: string, authority: string): Promise<void> {
  const refuse = (reason: string): Error =>
    new KubeadmError(`error execution phase preflight: couldn't validate the identity of the API Server: ${reason}`);
  const [endpoint = ''] = call.args;
  if (!call.node.endpoints.includes(endpoint))
    throw refuse(`failed to request the cluster-info ConfigMap: dial tcp ${endpoint}: connect: connection refused`);
  const [id = '', secret] = token.split('.');
  const known = bootstrapTokenOf(
    await call.client.get(secrets, TOKEN_NAMESPACE, tokenSecretName(id)).catch(ifNotFound),
  );
  if (!known?.signs || isOver(known, call.process.world.clock.now()))
    throw refuse(`could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`);
  if (known.secret !== secret)
    throw refuse("failed to verify JWS signature of received cluster info object, can't trust this API Server");
  const pins = call.flags.get('discovery-token-ca-cert-hash')?.toLowerCase().split(',');
  const pin = publicKeyPin(authority);
  if (pins && !pins.includes(pin))
    throw refuse(`cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${pin}" are pinned`);
  if (!known.authenticates) throw new KubeadmError('unable to fetch the kubeadm-config ConfigMap: Unauthorized');
}

/** `kubeadm join`. models cmd/kubeadm/app/cmd/phases/join */
export async function join(call: Call): Promise<void> {
  const { node, flags, client, say } = call;
  const { hostname } = call.process.world;
  const token = flags.get('token') ?? flags.get('discovery-token');
  if (token === undefined || call.args.length === 0)
    throw new KubeadmError('discovery: Invalid value: "": bootstrapToken or file must be set');
  if (!TOKEN.test(token))
    throw new KubeadmError('discovery.bootstrapToken.token: Invalid value: "": the bootstrap token is invalid');
  if (!flags.has('discovery-token-ca-cert-hash') && !isOn(call, 'discovery-token-unsafe-skip-ca-verification'))
    throw new KubeadmError(
      'using token-based discovery without caCertHashes can be unsafe. Pass --discovery-token-unsafe-skip-ca-verification flag to continue',
    );
  const isControlPlane = isOn(call, 'control-plane');
  expectStackedEtcd(call, 'join');
  expectSimulatedValues(call, 'join');
  checkHost(call, isControlPlane ? [KUBELET_CONF] : [KUBELET_CONF, CA_FILE]);
  if (!node.isWorker && !isControlPlane)
    throw new NotSimulatedError(
      'tool',
      `joining ${hostname} as a worker`,
      'Nothing was changed. A control plane node joins with --control-plane and --certificate-key.',
    );
  const files = node.joinFiles();
  await discover(call, token, files[CA_FILE]!);
  if (isControlPlane) await prepareControlPlane(call);
  if (isNodeReady(await client.get(nodes, undefined, hostname).catch(ifNotFound)))
    throw new KubeadmError(
      `error execution phase kubelet-start: a Node with name "${hostname}" and status "Ready" already exists in the cluster. ` +
        'You must delete the existing Node or change the name of this new joining Node',
    );
  for (const path of isControlPlane ? [KUBELET_CONF] : Object.keys(files)) writeFile(call, path, files[path]!);
  const config = await readKubeletConfiguration(call);
  writeKubeletConfig(call, config === KUBELET_CONFIG ? NEW_NODE_CONFIG : config);
  say('[kubelet-start] Starting the kubelet');
  node.restartKubelet();
  if (isControlPlane) return finishControlPlane(call);
  const isRegistered = async (): Promise<boolean> =>
    node.isKubeletRunning() && Boolean(await client.get(nodes, undefined, hostname));
  await waitForKubelet(call, 'kubelet-wait-bootstrap', isRegistered);
  say('', 'This node has joined the cluster:', '* The Kubelet was informed of the new secure connection details.');
  say('', "Run 'kubectl get nodes' on the control-plane to see this node join the cluster.");
}

/** Only the nodes that come prepared tolerate swap, as kind's do. */
export const NEW_NODE_CONFIG = KUBELET_CONFIG.replace('failSwapOn: false\n', '');

export function writeKubeletConfig(call: Call, config: string): void {
  call.say(`[kubelet-start] Writing kubelet configuration to file "${KUBELET_CONFIG_FILE}"`);
  writeFile(call, KUBELET_CONFIG_FILE, config);
}

/** `kubeadm reset`. Like the real one, it leaves the Node object. models cmd/kubeadm/app/cmd/phases/reset */
export async function reset(call: Call): Promise<void> {
  const { node, say } = call;
  const { files } = call.process.world;
  expectStackedEtcd(call, 'reset');
  say("[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.");
  await confirm(call, 'reset');
  await leaveEtcd(call);
  say('[reset] Stopping the kubelet service');
  node.stopKubelet();
  await node.removePods().catch((error: Error) => say(`[reset] Failed to remove containers: ${error.message}`));
  const folders = node.isWorker ? RESET_FOLDERS : [...RESET_FOLDERS, ETCD_DATA];
  // etcd writes its data directory as it ends.
  if (!node.isWorker) await call.process.sleep(100);
  // The files go even if this process was in one of those containers, so nothing is printed before.
  for (const folder of folders.filter((path) => files.isDirectory(path))) {
    for (const name of files.list(folder)) files.removeTree(`${folder}/${name}`);
  }
  for (const path of KUBECONFIGS) if (files.isFile(path)) files.removeFile(path);
  say(
    `[reset] Deleting contents of directories: [${folders.join(' ')}]`,
    `[reset] Deleting files: [${KUBECONFIGS.join(' ')}]`,
  );
  say(
    '',
    'The reset process does not perform cleanup of CNI plugin configuration,',
    'network filtering rules and kubeconfig files.',
  );
}

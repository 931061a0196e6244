// The phases that `init` and `join --control-plane` have in common.
import { nodes } from '../../../client/resource-types.ts';
import { API_PORT } from '../../../machinery/network/api-endpoint.ts';
import { MANIFESTS } from '../../../kubelet/static-pods/static-pods.ts';
import { ADMIN_CONF, KubeadmError, waitFor, writeFile, type Call } from './call.ts';
import { isListening } from './preflight.ts';

export const COMPONENTS: readonly string[] = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
export const ETCD_DATA = '/var/lib/etcd';
const WAIT_SECONDS = 240;
const CONTROL_PLANE_LABELS = {
  'node-role.kubernetes.io/control-plane': '',
  'node.kubernetes.io/exclude-from-external-load-balancers': '',
};

/** The commands that both print at their end. `init` indents them with spaces, and `join` with a tab. */
export const kubeconfigCommands = (indent: string): string[] => [
  `${indent}mkdir -p $HOME/.kube`,
  `${indent}sudo cp -i ${ADMIN_CONF} $HOME/.kube/config`,
  `${indent}sudo chown $(id -u):$(id -g) $HOME/.kube/config`,
];

export const manifestPath = (component: string): string => `${MANIFESTS}/${component}.yaml`;

/** The preflight check of etcd's data directory: empty if it passes. */
export function etcdDataFailure({ process }: Call): ReadonlyMap<string, string> {
  const { files } = process.world;
  const hasData = files.isDirectory(ETCD_DATA) && files.list(ETCD_DATA).length > 0;
  return new Map(hasData ? [['DirAvailable--var-lib-etcd', `${ETCD_DATA} is not empty`]] : []);
}

/** @param skipped paths that this phase does not write */
export function writeCredentials(call: Call, skipped: readonly string[] = []): void {
  call.say('[certs] Using certificateDir folder "/etc/kubernetes/pki"');
  const files = Object.entries(call.node.joinFiles()).filter(
    ([path]) => !path.startsWith('/root/') && !skipped.includes(path),
  );
  for (const [path, text] of files) writeFile(call, path, text);
  for (const [, name] of files.flatMap(([path]) => [...path.matchAll(/^\/etc\/kubernetes\/pki\/(.+)\.crt$/g)]))
    call.say(`[certs] Generating "${name}" certificate and key`);
  for (const [, name] of files.flatMap(([path]) => [...path.matchAll(/^\/etc\/kubernetes\/(.+\.conf)$/g)]))
    call.say(`[kubeconfig] Writing "${name}" kubeconfig file`);
}

export function writeManifest(call: Call, component: string, text: string): void {
  call.node.pullImage(/image: (.*)/.exec(text)![1]!);
  writeFile(call, manifestPath(component), text);
}

export function componentManifest({ node }: Call, component: string, release: string): string {
  return node.manifests()[component]!.replace(/(image: registry\.k8s\.io\/kube-[\w-]+:).*/, `$1${release}`);
}

export function writeComponentManifests(call: Call, release: string): void {
  for (const name of COMPONENTS) {
    call.say(`[control-plane] Creating static Pod manifest for "${name}"`);
    writeManifest(call, name, componentManifest(call, name, release));
  }
}

export async function waitForControlPlane(call: Call): Promise<void> {
  call.say('[control-plane-check] Waiting for healthy control plane components. This can take up to 4m0s');
  const isUp = async (): Promise<boolean> =>
    isListening(call, API_PORT) && Boolean(await call.client.get(nodes, undefined, call.process.world.hostname));
  if (!(await waitFor(call, WAIT_SECONDS, isUp)))
    throw new KubeadmError(
      "error execution phase wait-control-plane: failed while waiting for the control plane to start. See 'crictl ps -a'",
    );
}

export async function markControlPlane({ node, process, say }: Call): Promise<void> {
  const { hostname } = process.world;
  say(
    `[mark-control-plane] Marking the node ${hostname} as control-plane by adding the labels: [${Object.keys(CONTROL_PLANE_LABELS).join(' ')}]`,
  );
  await node.transport.send({
    method: 'PATCH',
    path: `/api/v1/nodes/${hostname}`,
    body: { metadata: { labels: CONTROL_PLANE_LABELS } },
    contentType: 'application/strategic-merge-patch+json',
    query: { fieldManager: 'kubeadm' },
    cause: [],
  });
}

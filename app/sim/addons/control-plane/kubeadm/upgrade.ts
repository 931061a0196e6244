import { rfc3339 } from '../../../../base/clock/index.ts';
import { configMaps, daemonSets, pods } from '../../../client/resource-types.ts';
import { KUBELET_CONFIG_FILE } from '../../../kubelet/configuration/default-config.ts';
import { MANIFESTS } from '../../../kubelet/static-pods/static-pods.ts';
import {
  confirm,
  expectAdmin,
  isOn,
  KubeadmError,
  KUBELET_CONF,
  readFile,
  waitFor,
  writeFile,
  type Call,
} from './call.ts';
import { CERTIFICATES } from './certificates.ts';
import { readClusterConfiguration, readKubeletConfiguration } from './configuration.ts';
import { COMPONENTS } from './control-plane-node.ts';
import { writeKubeletConfig } from './membership.ts';
import { renewFile } from './renew.ts';
import {
  checkClusterHealth,
  enforceVersionPolicy,
  expectSimulatedRelease,
  imageOf,
  parseRelease,
} from './upgrade-plan.ts';

const RESTART_WAIT_SECONDS = 300;

function backupFolder({ process }: Call, name: string): string {
  const stamp = rfc3339(process.world.clock.now()).slice(0, 19).replace(/[T:]/g, '-');
  return `/etc/kubernetes/tmp/kubeadm-${name}-${stamp}`;
}

async function runsImage({ client, process }: Call, component: string, image: string): Promise<boolean> {
  const { spec, status } = await client.get(pods, 'kube-system', `${component}-${process.world.hostname}`);
  return spec?.containers[0]?.image === image && status?.containerStatuses?.[0]?.ready === true;
}

/** One component at a time. If one does not come back, all are rolled back. models phases/upgrade: StaticPodControlPlane */
async function upgradeStaticPods(call: Call, release: string): Promise<void> {
  const { say } = call;
  const backups = backupFolder(call, 'backup-manifests');
  const manifests = COMPONENTS.map((component) => {
    const path = `${MANIFESTS}/${component}.yaml`;
    const text = readFile(call, path, 'the control plane is not hosted in static Pods');
    const image = imageOf(component, release);
    return { component, path, text, image, upgraded: text.replace(/^([ -]*image:).*$/m, `$1 ${image}`) };
  });
  say(
    '[simulator] Only the images change. A real kubeadm regenerates the manifests from kubeadm-config, dropping manual edits.',
  );
  const isUnchanged = manifests.every(({ text, upgraded }) => text === upgraded);
  for (const [name, file] of call.flags.get('certificate-renewal') === 'false' ? [] : CERTIFICATES) {
    // A component that is skipped keeps its certificates.
    if (isUnchanged && !name.endsWith('admin.conf')) continue;
    if (renewFile(call, file)) say(`[upgrade/staticpods] Renewing ${name} certificate`);
  }
  for (const { component, path, text, image, upgraded } of manifests) {
    if (text === upgraded) {
      say(`[upgrade/staticpods] Current and new manifests of ${component} are equal, skipping upgrade`);
      continue;
    }
    call.node.pullImage(image);
    writeFile(call, `${backups}/${component}.yaml`, text);
    writeFile(call, path, upgraded);
    say(
      `[upgrade/staticpods] Moving new manifest to "${path}" and backing up old manifest to "${backups}/${component}.yaml"`,
    );
    say('[upgrade/staticpods] Waiting for the kubelet to restart the component. This can take up to 5m0s');
    if (!(await waitFor(call, RESTART_WAIT_SECONDS, () => runsImage(call, component, image)))) {
      for (const old of manifests) writeFile(call, old.path, old.text);
      throw new KubeadmError(
        `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${component} did not restart within 5m0s`,
      );
    }
    say(`[upgrade/staticpods] Component "${component}" upgraded successfully!`);
  }
}

/** Also `kubeadm upgrade node phase kubelet-config`. */
export async function upgradeKubeletConfig(call: Call): Promise<void> {
  readFile(call, KUBELET_CONF, `couldn't create a Kubernetes client from file "${KUBELET_CONF}"`);
  const config = await readKubeletConfiguration(call);
  const backup = `${backupFolder(call, 'kubelet-config')}/config.yaml`;
  writeFile(call, backup, readFile(call, KUBELET_CONFIG_FILE, 'error backing up the kubelet config file'));
  call.say(`[upgrade] Backing up kubelet config file to ${backup}`);
  writeKubeletConfig(call, config);
  call.say('[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!');
}

/** kube-proxy must not be newer than any API server, so the last control plane node upgrades it. */
async function upgradeKubeProxy({ client, say }: Call, release: string): Promise<void> {
  const servers = await client.list(pods, 'kube-system', { labelSelector: 'component=kube-apiserver' });
  const older = servers.items.filter(({ spec }) => spec?.containers[0]?.image !== imageOf('kube-apiserver', release));
  const names = older.map(({ spec }) => spec?.nodeName).join(' ');
  if (names)
    return say(
      `[upgrade/addon] Skipping upgrade of addons because control plane instances [${names}] have not been upgraded`,
    );
  const { items } = await client.list(daemonSets, 'kube-system', { fieldSelector: 'metadata.name=kube-proxy' });
  if (items.length === 0) return;
  const containers = [{ name: 'kube-proxy', image: imageOf('kube-proxy', release) }];
  await client.patch(daemonSets, 'kube-system', 'kube-proxy', { spec: { template: { spec: { containers } } } }, []);
  say('[addons] Applied essential addon: kube-proxy');
}

/** `kubeadm upgrade apply` */
export async function apply(call: Call): Promise<void> {
  const { say, client } = call;
  if (call.args[0] === undefined)
    throw new KubeadmError('missing one or more required arguments. Required arguments: [version]');
  expectAdmin(call);
  const target = parseRelease(call.args[0]);
  const { text, release } = await readClusterConfiguration(call);
  await checkClusterHealth(call);
  say(`[upgrade/preflight] You have chosen to upgrade the cluster version to "${target}"`);
  say(`[upgrade/versions] Cluster version: ${release}`, `[upgrade/versions] kubeadm version: ${call.node.release()}`);
  enforceVersionPolicy(call, release, target);
  await confirm(call, 'upgrade');
  if (isOn(call, 'dry-run')) return say('[upgrade/successful] Finished dryrunning successfully!');
  await upgradeStaticPods(call, target);
  const data = { ClusterConfiguration: text.replace(/^kubernetesVersion:.*$/m, `kubernetesVersion: ${target}`) };
  await client.patch(configMaps, 'kube-system', 'kubeadm-config', { data }, []);
  await upgradeKubeletConfig(call);
  await upgradeKubeProxy(call, target);
  say('', `[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${target}".`);
  say('', '[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.');
}

/** `kubeadm upgrade node`: brings this node's files to the version that the cluster already has. */
export async function upgradeNode(call: Call): Promise<void> {
  readFile(call, KUBELET_CONF, `couldn't create a Kubernetes client from file "${KUBELET_CONF}"`);
  const { release } = await readClusterConfiguration(call);
  expectSimulatedRelease(release);
  if (isOn(call, 'dry-run')) return call.say(`[dryrun] Would write file "${KUBELET_CONFIG_FILE}"`);
  const isControlPlane = call.process.world.files.isFile(`${MANIFESTS}/kube-apiserver.yaml`);
  if (isControlPlane) await upgradeStaticPods(call, release);
  else call.say('[upgrade/control-plane] Skipping phase. Not a control plane node.');
  await upgradeKubeletConfig(call);
  if (isControlPlane) await upgradeKubeProxy(call, release);
}

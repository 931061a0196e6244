import semver from 'semver';
import { daemonSets, nodes, pods } from '../../../client/resource-types.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';
import { KNOWN_RELEASES, RELEASES_REMEDY } from '../../../machinery/nodes/releases.ts';
import { logOf } from '../../../linux/processes/process-log.ts';
import { expectAdmin, isOn, KubeadmError, preflight, type Call } from './call.ts';
import { table } from './certificates.ts';
import { readClusterConfiguration } from './configuration.ts';
import { COMPONENTS } from './control-plane-node.ts';
import { isNodeReady } from './membership.ts';
import { LATEST_RELEASE } from '../../../../contracts/kubernetes.ts';

export const imageOf = (component: string, release: string): string => `registry.k8s.io/${component}:${release}`;
const tagOf = (image = ''): string => image.split(':').pop()!;

export async function checkClusterHealth(call: Call): Promise<void> {
  call.say('[upgrade] Running cluster health checks');
  const { items } = await call.client.list(nodes, undefined, {
    labelSelector: 'node-role.kubernetes.io/control-plane',
  });
  const names = items.filter((node) => !isNodeReady(node)).map(({ metadata }) => metadata.name);
  if (names.length === 0) return;
  preflight(
    call,
    new Map([['ControlPlaneNodesReady', `there are NotReady control-planes in the cluster: [${names.join(' ')}]`]]),
  );
}

export function parseRelease(text: string): string {
  const version = semver.valid(text);
  if (!version)
    throw new KubeadmError(
      `version ${JSON.stringify(text)} doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
    );
  return `v${version}`;
}

export function expectSimulatedRelease(release: string): void {
  if (!KNOWN_RELEASES.includes(release))
    throw new NotSimulatedError('package', `Kubernetes ${release}`, RELEASES_REMEDY);
}

/** models cmd/kubeadm/app/phases/upgrade: EnforceVersionPolicies */
export function enforceVersionPolicy(call: Call, current: string, target: string): void {
  const kubeadm = call.node.release();
  const refuse = (
    reason: string,
    advice = 'Please fix the misalignments highlighted above and try upgrading again',
  ): Error =>
    new KubeadmError(
      `the version argument is invalid due to these errors:\n\n\t- Specified version to upgrade to "${target}" is ${reason}\n\n${advice}`,
    );
  if (semver.minor(target) > semver.minor(current) + 1)
    throw refuse('too high; kubeadm can upgrade only 1 minor version at a time');
  expectSimulatedRelease(target);
  if (semver.gt(target, kubeadm) && !isOn(call, 'force'))
    throw refuse(
      `higher than the kubeadm version "${kubeadm}". Upgrade kubeadm first using the tool you used to install kubeadm`,
      'Can be bypassed if you pass the --force flag',
    );
}

async function printVersions({ client, say }: Call, target: string): Promise<void> {
  const heading = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET'];
  const kubelets = (await client.list(nodes)).items.map(({ metadata, status }) => [
    'kubelet',
    metadata.name,
    status?.nodeInfo?.kubeletVersion ?? '',
    target,
  ]);
  say(
    "Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':",
  );
  say(table([heading, ...kubelets]));
  const staticPods = await client.list(pods, 'kube-system', { labelSelector: 'tier=control-plane' });
  const proxies = await client.list(daemonSets, 'kube-system', { fieldSelector: 'metadata.name=kube-proxy' });
  const specs = [...staticPods.items.map(({ spec }) => spec), ...proxies.items.map(({ spec }) => spec?.template.spec)];
  const rows = specs.map((spec) => {
    const { name, image } = spec!.containers[0]!;
    const isUpgraded = [...COMPONENTS, 'kube-proxy'].includes(name);
    return [name, spec!.nodeName ?? '', tagOf(image), isUpgraded ? target : tagOf(image)];
  });
  say(`Upgrade to ${target}:`, '', table([heading, ...rows]));
}

/** Such as `v1.30.2 on nodes [a b]`, for each version that runs. */
async function apiServerVersions({ client }: Call): Promise<string[]> {
  const { items } = await client.list(pods, 'kube-system', { labelSelector: 'component=kube-apiserver' });
  const nodesByVersion = new Map<string, string[]>();
  for (const { spec } of items) {
    const version = tagOf(spec?.containers[0]?.image);
    nodesByVersion.set(version, [...(nodesByVersion.get(version) ?? []), spec?.nodeName ?? '']);
  }
  return [...nodesByVersion].map(([version, names]) => `${version} on nodes [${names.join(' ')}]`);
}

/** `kubeadm upgrade plan` */
export async function plan(call: Call): Promise<void> {
  const { say, node } = call;
  expectAdmin(call);
  const target = parseRelease(call.args[0] ?? LATEST_RELEASE);
  expectSimulatedRelease(target);
  const { release } = await readClusterConfiguration(call);
  await checkClusterHealth(call);
  const versions = await apiServerVersions(call);
  const isMixed = versions.length > 1;
  if (isMixed)
    logOf(call.process).plain(
      'warning',
      'compute.go:93',
      `Different API server versions in the cluster were discovered: ${versions.join(', ')}. Please upgrade your control plane nodes to the same version of Kubernetes`,
    );
  say(
    `[upgrade/versions] Cluster version: ${release.slice(1)}`,
    `[upgrade/versions] kubeadm version: ${node.release()}`,
  );
  say(`[upgrade/versions] Target version: ${target}`, '');
  if (!semver.gt(target, release)) return isMixed ? undefined : say("Awesome, you're up-to-date! Enjoy!");
  await printVersions(call, target);
  say('You can now apply the upgrade by executing the following command:', '', `\tkubeadm upgrade apply ${target}`, '');
  if (semver.gt(target, node.release()))
    say(`Note: Before you can perform this upgrade, you have to update kubeadm to ${target}.`);
}

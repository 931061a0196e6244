// models cmd/kubeadm/app/cmd/phases/init/controlplane.go
import { isSeq, parseDocument } from 'yaml';
import { KUBERNETES_MINOR, LATEST_RELEASE, patchNumberOf } from '../../../../contracts/kubernetes.ts';
import { MANIFESTS } from '../../../kubelet/static-pods/static-pods.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';
import { expectSimulatedValues, KubeadmError, type Call } from './call.ts';
import { clusterChoices, type ClusterChoices } from './cluster-choices.ts';
import { COMPONENTS, componentManifest, writeManifest } from './control-plane-node.ts';
import { possibleValues } from './init.ts';
import { expectStackedEtcd } from './stacked-etcd.ts';

const SHARED_FLAGS = ['config', 'kubernetes-version'];
const API_SERVER_FLAGS = ['apiserver-advertise-address', 'control-plane-endpoint', 'service-cidr'];

/** The simulated flags, by the last word of the command. */
export const CONTROL_PLANE_PHASES: Readonly<Record<string, readonly string[]>> = {
  all: [...SHARED_FLAGS, ...API_SERVER_FLAGS, 'pod-network-cidr'],
  apiserver: [...SHARED_FLAGS, ...API_SERVER_FLAGS],
  'controller-manager': [...SHARED_FLAGS, 'pod-network-cidr'],
  scheduler: SHARED_FLAGS,
};

/** Those whose images exist, with and without a `v`. */
const VERSIONS = Array.from({ length: patchNumberOf(LATEST_RELEASE) + 1 }, (_, patch) => [
  `v${KUBERNETES_MINOR}.${patch}`,
  `${KUBERNETES_MINOR}.${patch}`,
]).flat();

/** The controller manager gets these only when a Pod network is given. */
const NETWORK_ARGS = ['allocate-node-cidrs', 'cluster-cidr', 'service-cluster-ip-range'];

const lacksPodNetwork = (component: string, { flags }: ClusterChoices): boolean =>
  component === 'kube-controller-manager' && !flags.has('pod-network-cidr');

/** An extra argument replaces kubeadm's own of that name, and comes last. */
function withArguments(manifest: string, component: string, choices: ClusterChoices): string {
  const extra = choices.extraArgs[component] ?? [];
  const dropped = [...extra.map(({ name }) => name), ...(lacksPodNetwork(component, choices) ? NETWORK_ARGS : [])];
  if (dropped.length === 0) return manifest;
  const document = parseDocument(manifest);
  const command = document.getIn(['spec', 'containers', 0, 'command']);
  if (!isSeq(command)) throw new Error(`The manifest of ${component} has no command.`);
  const kept = command.items.filter((word) => !dropped.some((name) => String(word).startsWith(`--${name}=`)));
  command.items = [...kept, ...extra.map(({ name, value }) => document.createNode(`--${name}=${value}`))];
  return document.toString({ indentSeq: false, lineWidth: 0 });
}

/** `kubeadm init phase control-plane` replaces manifests without asking, and the kubelet does the rest. */
export function writeControlPlane(call: Call, phase: string): void {
  const { node, args, say } = call;
  const command = `init phase control-plane ${phase}`;
  if (args[0]) throw new KubeadmError(`unknown command ${JSON.stringify(args[0])} for "kubeadm ${command}"`);
  const components = phase === 'all' ? COMPONENTS : [`kube-${phase}`];
  if (!components.every((component) => component in node.manifests()))
    throw new NotSimulatedError('tool', `kubeadm ${command} on this node`, 'Run it on a control plane node.');
  if (components.includes('kube-apiserver')) expectStackedEtcd(call, command);
  const choices = clusterChoices(call);
  const version = choices.flags.get('kubernetes-version');
  const release = version === undefined ? node.release() : version.replace(/^v?/, 'v');
  const possible = { ...possibleValues(call), 'kubernetes-version': [node.release(), ...VERSIONS] };
  expectSimulatedValues({ ...call, flags: choices.flags }, command, possible);
  if (phase === 'all') say(`[control-plane] Using manifest folder "${MANIFESTS}"`);
  for (const component of components) {
    say(`[control-plane] Creating static Pod manifest for "${component}"`);
    writeManifest(call, component, withArguments(componentManifest(call, component, release), component, choices));
  }
  if (components.some((component) => lacksPodNetwork(component, choices)))
    say('[simulator] No Pod network was given. On a real cluster, new nodes would now get no range of Pod addresses.');
}

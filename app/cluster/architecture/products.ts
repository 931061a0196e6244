// The only products that are known by name. Everything else is read from Pods, Leases and Nodes alone.
import type { ComponentName } from '../../contracts/lab/view.ts';
import type { Node, Pod } from '../../contracts/k8s/index.ts';
import { argumentsOf } from './pods.ts';

const appOf = ({ metadata }: Pod): string | undefined => metadata?.labels?.['k8s-app'];

/** They can do kube-proxy's job. */
export const PROXY_REPLACEMENTS: readonly { readonly name: string; readonly runsIn: (pod: Pod) => boolean }[] = [
  // Cilium's guide "Kubernetes Without kube-proxy". GKE's anetd has the same label.
  { name: 'Cilium', runsIn: (pod) => appOf(pod) === 'cilium' },
  // kube-router's daemonset folder and pkg/options: the Service proxy is on unless it is turned off.
  {
    name: 'kube-router',
    runsIn: (pod) => appOf(pod) === 'kube-router' && !argumentsOf(pod).includes('--run-service-proxy=false'),
  },
  // OpenShift's two network plugins, by the DaemonSets of its cluster-network-operator.
  {
    name: 'OpenShift SDN',
    runsIn: ({ metadata }) => metadata?.namespace === 'openshift-sdn' && metadata.labels?.['app'] === 'sdn',
  },
  { name: 'OVN', runsIn: ({ metadata }) => metadata?.labels?.['app'] === 'ovnkube-node' },
];

/** One program that contains the components: docs.k3s.io/architecture and /installation/server-roles. */
export const K3S = 'k3s';
const K3S_SWITCHES: Partial<Record<ComponentName, string>> = {
  'kube-apiserver': '--disable-apiserver',
  etcd: '--disable-etcd',
  'kube-scheduler': '--disable-scheduler',
  'kube-controller-manager': '--disable-controller-manager',
  'cloud-controller-manager': '--disable-cloud-controller',
  'kube-proxy': '--disable-kube-proxy',
};

export const runsK3s = ({ status }: Node): boolean => /[+-]k3s/.test(status?.nodeInfo?.kubeletVersion ?? '');

/** Undefined: the node does not tell. k3s's pkg/nodeconfig lists the flags as JSON, each value as an item of its own. */
export function isDisabledInK3s(component: ComponentName, { metadata }: Node): boolean | undefined {
  const flags = metadata?.annotations?.['k3s.io/node-args'];
  return flags === undefined
    ? undefined
    : new RegExp(`"${K3S_SWITCHES[component]}(=true)?"(?!,\\s*"false")`).test(flags);
}

import { notSimulatedMessage } from '../../../shared/not-simulated-message.ts';
import type { RequestInfo } from '../interfaces.ts';

/** ConfigMaps that kubeadm creates in every real cluster, and what to do without them. */
const ABSENT_CONFIG_MAPS: Readonly<Record<string, string>> = {
  'kube-system/kubelet-config': 'Edit /var/lib/kubelet/config.yaml on each node instead.',
  'kube-public/cluster-info': "Nodes join without it. Your kubeconfig has the server's address and its CA.",
};

/** A warning for a "not found" that a real cluster would not answer. */
export function absentObjectWarning({ group, resource, namespace, name }: RequestInfo): string | undefined {
  const remedy = group === '' && resource === 'configmaps' && ABSENT_CONFIG_MAPS[`${namespace}/${name}`];
  return remedy ? notSimulatedMessage({ kind: 'limit', what: `kubeadm's ConfigMap ${name}`, remedy }) : undefined;
}

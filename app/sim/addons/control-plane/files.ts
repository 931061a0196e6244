import { createPublicKey } from 'node:crypto';
import { kubeconfigText } from '../../apiserver/pki/kubeconfig.ts';
import type { ClusterCertificates } from '../../apiserver/pki/pki.ts';
import type { NodeRole } from '../../kubelet/node-status/node-status.ts';
import { API_LOAD_BALANCER } from '../../machinery/network/api-endpoint.ts';
import { apiServerClientFiles, etcdCertificateFiles } from './etcd-certificates.ts';
import { certificateAlsoFor } from './kubeadm/issue.ts';

const PKI = '/etc/kubernetes/pki';

export interface InstalledFilesOptions {
  readonly config: { readonly name: string; readonly role: NodeRole; readonly address: string };
  /** The host of the load balancer, or of the only API server. */
  readonly endpoint: string;
  readonly certificates: ClusterCertificates;
  /** PEM: signs tokens of service accounts. */
  readonly tokenKey: string;
}

/** What kubeadm leaves in /etc/kubernetes beside the manifests. models cmd/kubeadm: phases certs, kubeconfig */
export function installedFiles({
  config,
  endpoint,
  certificates,
  tokenKey,
}: InstalledFilesOptions): Record<string, string> {
  const { authority, server, admin } = certificates;
  const url = `https://${endpoint}:6443`;
  // A control plane node's components use its own server, which is never older than they are during an upgrade.
  const nearest = config.role === 'control-plane' ? `https://${config.address}:6443` : url;
  const files: Record<string, string> = {
    [`${PKI}/ca.crt`]: authority.certificate,
    '/etc/kubernetes/kubelet.conf': kubeletKubeconfig(nearest, authority.certificate),
  };
  if (config.role === 'worker') return files;
  const etcd = etcdCertificateFiles(authority, config);
  if (config.role === 'etcd') return { ...files, ...etcd };
  return {
    ...files,
    ...etcd,
    '/etc/kubernetes/admin.conf': kubeconfigText(url, certificates, 'kubernetes'),
    '/root/.kube/config': kubeconfigText(url, certificates, 'kubernetes'),
    '/etc/kubernetes/super-admin.conf': kubeconfigText(url, certificates, 'kubernetes', {
      name: 'kubernetes-super-admin',
      keys: certificates.superAdmin ?? admin,
    }),
    '/etc/kubernetes/scheduler.conf': kubeconfigText(nearest, certificates, 'kubernetes', {
      name: 'system:kube-scheduler',
      keys: certificates.scheduler ?? admin,
    }),
    '/etc/kubernetes/controller-manager.conf': kubeconfigText(nearest, certificates, 'kubernetes', {
      name: 'system:kube-controller-manager',
      keys: certificates.controllerManager ?? admin,
    }),
    [`${PKI}/ca.key`]: authority.key,
    [`${PKI}/sa.key`]: tokenKey,
    [`${PKI}/sa.pub`]: createPublicKey(tokenKey).export({ type: 'spki', format: 'pem' }).toString(),
    ...apiServerClientFiles(authority),
    [`${PKI}/apiserver.crt`]:
      endpoint === API_LOAD_BALANCER.name
        ? certificateAlsoFor(authority, server.certificate, [config, API_LOAD_BALANCER])
        : server.certificate,
    [`${PKI}/apiserver.key`]: server.key,
  };
}

function kubeletKubeconfig(server: string, authority: string): string {
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${Buffer.from(authority).toString('base64')}
    server: ${server}
  name: default-cluster
contexts:
- context:
    cluster: default-cluster
    namespace: default
    user: default-auth
  name: default-context
current-context: default-context
kind: Config
preferences: {}
users:
- name: default-auth
  user:
    client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem
    client-key: /var/lib/kubelet/pki/kubelet-client-current.pem
`;
}

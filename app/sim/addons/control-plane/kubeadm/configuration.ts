import semver from 'semver';
import { configMaps } from '../../../client/resource-types.ts';
import { KUBELET_CONFIG } from '../../../kubelet/configuration/default-config.ts';
import { ifNotFound, KubeadmError, type Call } from './call.ts';
import { INITIAL_RELEASE } from '../../../../contracts/kubernetes.ts';

interface Choices {
  /** The `host:port` that all control plane nodes share. */
  readonly endpoint?: string | undefined;
  readonly release?: string;
  readonly hasPodSubnet?: boolean;
}

export const clusterConfigurationText = ({
  endpoint,
  release = INITIAL_RELEASE,
  hasPodSubnet = true,
}: Choices): string =>
  `apiServer: {}
apiVersion: kubeadm.k8s.io/v1beta4
caCertificateValidityPeriod: 87600h0m0s
certificateValidityPeriod: 8760h0m0s
certificatesDir: /etc/kubernetes/pki
clusterName: kubernetes${endpoint ? `\ncontrolPlaneEndpoint: ${endpoint}` : ''}
controllerManager: {}
dns: {}
encryptionAlgorithm: RSA-2048
etcd:
  local:
    dataDir: /var/lib/etcd
imageRepository: registry.k8s.io
kind: ClusterConfiguration
kubernetesVersion: ${release}
networking:
  dnsDomain: cluster.local${hasPodSubnet ? '\n  podSubnet: 10.244.0.0/16' : ''}
  serviceSubnet: 10.96.0.0/16
proxy: {}
scheduler: {}
`;

/** What `kubeadm init` notes down for those who come later. models cmd/kubeadm/app/phases/uploadconfig */
export const kubeadmConfiguration = (choices: Choices): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'kubeadm-config', namespace: 'kube-system' },
  data: { ClusterConfiguration: clusterConfigurationText(choices) },
});

/** The settings that every kubelet gets when it joins or is upgraded. models cmd/kubeadm/app/phases/kubelet: CreateConfigMap */
export const kubeletConfiguration = (kubelet = KUBELET_CONFIG): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'kubelet-config', namespace: 'kube-system' },
  data: { kubelet },
});

/** What a machine without credentials may read, to find the cluster. models cmd/kubeadm/app/phases/bootstraptoken/clusterinfo */
export const clusterInfo = (endpoint: string, authority: string): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'cluster-info', namespace: 'kube-public' },
  data: {
    kubeconfig: `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${Buffer.from(authority).toString('base64')}
    server: https://${endpoint}
  name: ""
contexts: null
current-context: ""
kind: Config
users: null
`,
  },
});

/** A cluster that an earlier version saved may have no `kubelet-config`. Its kubelets then have the default settings. */
export async function readKubeletConfiguration({ client, process }: Call): Promise<string> {
  const stored = await client.get(configMaps, 'kube-system', 'kubelet-config').catch(ifNotFound);
  if (!stored && !process.world.machine.earlierRelease)
    throw new KubeadmError(
      'could not download the kubelet configuration from ConfigMap "kubelet-config": configmaps "kubelet-config" not found',
    );
  return stored?.data?.['kubelet'] ?? KUBELET_CONFIG;
}

export async function readClusterConfiguration(
  { client, say }: Call,
  phase = 'upgrade',
): Promise<{ text: string; release: string }> {
  say(`[${phase}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`);
  const { data } = await client.get(configMaps, 'kube-system', 'kubeadm-config');
  const text = data?.['ClusterConfiguration'] ?? '';
  const version = semver.valid(/^kubernetesVersion: *["']?([\w.-]+)/m.exec(text)?.[1]);
  if (!version) throw new KubeadmError('the kubeadm-config ConfigMap has no valid kubernetesVersion');
  return { text, release: `v${version}` };
}

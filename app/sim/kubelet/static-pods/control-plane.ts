import type { Pod } from '../../../contracts/k8s/index.ts';
import { SYSTEM_IMAGES } from '../../machinery/nodes/releases.ts';
import { kubeadmProbes } from './probes.ts';

/** A machine with a member of etcd. */
export interface EtcdMachine {
  readonly name: string;
  readonly address: string;
  readonly role?: string;
}

function pod(
  name: string,
  image: string,
  command: readonly string[],
  cpu: string,
  annotations: object = {},
  memory?: string,
  volumes: Readonly<Record<string, readonly [path: string, type: string]>> = {},
  probedHost?: string,
): object {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: 'kube-system',
      labels: { component: name, tier: 'control-plane' },
      ...(Object.keys(annotations).length > 0 ? { annotations } : {}),
    },
    spec: {
      containers: [
        {
          name,
          image,
          command,
          imagePullPolicy: 'IfNotPresent',
          ...kubeadmProbes(name, probedHost),
          resources: { requests: { cpu, ...(memory ? { memory } : {}) } },
          ...(Object.keys(volumes).length > 0
            ? {
                volumeMounts: Object.entries(volumes).map(([volume, [path]]) => ({
                  mountPath: path,
                  name: volume,
                  ...(name === 'etcd' ? {} : { readOnly: true }),
                })),
              }
            : {}),
        },
      ],
      hostNetwork: true,
      priority: 2_000_001_000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      ...(Object.keys(volumes).length > 0
        ? {
            volumes: Object.entries(volumes).map(([volume, [path, type]]) => ({
              hostPath: { path, type },
              name: volume,
            })),
          }
        : {}),
    },
  };
}

const clientUrl = ({ address }: EtcdMachine): string => `https://${address}:2379`;
const peerUrl = ({ address }: EtcdMachine): string => `https://${address}:2380`;

/** A member among all members. models kubeadm: phases/etcd */
export function etcdManifest(machine: EtcdMachine, members: readonly EtcdMachine[]): object {
  const command = [
    'etcd',
    `--advertise-client-urls=${clientUrl(machine)}`,
    '--cert-file=/etc/kubernetes/pki/etcd/server.crt',
    '--client-cert-auth=true',
    '--data-dir=/var/lib/etcd',
    `--initial-advertise-peer-urls=${peerUrl(machine)}`,
    `--initial-cluster=${members.map((member) => `${member.name}=${peerUrl(member)}`).join(',')}`,
    '--key-file=/etc/kubernetes/pki/etcd/server.key',
    `--listen-client-urls=https://127.0.0.1:2379,${clientUrl(machine)}`,
    `--listen-peer-urls=${peerUrl(machine)}`,
    `--name=${machine.name}`,
    '--trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt',
  ];
  return pod(
    'etcd',
    SYSTEM_IMAGES.etcd,
    command,
    '100m',
    { 'kubeadm.kubernetes.io/etcd.advertise-client-urls': clientUrl(machine) },
    '100Mi',
    {
      'etcd-data': ['/var/lib/etcd', 'DirectoryOrCreate'],
      'etcd-certs': ['/etc/kubernetes/pki/etcd', 'DirectoryOrCreate'],
    },
  );
}

/** The manifests that kubeadm leaves in /etc/kubernetes/manifests of the control-plane node. */
export function controlPlaneManifests(
  machine: EtcdMachine,
  members: readonly EtcdMachine[],
): Readonly<Record<string, object>> {
  const { address } = machine;
  const isExternal = members.some(({ role }) => role === 'etcd');
  const etcdServers = isExternal ? members.map(clientUrl).join(',') : 'https://127.0.0.1:2379';
  return {
    etcd: etcdManifest(machine, members),
    'kube-apiserver': pod(
      'kube-apiserver',
      SYSTEM_IMAGES.apiServer,
      [
        'kube-apiserver',
        `--advertise-address=${address}`,
        '--allow-privileged=true',
        '--authorization-mode=Node,RBAC',
        '--client-ca-file=/etc/kubernetes/pki/ca.crt',
        '--enable-admission-plugins=NodeRestriction',
        '--enable-bootstrap-token-auth=true',
        '--etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt',
        '--etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt',
        '--etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key',
        `--etcd-servers=${etcdServers}`,
        '--kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt',
        '--kubelet-client-key=/etc/kubernetes/pki/apiserver-kubelet-client.key',
        '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
        '--secure-port=6443',
        '--service-account-issuer=https://kubernetes.default.svc.cluster.local',
        '--service-cluster-ip-range=10.96.0.0/16',
        '--tls-cert-file=/etc/kubernetes/pki/apiserver.crt',
        '--tls-private-key-file=/etc/kubernetes/pki/apiserver.key',
      ],
      '250m',
      { 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': `${address}:6443` },
      undefined,
      {
        'ca-certs': ['/etc/ssl/certs', 'DirectoryOrCreate'],
        'k8s-certs': ['/etc/kubernetes/pki', 'DirectoryOrCreate'],
      },
      address,
    ),
    'kube-controller-manager': pod(
      'kube-controller-manager',
      SYSTEM_IMAGES.controllerManager,
      [
        'kube-controller-manager',
        '--allocate-node-cidrs=true',
        '--authentication-kubeconfig=/etc/kubernetes/controller-manager.conf',
        '--authorization-kubeconfig=/etc/kubernetes/controller-manager.conf',
        '--bind-address=127.0.0.1',
        '--client-ca-file=/etc/kubernetes/pki/ca.crt',
        '--cluster-cidr=10.244.0.0/16',
        '--cluster-name=kubernetes',
        '--cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt',
        '--cluster-signing-key-file=/etc/kubernetes/pki/ca.key',
        '--controllers=*,bootstrapsigner,tokencleaner',
        '--kubeconfig=/etc/kubernetes/controller-manager.conf',
        '--leader-elect=true',
        '--root-ca-file=/etc/kubernetes/pki/ca.crt',
        '--service-account-private-key-file=/etc/kubernetes/pki/sa.key',
        '--service-cluster-ip-range=10.96.0.0/16',
        '--use-service-account-credentials=true',
      ],
      '200m',
      {},
      undefined,
      {
        'ca-certs': ['/etc/ssl/certs', 'DirectoryOrCreate'],
        'k8s-certs': ['/etc/kubernetes/pki', 'DirectoryOrCreate'],
        kubeconfig: ['/etc/kubernetes/controller-manager.conf', 'FileOrCreate'],
      },
    ),
    'kube-scheduler': pod(
      'kube-scheduler',
      SYSTEM_IMAGES.scheduler,
      [
        'kube-scheduler',
        '--authentication-kubeconfig=/etc/kubernetes/scheduler.conf',
        '--authorization-kubeconfig=/etc/kubernetes/scheduler.conf',
        '--bind-address=127.0.0.1',
        '--kubeconfig=/etc/kubernetes/scheduler.conf',
        '--leader-elect=true',
      ],
      '100m',
      {},
      undefined,
      { kubeconfig: ['/etc/kubernetes/scheduler.conf', 'FileOrCreate'] },
    ),
  };
}

/** The command line that kubeadm gives a component. */
export function defaultCommand(component: string, machine: EtcdMachine): readonly string[] {
  const { spec } = controlPlaneManifests(machine, [machine])[component] as Pod;
  return spec?.containers[0]?.command ?? [];
}

const GROUP = 'rbac.authorization.k8s.io';
const JOINING = 'system:bootstrappers:kubeadm:default-node-token';
const REQUESTS = 'system:certificates.k8s.io:certificatesigningrequests';

interface Subject {
  readonly kind: 'Group' | 'User';
  readonly name: string;
}

const group = (name: string): Subject => ({ kind: 'Group', name });
const ANONYMOUS: Subject = { kind: 'User', name: 'system:anonymous' };

function bind(name: string, role: string, subject: Subject): object {
  return {
    apiVersion: `${GROUP}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name },
    roleRef: { apiGroup: GROUP, kind: 'ClusterRole', name: role },
    subjects: [{ ...subject, apiGroup: GROUP }],
  };
}

/** A Role for one object, and its binding. */
function letRead(
  name: string,
  resource: string,
  object: string,
  subjects: readonly Subject[],
  namespace = 'kube-system',
): object[] {
  const metadata = { name, namespace };
  return [
    {
      apiVersion: `${GROUP}/v1`,
      kind: 'Role',
      metadata,
      rules: [{ verbs: ['get'], apiGroups: [''], resources: [resource], resourceNames: [object] }],
    },
    {
      apiVersion: `${GROUP}/v1`,
      kind: 'RoleBinding',
      metadata: { ...metadata },
      roleRef: { apiGroup: GROUP, kind: 'Role', name },
      subjects: subjects.map((subject) => ({ ...subject, apiGroup: GROUP })),
    },
  ];
}

/**
 * Whom `kubeadm init` lets do what: its administrator, who may be shut out by taking this away (the super-administrator may not),
 * and machines that join. models cmd/kubeadm/app/phases: kubeconfig, bootstraptoken, uploadconfig, kubelet
 */
export const KUBEADM_ACCESS: readonly object[] = [
  bind('kubeadm:cluster-admins', 'cluster-admin', group('kubeadm:cluster-admins')),
  bind('kubeadm:apiserver-kubelet-client', 'system:kubelet-api-admin', {
    kind: 'User',
    name: 'kube-apiserver-kubelet-client',
  }),
  bind('kubeadm:kubelet-bootstrap', 'system:node-bootstrapper', group(JOINING)),
  bind('kubeadm:node-autoapprove-bootstrap', `${REQUESTS}:nodeclient`, group(JOINING)),
  bind('kubeadm:node-autoapprove-certificate-rotation', `${REQUESTS}:selfnodeclient`, group('system:nodes')),
  {
    apiVersion: `${GROUP}/v1`,
    kind: 'ClusterRole',
    metadata: { name: 'kubeadm:get-nodes' },
    rules: [{ verbs: ['get'], apiGroups: [''], resources: ['nodes'] }],
  },
  bind('kubeadm:get-nodes', 'kubeadm:get-nodes', group(JOINING)),
  ...letRead('kubeadm:nodes-kubeadm-config', 'configmaps', 'kubeadm-config', [JOINING, 'system:nodes'].map(group)),
];

/** Who may read `kubelet-config` and `cluster-info`. */
export const JOINING_ACCESS: readonly object[] = [
  ...letRead('kubeadm:kubelet-config', 'configmaps', 'kubelet-config', ['system:nodes', JOINING].map(group)),
  ...letRead('kubeadm:bootstrap-signer-clusterinfo', 'configmaps', 'cluster-info', [ANONYMOUS], 'kube-public'),
];

/** Added by `--upload-certs`. */
export const CERTIFICATES_ACCESS = letRead('kubeadm:kubeadm-certs', 'secrets', 'kubeadm-certs', [group(JOINING)]);

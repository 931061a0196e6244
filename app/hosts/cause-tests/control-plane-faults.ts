/** A fault of the control plane node. Both scripts run in its shell, and the cure is what Why advises. */
export interface ControlPlaneFault {
  readonly inject: readonly string[];
  readonly says: RegExp;
  readonly cure: string;
  /** What kubectl prints meanwhile. Absent: it works, and Why is asked about a new Pod. */
  readonly error?: string;
}

const REFUSED = 'The connection to the server 127.0.0.1:6443 was refused - did you specify the right host or port?';
const FORBIDDEN =
  'Error from server (Forbidden): pods is forbidden: User "kubernetes-admin" cannot list resource "pods" in API group "" in the namespace "default"';
const ETCDCTL = 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key';
const RESTORE = `${ETCDCTL} snapshot save /opt/backup.db && etcdutl --data-dir /var/lib/restored snapshot restore /opt/backup.db`;
const inFolder = (line: string): string => `cd /etc/kubernetes/manifests; ${line}`;
const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';

export const CONTROL_PLANE_FAULTS: Readonly<Record<string, ControlPlaneFault>> = {
  'a kubelet that is not enabled': {
    inject: ['systemctl disable kubelet; reboot'],
    error: REFUSED,
    says: /kubelet on control-plane is stopped.*systemctl enable --now kubelet/,
    cure: 'systemctl enable --now kubelet',
  },
  'a container runtime that is not enabled': {
    inject: ['systemctl disable containerd; reboot'],
    error: REFUSED,
    says: /container runtime on control-plane is stopped.*systemctl enable --now containerd/,
    cure: 'systemctl enable --now containerd',
  },
  'a container runtime without its CRI plugin': {
    inject: [`echo 'disabled_plugins = ["cri"]' > /etc/containerd/config.toml; reboot`],
    error: REFUSED,
    says: /container runtime on control-plane runs, but .*disabled_plugins/,
    cure: 'rm /etc/containerd/config.toml; systemctl restart containerd',
  },
  'a kubelet that cannot start after a reboot': {
    inject: [`mv ${KUBELET_CONFIG} /root; reboot`],
    error: REFUSED,
    says: /kubelet on control-plane fails to start: .*config\.yaml/,
    cure: `mv /root/config.yaml ${KUBELET_CONFIG}`,
  },
  'a wrong staticPodPath': {
    inject: [`sed -i s,kubernetes/manifests,kubernetes/pods, ${KUBELET_CONFIG}; systemctl restart kubelet`],
    error: REFUSED,
    says: /staticPodPath .* is \/etc\/kubernetes\/pods/,
    cure: `sed -i s,kubernetes/pods,kubernetes/manifests, ${KUBELET_CONFIG}; systemctl restart kubelet`,
  },
  'a manifest that was moved away': {
    inject: [inFolder('mv etcd.yaml /root')],
    error: REFUSED,
    says: /No manifest on control-plane defines the static Pod etcd/,
    cure: inFolder('mv /root/etcd.yaml .'),
  },
  'a manifest that is no Pod': {
    inject: [inFolder('sed -i "s/^kind: Pod/kind: Pdo/" kube-apiserver.yaml')],
    error: REFUSED,
    says: /rejects the manifest of kube-apiserver: .*Pdo/,
    cure: inFolder('sed -i s/Pdo/Pod/ kube-apiserver.yaml'),
  },
  'a backup among the manifests': {
    inject: [
      inFolder('sed -i "s/- kube-scheduler$/- kube-sheduler/" kube-scheduler.yaml'),
      inFolder('cp kube-scheduler.yaml kube-scheduler.yaml.bak; sed -i s/sheduler/scheduler/ kube-scheduler.yaml'),
    ],
    says: /runs this Pod from .*kube-scheduler\.yaml\.bak/,
    cure: inFolder('mv kube-scheduler.yaml.bak /root'),
  },
  'a data directory without a volume': {
    inject: [RESTORE, inFolder('sed -i s,data-dir=/var/lib/etcd,data-dir=/var/lib/restored, etcd.yaml')],
    error: FORBIDDEN,
    says: /etcd has none of .*--data-dir is \/var\/lib\/restored, where its container mounts no/,
    cure: inFolder(
      'sed -i -e s,=/var/lib/restored,=/var/lib/etcd, -e "s,path: /var/lib/etcd,path: /var/lib/restored," etcd.yaml',
    ),
  },
  'a volume on an empty directory': {
    inject: [inFolder('sed -i "s,path: /var/lib/etcd,path: /var/lib/typo," etcd.yaml')],
    error: FORBIDDEN,
    says: /etcd has none of .*directory \/var\/lib\/typo/,
    cure: inFolder('sed -i s,/var/lib/typo,/var/lib/etcd, etcd.yaml'),
  },
};

// Components that are broken, and not switched off. Each was tried on kind too. They are only played alone.
import { resaved, relabelled } from './failed-repairs.ts';
import { CONTROL_PLANE, NEEDS_API, type Fault, type Line } from './faults.ts';

const PKI = '/etc/kubernetes/pki';
const MANAGER_CONFIG = '/etc/kubernetes/controller-manager.conf';
const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';
const API_SERVER = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const ETCD = '/etc/kubernetes/manifests/etcd.yaml';
const ETCDCTL = `etcdctl --cacert ${PKI}/etcd/ca.crt --cert ${PKI}/etcd/server.crt --key ${PKI}/etcd/server.key`;
const MORE_PODS = 'kubectl scale deployment shop --replicas=4';
const NEW_PROXY =
  'kubectl delete pod -n kube-system -l k8s-app=kube-proxy --field-selector spec.nodeName=worker-2 --wait=false';

const onPlane = (run: string): Line => ({ node: CONTROL_PLANE, run });
const endContainer = (name: string): Line => onPlane(`crictl stop $(crictl ps --name ${name} -q)`);
const bindScheduler = (user: string): Line =>
  `kubectl create clusterrolebinding ${user} --clusterrole=system:kube-scheduler --user=${user}`;
const proxyPort = (from: number, to: number): Line =>
  `kubectl get configmap kube-proxy -n kube-system -o yaml | sed s/:${from}/:${to}/ | kubectl replace -f -`;

const EXPIRE_MANAGER = [
  `grep client-key-data ${MANAGER_CONFIG} | awk '{ print $2 }' | base64 -d > /root/old.key`,
  'openssl req -new -key /root/old.key -subj /CN=system:kube-controller-manager -addext extendedKeyUsage=clientAuth -out /root/old.csr',
  `openssl x509 -req -in /root/old.csr -CA ${PKI}/ca.crt -CAkey ${PKI}/ca.key -copy_extensions copy -days 0 -out /root/old.crt`,
  `sed -i "s#client-certificate-data:.*#client-certificate-data: $(base64 -w0 /root/old.crt)#" ${MANAGER_CONFIG}`,
].join('; ');

export const BROKEN_COMPONENTS: readonly Fault[] = [
  {
    id: 'scheduler-binding',
    lines: ['kubectl delete clusterrolebinding system:kube-scheduler --wait=false', MORE_PODS],
    failedRepair: bindScheduler('kube-scheduler'),
    repair: bindScheduler('system:kube-scheduler'),
    blames: /^kube-scheduler\|/,
    reason: /lacks a permission.*Its log says: .*forbidden/,
    locksOut: 'kube-scheduler',
    places: [CONTROL_PLANE],
  },
  {
    id: 'manager-certificate',
    lines: [onPlane(EXPIRE_MANAGER), { wait: 2 }, endContainer('kube-controller-manager'), { wait: 5 }, MORE_PODS],
    failedRepair: onPlane('kubeadm certs renew controller-manager.conf'),
    repair: endContainer('kube-controller-manager'),
    blames: /^kube-controller-manager\|/,
    reason: /does not accept the credential.*Its log says: .*(Unauthorized|provide credentials)/,
    silences: 'kube-controller-manager',
    locksOut: 'kube-controller-manager',
    places: [CONTROL_PLANE],
  },
  {
    id: 'proxy-port',
    lines: [proxyPort(6443, 6444), NEW_PROXY, { wait: 10 }, MORE_PODS],
    failedRepair: proxyPort(6444, 6443),
    repair: NEW_PROXY,
    blames: /^kube-proxy\/worker-2\|/,
    reason: /no API server answers.*Its log says: .*:6444/,
    locksOut: 'kube-proxy/worker-2',
    places: ['kube-proxy/worker-2'],
  },
  {
    id: 'cni-program',
    lines: [{ node: 'worker-2', run: 'mv /opt/cni/bin/ptp /root/' }, MORE_PODS],
    failedRepair: { node: 'worker-2', run: 'cp /root/ptp /opt/cni/bin/ptp.old' },
    repair: { node: 'worker-2', run: 'mv /root/ptp /opt/cni/bin/' },
    blames: /\|Pod\/shop-/,
    reason: /failed to find plugin "ptp"/,
    places: ['worker-2'],
  },
  {
    id: 'plane-kubelet',
    lines: [
      onPlane(`sed -i s/ca.crt/root.crt/ ${KUBELET_CONFIG}; systemctl restart kubelet`),
      endContainer('kube-apiserver'),
    ],
    failedRepair: resaved(CONTROL_PLANE, KUBELET_CONFIG),
    repair: onPlane(`sed -i s/root.crt/ca.crt/ ${KUBELET_CONFIG}`),
    blames: /^kubelet\/control-plane\|/,
    reason: /unable to load client CA file.*root\.crt/,
    stops: 'kube-apiserver',
    mayStop: new RegExp(`${NEEDS_API.source}|^kubelet/control-plane$`),
    endsCommands: true,
    places: [CONTROL_PLANE],
    shownIn: { node: CONTROL_PLANE, part: 'setup' },
  },
  {
    id: 'etcd-address',
    lines: [onPlane(`sed -i s/:2379/:2397/ ${API_SERVER}`), { wait: 25 }],
    failedRepair: relabelled(CONTROL_PLANE, API_SERVER),
    repair: onPlane(`sed -i s/:2397/:2379/ ${API_SERVER}`),
    blames: /^kube-apiserver\|/,
    reason: /2397.*refused/,
    stops: 'kube-apiserver',
    mayStop: NEEDS_API,
    endsCommands: true,
    places: [CONTROL_PLANE],
  },
  {
    id: 'etcd-quota',
    lines: [onPlane(`sed -i 's/^    - etcd$/&\\n    - --quota-backend-bytes=100000/' ${ETCD}`), { wait: 25 }],
    failedRepair: onPlane(`sed -i /quota-backend-bytes/d ${ETCD}`),
    repair: onPlane(`${ETCDCTL} alarm disarm`),
    blames: /^etcd\|/,
    reason: /alarm NOSPACE/,
    // Nobody can renew a Lease.
    mayStop: /scheduler|manager|kubelet/,
    endsCommands: true,
    places: [CONTROL_PLANE],
  },
];

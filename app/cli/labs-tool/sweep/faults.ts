// What the sweep breaks. Each fault says what is true of it, so that no speaker has to be asked.
import type { NodePart } from '../../../contracts/explain/inside-node.ts';

/** A command in the learner's terminal, a script on a node, or seconds to wait. */
export type Line = string | { readonly node: string; readonly run: string } | { readonly wait: number };

export interface Fault {
  readonly lines: readonly Line[];
  /** What undoes it. */
  readonly cure?: string;
  /** Matches each root cause that it is to blame for, written as `COMPONENT|KIND/NAME|SUMMARY`. */
  readonly blames?: RegExp;
  /** The component that no longer runs. */
  readonly stops?: string;
  /** The components that may go down with it. */
  readonly mayStop?: RegExp;
  /** kubectl may fail after it, so it comes last. */
  readonly endsCommands?: boolean;
  /** Two faults at one place would hide each other, so they are not combined. */
  readonly places: readonly string[];
  /** The part of a node that has to show it. */
  readonly shownIn?: { readonly node: string; readonly part: NodePart };
  /** The log of its container gives the reason. */
  readonly isLogged?: boolean;
}

export const CONTROL_PLANE = 'control-plane';
export const WORKERS = ['worker-1', 'worker-2'] as const;

export const AGENTS = ['kubelet', 'container-runtime', 'kube-proxy'];
export const STATIC_PODS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
/** Without a store there is no API server, and without that the elected components lose their Leases and exit. */
const NEEDS_API = /^(kube-apiserver|kube-scheduler|(kube|cloud)-controller-manager)$/;
const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';

const servesApi = (component: string): boolean => component === 'etcd' || component === 'kube-apiserver';
const agentsOn = (node: string): RegExp => new RegExp(`/${node}$`);

function ofComponent(id: string): Omit<Fault, 'lines'> {
  const [name = '', node] = id.split('/');
  return {
    blames: new RegExp(`^${id}\\|`),
    stops: id,
    places: [node ? id : CONTROL_PLANE, ...(node && name !== 'kube-proxy' ? [node] : [])],
    ...(servesApi(id) && { mayStop: NEEDS_API, endsCommands: true }),
    ...(node && { shownIn: { node, part: name === 'kube-proxy' ? 'network' : 'pods' } }),
  };
}

export const switchedOff = (id: string): Fault => ({
  ...ofComponent(id),
  lines: [`lab component stop ${id}`],
  cure: `lab component start ${id}`,
});

export const poweredOff = (node: string): Fault => ({
  lines: [`lab node stop ${node}`],
  cure: `lab node start ${node}`,
  blames: new RegExp(`^node/${node}\\|`),
  places: [node, `kube-proxy/${node}`],
  ...(node === CONTROL_PLANE
    ? { stops: 'kube-apiserver', mayStop: /^[^/]+$|\/control-plane$/, endsCommands: true }
    : { stops: `kubelet/${node}`, mayStop: agentsOn(node) }),
});

export const cut = (...nodes: string[]): Fault => ({
  lines: [`lab network cut ${nodes.join(' ')}`],
  cure: 'lab network heal',
  blames: /\|The network is cut/,
  places: ['network'],
});

function manifestFaults(name: string): Fault[] {
  const file = `/etc/kubernetes/manifests/${name}.yaml`;
  const scripts = [
    `mv ${file} /root/`,
    `echo 'spec: [' >> ${file}`,
    `sed -i 's/^    - ${name}$/    - ${name}x/' ${file}`,
    `sed -i 's/^    - ${name}$/&\\n    - --no-such-flag=1/' ${file}`,
  ];
  return scripts.map((run) => ({
    ...ofComponent(name),
    // The kubelet reads its manifests every 20 seconds.
    lines: [{ node: CONTROL_PLANE, run }, { wait: 25 }],
    blames: new RegExp(`^${name}\\||\\|Pod/${name}-|(static Pod|manifest of) ${name}\\b`),
    shownIn: { node: CONTROL_PLANE, part: 'setup' },
    // A kubelet keeps the Pod of a manifest that it can no longer parse, for as long as it runs.
    ...(run.startsWith('echo') && { stops: undefined, mayStop: servesApi(name) ? /^[^/]+$/ : new RegExp(`^${name}$`) }),
  }));
}

function fileFaults(node: string): Fault[] {
  const inSetup = (run: string, more: Partial<Fault>): Fault => ({
    lines: [{ node, run }],
    places: [node],
    shownIn: { node, part: 'setup' },
    ...more,
  });
  const ofUnit = (name: string, run: string): Fault =>
    inSetup(run, { blames: new RegExp(`^${name}/${node}\\|`), stops: `${name}/${node}` });
  const ofKubelet = (run: string): Fault => ofUnit('kubelet', `${run}; systemctl restart kubelet`);
  const ofNetwork = (run: string): Fault => inSetup(run, { blames: /network plugin|\bcni\b/i });
  return [
    ofKubelet(`mv ${KUBELET_CONFIG} /root/`),
    ofKubelet(`echo 'maxPods: [5' >> ${KUBELET_CONFIG}`),
    ofKubelet('sed -i s/:6443/:6444/ /etc/kubernetes/kubelet.conf'),
    // The kubelet only warns of a field that it does not know.
    inSetup(`echo 'maxPodz: 5' >> ${KUBELET_CONFIG}; systemctl restart kubelet`, {}),
    ofUnit('container-runtime', "echo '[plugins' >> /etc/containerd/config.toml; systemctl restart containerd"),
    { ...ofUnit('kubelet', 'systemctl disable kubelet; reboot'), mayStop: agentsOn(node) },
    ofNetwork('mv /etc/cni/net.d/* /root/'),
    ofNetwork('echo junk > /etc/cni/net.d/05-bad.conflist'),
  ];
}

const ofService = (line: string): Fault => ({ lines: [line], blames: /\|Service\/shop\|/, places: ['app'] });
const ofPods = (line: string): Fault => ({ lines: [line], blames: /\|Pod\/shop-/, places: ['app'] });
const patch = (kind: string, path: string, value: unknown): string =>
  `kubectl patch ${kind} shop --type=json -p '${JSON.stringify([{ op: 'add', path, value }])}'`;

const APP_FAULTS: readonly Fault[] = [
  ofService('kubectl set selector service shop app=shpo'),
  ofService(patch('service', '/spec/ports/0/targetPort', 8080)),
  {
    ...ofService('kubectl delete service shop --wait=false'),
    blames: /\|Service\/shop\||No Service has/,
    endsCommands: true,
  },
  ofPods('kubectl set image deployment/shop nginx=ngnix:1.27'),
  ofPods(patch('deployment', '/spec/template/spec/containers/0/readinessProbe', { httpGet: { port: 81 } })),
  { lines: ['kubectl create deployment db --image=postgres:16'], blames: /\|Pod\/db-/, places: ['db'], isLogged: true },
  { lines: ['kubectl apply -f deny.json'], blames: /\|NetworkPolicy\/deny\|/, places: ['app'] },
  {
    lines: ['kubectl scale deployment coredns -n kube-system --replicas=0'],
    blames: /\|Deployment\/coredns\|/,
    places: ['dns'],
  },
];

/** A kind is drawn first, so that the many faults of files do not crowd out the few of power. */
export const FAULT_KINDS: readonly (readonly Fault[])[] = [
  [...STATIC_PODS, 'cloud-controller-manager'].map(switchedOff),
  WORKERS.flatMap((node) => AGENTS.map((name) => switchedOff(`${name}/${node}`))),
  [CONTROL_PLANE, ...WORKERS].map(poweredOff),
  [cut('worker-1'), cut('worker-2'), cut(...WORKERS), ...WORKERS.map((node) => cut(node, CONTROL_PLANE))],
  STATIC_PODS.flatMap(manifestFaults),
  WORKERS.flatMap(fileFaults),
  APP_FAULTS,
];

/** What a learner does on any day. None is to blame for anything but what it asks for. */
export const ACTIONS: readonly Pick<Fault, 'lines' | 'blames'>[] = [
  { lines: [] },
  { lines: ['kubectl scale deployment shop --replicas=4'] },
  { lines: ['kubectl scale deployment shop --replicas=1'] },
  { lines: [patch('service', '/spec/ports/0/nodePort', 30_090)] },
  { lines: ['kubectl set env deployment/shop VERSION=2'] },
  { lines: ['kubectl patch deployment shop --patch-file slow-start.json'] },
  { lines: ['kubectl delete pods -l app=shop --wait=false'] },
  { lines: ['kubectl delete pods -n kube-system -l k8s-app=kube-dns --wait=false'] },
  { lines: ['kubectl create job report --image=busybox:1.36 -- sleep 40'] },
  {
    lines: ['kubectl drain worker-2 --pod-selector app=shop --skip-wait-for-delete-timeout=1'],
    blames: /\|Node\/worker-2\|.* is cordoned/,
  },
];

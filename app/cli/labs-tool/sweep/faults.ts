// What the sweep breaks. Each fault says what is true of it, so that no speaker has to be asked.
import type { NodePart } from '../../../contracts/explain/inside-node.ts';
import { SWITCHED_OFF } from '../../../contracts/inspection/node-facts.ts';
import { resaved, labelled, relabelled } from './failed-repairs.ts';

/** A command in the learner's terminal, a script on a node, or seconds to wait. */
export type Line = string | { readonly node: string; readonly run: string } | { readonly wait: number };

export interface Fault extends Effects {
  /** Names its file in `words`. */
  readonly id: string;
  readonly lines: readonly Line[];
  /** An edit that looks like a repair, and after which the fault is still there. */
  readonly failedRepair: Line;
  readonly repair: Line;
}

export interface Effects {
  /** Matches each root cause that it is to blame for, written as `COMPONENT|KIND/NAME|SUMMARY`. */
  readonly blames?: RegExp;
  /** Matches the words of Why's root cause. Absent: no object has a fault that Why could name. */
  readonly reason?: RegExp;
  /** The component that no longer runs. */
  readonly stops?: string;
  /** The components that may go down with it. */
  readonly mayStop?: RegExp;
  /** A component that runs, but cannot do its work because it does not reach the API server. */
  readonly silences?: string;
  /** A component that runs, and that the map must show as refused. */
  readonly locksOut?: string;
  /** kubectl may fail after it, so it comes last. */
  readonly endsCommands?: boolean;
  /** Two faults at one place would hide each other, so they are not combined. */
  readonly places: readonly string[];
  /** The part of a node that has to show it. */
  readonly shownIn?: { readonly node: string; readonly part: NodePart };
  /** The log of its container gives the reason. */
  readonly isLogged?: boolean;
  /** It is in a Pod template, so the old Pods still have it just after the repair. */
  readonly staysInPods?: boolean;
}

export const CONTROL_PLANE = 'control-plane';
export const WORKERS = ['worker-1', 'worker-2'] as const;

export const AGENTS = ['kubelet', 'container-runtime', 'kube-proxy'];
export const STATIC_PODS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
/** Without a store there is no API server, and without that the elected components lose their Leases and exit. */
export const NEEDS_API = /^(kube-apiserver|kube-scheduler|(kube|cloud)-controller-manager)$/;
const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';
const KUBECONFIG = '/etc/kubernetes/kubelet.conf';
const RUNTIME_CONFIG = '/etc/containerd/config.toml';
const CNI = '/etc/cni/net.d';
const JUNK = `${CNI}/05-bad.conflist`;
const ENFORCE = 'pod-security.kubernetes.io/enforce';

const servesApi = (component: string): boolean => component === 'etcd' || component === 'kube-apiserver';
const agentsOn = (node: string): RegExp => new RegExp(`/${node}$`);

function ofComponent(id: string): Effects {
  const [name = '', node] = id.split('/');
  return {
    blames: new RegExp(`^${id}\\|`),
    stops: id,
    places: [node ? id : CONTROL_PLANE, ...(node && name !== 'kube-proxy' ? [node] : [])],
    ...(servesApi(id) && { mayStop: NEEDS_API, endsCommands: true }),
    ...(node && { shownIn: { node, part: name === 'kube-proxy' ? 'network' : 'pods' } }),
  };
}

/** No setting starts a component that is switched off. */
function editOfSettings(id: string): Line {
  const [name = '', node = CONTROL_PLANE] = id.split('/');
  if (STATIC_PODS.includes(name)) return relabelled(node, `${SWITCHED_OFF}/${name}.yaml`);
  if (name === 'kube-proxy') return labelled('configmap kube-proxy -n kube-system');
  if (name === 'cloud-controller-manager') return labelled('service shop');
  return resaved(node, name === 'kubelet' ? KUBELET_CONFIG : RUNTIME_CONFIG);
}

export const switchedOff = (id: string): Fault => ({
  ...ofComponent(id),
  id: `stop-${id.replace('/', '-')}`,
  reason: / is stopped, so /,
  lines: [`lab component stop ${id}`],
  failedRepair: editOfSettings(id),
  repair: `lab component start ${id}`,
});

export const poweredOff = (node: string): Fault => ({
  id: `power-off-${node}`,
  reason: / has no power/,
  lines: [`lab node stop ${node}`],
  // Without a control plane, there is nothing to edit.
  failedRepair: node === CONTROL_PLANE ? 'lab network heal' : labelled(`node ${node}`),
  repair: `lab node start ${node}`,
  blames: new RegExp(`^node/${node}\\|`),
  places: [node, `kube-proxy/${node}`],
  ...(node === CONTROL_PLANE
    ? { stops: 'kube-apiserver', mayStop: /^[^/]+$|\/control-plane$/, endsCommands: true }
    : { stops: `kubelet/${node}`, mayStop: agentsOn(node) }),
});

export const cut = (...nodes: string[]): Fault => ({
  id: `cut-${nodes.join('-from-')}`,
  reason: new RegExp(`${nodes[0]} is cut off`),
  lines: [`lab network cut ${nodes.join(' ')}`],
  failedRepair: labelled(`node ${nodes[0]}`),
  repair: 'lab network heal',
  blames: /\|The network is cut/,
  places: ['network'],
  ...((nodes[1] ?? CONTROL_PLANE) === CONTROL_PLANE && { silences: `kubelet/${nodes[0]}` }),
});

/** A change to a node's files, with the script that undoes it. */
interface Edit extends Partial<Effects> {
  readonly id: string;
  readonly run: string;
  readonly undo: string;
  /** Where the file at fault is afterwards, unless it is the manifest or the kubelet's config.yaml. */
  readonly file?: string;
}

const dropLastLine = (file: string): string => `sed -i '$d' ${file}`;

function manifestFaults(name: string): Fault[] {
  const file = `/etc/kubernetes/manifests/${name}.yaml`;
  const edits: Edit[] = [
    {
      id: 'moved',
      file: `/root/${name}.yaml`,
      run: `mv ${file} /root/`,
      undo: `mv /root/${name}.yaml ${file}`,
      reason: /^No manifest on /,
    },
    { id: 'unparsable', run: `echo 'spec: [' >> ${file}`, undo: dropLastLine(file), reason: /rejects the manifest/ },
    {
      id: 'wrong-command',
      run: `sed -i 's/^    - ${name}$/    - ${name}x/' ${file}`,
      undo: `sed -i 's/- ${name}x$/- ${name}/' ${file}`,
      reason: new RegExp(`${name}x`),
    },
    {
      id: 'unknown-flag',
      run: `sed -i 's/^    - ${name}$/&\\n    - --no-such-flag=1/' ${file}`,
      undo: `sed -i /no-such-flag/d ${file}`,
      reason: /no-such-flag/,
    },
  ];
  return edits.map(({ id, run, undo, reason, file: edited = file }) => ({
    ...ofComponent(name),
    id: `manifest-${name}-${id}`,
    // A real kubelet reads its manifests every 20 seconds.
    lines: [{ node: CONTROL_PLANE, run }, { wait: 25 }],
    failedRepair: relabelled(CONTROL_PLANE, edited),
    repair: { node: CONTROL_PLANE, run: undo },
    blames: new RegExp(`^${name}\\||\\|Pod/${name}-|(static Pod|manifest of) ${name}\\b`),
    reason,
    shownIn: { node: CONTROL_PLANE, part: 'setup' },
  }));
}

function fileFaults(node: string): Fault[] {
  const ofUnit = (name: string): Partial<Effects> => ({
    blames: new RegExp(`^${name}/${node}\\|`),
    stops: `${name}/${node}`,
  });
  const ofNetwork = { blames: /network plugin|\bcni\b/i };
  const restart = 'systemctl restart kubelet';
  // systemd starts a unit that has failed again by itself.
  const edits: Edit[] = [
    {
      id: 'kubelet-config-moved',
      file: '/root/config.yaml',
      run: `mv ${KUBELET_CONFIG} /root/; ${restart}`,
      undo: `mv /root/config.yaml ${KUBELET_CONFIG}`,
      reason: /config\.yaml: no such file/,
      ...ofUnit('kubelet'),
    },
    {
      id: 'kubelet-config-unparsable',
      run: `echo 'maxPods: [5' >> ${KUBELET_CONFIG}; ${restart}`,
      undo: dropLastLine(KUBELET_CONFIG),
      reason: /config\.yaml.*yaml: line/,
      ...ofUnit('kubelet'),
    },
    {
      id: 'kubelet-wrong-server',
      file: KUBECONFIG,
      run: `sed -i s/:6443/:6444/ ${KUBECONFIG}; ${restart}`,
      undo: `sed -i s/:6444/:6443/ ${KUBECONFIG}; ${restart}`,
      reason: /no API server answers.*:6444/,
      ...ofUnit('kubelet'),
    },
    // The kubelet only warns of a field that it does not know.
    {
      id: 'kubelet-unknown-field',
      run: `echo 'maxPodz: 5' >> ${KUBELET_CONFIG}; ${restart}`,
      undo: `${dropLastLine(KUBELET_CONFIG)}; ${restart}`,
    },
    {
      id: 'runtime-config-unparsable',
      file: RUNTIME_CONFIG,
      run: `echo '[plugins' >> ${RUNTIME_CONFIG}; systemctl restart containerd`,
      undo: dropLastLine(RUNTIME_CONFIG),
      reason: /fails to start.*toml/i,
      ...ofUnit('container-runtime'),
    },
    {
      id: 'kubelet-disabled',
      run: 'systemctl disable kubelet; reboot',
      undo: 'systemctl enable --now kubelet',
      reason: /Its unit is disabled/,
      ...ofUnit('kubelet'),
      mayStop: agentsOn(node),
    },
    {
      id: 'cni-moved',
      file: '/root/*.conflist',
      run: `mv ${CNI}/* /root/`,
      undo: `mv /root/*.conflist ${CNI}/`,
      reason: /net\.d/,
      ...ofNetwork,
    },
    {
      id: 'cni-junk',
      file: JUNK,
      run: `echo junk > ${JUNK}`,
      undo: `rm ${JUNK}`,
      reason: /05-bad\.conflist/,
      ...ofNetwork,
    },
  ];
  return edits.map(({ id, run, undo, file = KUBELET_CONFIG, ...effects }) => ({
    id: `${node}-${id}`,
    lines: [{ node, run }],
    failedRepair: resaved(node, file, file === KUBECONFIG ? restart : ''),
    repair: { node, run: undo },
    places: [node],
    shownIn: { node, part: 'setup' },
    ...effects,
  }));
}

const OF_SERVICE = { blames: /\|Service\/shop\|/, places: ['app'] };
const OF_PODS = { blames: /\|Pod\/shop-/, places: ['app'], staysInPods: true };
const patch = (kind: string, path: string, value: unknown): string =>
  `kubectl patch ${kind} shop --type=json -p '${JSON.stringify([{ op: 'add', path, value }])}'`;
const probeOn = (port: number): string =>
  patch('deployment', '/spec/template/spec/containers/0/readinessProbe', { httpGet: { port } });

const APP_FAULTS: readonly Fault[] = [
  {
    id: 'wrong-selector',
    lines: ['kubectl set selector service shop app=shpo'],
    failedRepair: labelled('service shop'),
    repair: 'kubectl set selector service shop app=shop',
    reason: /selector app=shpo .* matches no Pod/,
    ...OF_SERVICE,
  },
  {
    id: 'wrong-target-port',
    lines: [patch('service', '/spec/ports/0/targetPort', 8080)],
    failedRepair: labelled('service shop'),
    repair: patch('service', '/spec/ports/0/targetPort', 80),
    reason: /targetPort .* is 8080, but .* listens on port 80\./,
    ...OF_SERVICE,
  },
  {
    id: 'deleted-service',
    lines: ['kubectl delete service shop --wait=false'],
    failedRepair: 'kubectl expose deployment shop --name=shpo --port=80',
    repair: 'kubectl expose deployment shop --type=LoadBalancer --port=80',
    ...OF_SERVICE,
    blames: /\|Service\/shop\||No Service has/,
    endsCommands: true,
  },
  {
    id: 'wrong-image',
    lines: ['kubectl set image deployment/shop nginx=ngnix:1.27'],
    failedRepair: 'kubectl set image deployment/shop nginx=ngnix:1.26',
    repair: 'kubectl set image deployment/shop nginx=nginx:1.27',
    reason: /ngnix:1\.2[67] does not exist/,
    ...OF_PODS,
  },
  {
    id: 'wrong-probe',
    lines: [probeOn(81)],
    failedRepair: probeOn(8080),
    repair: probeOn(80),
    reason: /readiness probe .*port (81|8080)/,
    ...OF_PODS,
  },
  {
    id: 'crashing-database',
    lines: ['kubectl create deployment db --image=postgres:16'],
    failedRepair: 'kubectl set env deployment/db POSTGRES_PASS=example',
    repair: 'kubectl set env deployment/db POSTGRES_PASSWORD=example',
    blames: /\|Pod\/db-/,
    reason: /POSTGRES_PASSWORD|superuser password/,
    places: ['db'],
    isLogged: true,
    staysInPods: true,
  },
  {
    id: 'network-policy',
    lines: ['kubectl apply -f deny.json'],
    failedRepair: labelled('networkpolicy deny'),
    repair: 'kubectl delete networkpolicy deny --wait=false',
    blames: /\|NetworkPolicy\/deny\|/,
    reason: /NetworkPolicy deny .*ingress/i,
    places: ['app'],
  },
  {
    id: 'no-dns',
    lines: ['kubectl scale deployment coredns -n kube-system --replicas=0'],
    failedRepair: labelled('deployment coredns -n kube-system'),
    repair: 'kubectl scale deployment coredns -n kube-system --replicas=2',
    blames: /\|Deployment\/coredns\|/,
    reason: /scaled to 0/,
    places: ['dns'],
  },
];

/** These are only played alone. Each brings the workload that it holds up, or would refuse the ordinary actions. */
const REFUSALS: readonly Fault[] = [
  {
    id: 'full-quota',
    lines: ['kubectl create quota few --hard=pods=3', 'kubectl scale deployment shop --replicas=3'],
    failedRepair: `kubectl patch quota few -p '{"spec":{"hard":{"services":"10"}}}'`,
    repair: `kubectl patch quota few -p '{"spec":{"hard":{"pods":"10"}}}'`,
    blames: /\|ResourceQuota\/few\|/,
    reason: /would be exceeded .*limited: 3/,
    places: ['app'],
  },
  {
    id: 'pod-security',
    lines: [`kubectl label namespace default ${ENFORCE}=restricted`, 'kubectl scale deployment shop --replicas=3'],
    failedRepair: `kubectl label namespace default ${ENFORCE}-version=v1.30`,
    repair: `kubectl label namespace default ${ENFORCE}=baseline --overwrite`,
    blames: /\|Namespace\/default\|/,
    reason: /PodSecurity level restricted/,
    places: ['app'],
  },
  {
    id: 'missing-permission',
    lines: ['kubectl apply -f reader.json'],
    failedRepair: 'kubectl create rolebinding other --clusterrole=view --user=default',
    repair: 'kubectl create rolebinding reader --clusterrole=view --serviceaccount=default:default',
    // The list reads no logs, so it gets only as far as the Pod.
    blames: /\|ServiceAccount\/default\||\|RoleBinding\/other\||\|Pod\/reader-/,
    reason: /permission to list pods|names a User default/,
    places: ['reader'],
  },
  {
    id: 'missing-volume',
    lines: ['kubectl apply -f claim.json -f writer.json'],
    failedRepair: labelled('persistentvolumeclaim data'),
    repair: 'kubectl apply -f volume.json',
    blames: /\|StorageClass\/manual\|/,
    reason: /StorageClass manual does not exist/,
    places: ['writer'],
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

export const ALL_FAULTS: readonly Fault[] = [...FAULT_KINDS.flat(), ...REFUSALS];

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

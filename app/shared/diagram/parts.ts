import type { PartView } from '../../contracts/ipc/index.ts';
import { COMPONENT_NAMES } from '../../contracts/lab/view.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import type { ComponentHealth } from '../component-health.ts';

/** What the diagram knows of parts by name: their hue's key, their title, and what they are for, in two sentences. */
export interface PartInfo {
  /** `data-part`, which carries the hue. */
  readonly hue: string;
  readonly title: string;
  readonly what: string;
}

const INFO: Readonly<Record<string, Omit<PartInfo, 'hue'>>> = {
  you: {
    title: 'kubectl',
    what: 'You, at the terminal. kubectl sends HTTPS requests to the API server and to no other component.',
  },
  program: {
    title: 'your program',
    what: 'The program that you started with lab run. Like every component, it knows only the API server.',
  },
  'api-load-balancer': {
    title: 'load balancer',
    what: 'The one address of several API servers. It checks their health and passes each new connection to one that is ready. It is not part of Kubernetes.',
  },
  'kube-apiserver': {
    title: 'kube-apiserver',
    what: 'The front end of the control plane. It authenticates, authorizes and validates each request, stores the result in etcd and sends watch events to its clients.',
  },
  etcd: {
    title: 'etcd',
    what: 'The database of the cluster. It stores every object under a key, with a revision. Only the API server connects to it.',
  },
  'kube-scheduler': {
    title: 'kube-scheduler',
    what: 'Assigns each new Pod to a node. It filters out the nodes that cannot run the Pod, scores the rest and binds the Pod to the best one.',
  },
  'kube-controller-manager': {
    title: 'kube-controller-manager',
    what: 'Runs the built-in controllers. Each compares the current state with the desired state and makes changes through the API server.',
  },
  'cloud-controller-manager': {
    title: 'cloud-controller-manager',
    what: 'Connects the cluster to a cloud provider. It creates load balancers and routes, and deletes Nodes whose server no longer exists.',
  },
  kubelet: {
    title: 'kubelet',
    what: 'The agent on each node. It watches for Pods assigned to its node, has the container runtime run them and reports their status.',
  },
  'kube-proxy': {
    title: 'kube-proxy',
    what: 'Turns Services and their endpoints into network rules on its node. The kernel forwards packets by those rules.',
  },
  'container-runtime': {
    title: 'container runtime',
    what: 'Pulls images and runs containers, as the kubelet requests.',
  },
  pod: { title: 'Pod', what: 'One or more containers that run together on one node and share an IP address.' },
  node: { title: 'Node', what: 'A physical or virtual machine that runs Pods.' },
};

/** The CSS variable that holds each component's hue. */
export const HUE_TOKENS: Readonly<Record<string, string>> = {
  you: '--part-you',
  program: '--part-program',
  etcd: '--part-etcd',
  'kube-apiserver': '--part-apiserver',
  'kube-scheduler': '--part-scheduler',
  'kube-controller-manager': '--part-controller-manager',
  'cloud-controller-manager': '--part-cloud',
  kubelet: '--part-kubelet',
  'kube-proxy': '--part-proxy',
  'container-runtime': '--part-runtime',
};

const SHORT_TITLES: Readonly<Record<string, string>> = {
  program: 'program',
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controllers',
  'cloud-controller-manager': 'cloud',
  'kube-proxy': 'proxy',
  'container-runtime': 'runtime',
};

/** For a box that is too small for the full title. */
export function shortTitle(id: string): string {
  return SHORT_TITLES[kindOf(id)] ?? partInfo(id).title;
}

/** The labels of the map that are not a component's own name, as `lab component` takes them. */
export const COMPONENT_LABELS: ReadonlyMap<string, string> = new Map([
  ...COMPONENT_NAMES.flatMap((name) => (SHORT_TITLES[name] ? [[SHORT_TITLES[name], name] as const] : [])),
  ['container runtime', 'container-runtime'],
  ['api server', 'kube-apiserver'],
  ['api-server', 'kube-apiserver'],
  ['api', 'kube-apiserver'],
  ['controller manager', 'kube-controller-manager'],
  ['controller-manager', 'kube-controller-manager'],
  ['manager', 'kube-controller-manager'],
  ['load balancer', 'api-load-balancer'],
]);

/** What to call a component that does not run. */
export const downWord = (health: ComponentHealth | undefined): 'crashing' | 'stopped' =>
  health === 'crashing' ? health : 'stopped';

/** The short titles of the control plane's components that do not run. */
export function stoppedInControlPlane(parts: readonly PartView[]): string[] {
  const stopped = parts.filter(({ id, running, absence }) => !running && !absence && !id.includes('/'));
  return stopped.map(({ id }) => shortTitle(id));
}

/** `kubelet/worker-1` → `kubelet`; `pod/default/web` → `pod`. */
export function kindOf(id: string): string {
  return id.split('/', 1)[0]!;
}

export function partInfo(id: string): PartInfo {
  const kind = kindOf(id);
  return { hue: kind, ...(INFO[kind] ?? { title: kind, what: '' }) };
}

/** `kubelet on worker-1`, `Pod web in lab` */
export function spokenName(id: string): string {
  const [kind = '', a = '', b = ''] = id.split('/');
  if (kind === 'pod') return `Pod ${b} in ${a}`;
  if (kind === 'service') return `Service ${b} in ${a}`;
  if ((kind === 'program' || kind === 'host') && a) return a;
  if (kind === 'node' || kind === 'zone') return `${kind} ${a}`;
  return a ? `${partInfo(id).title} on ${a}` : partInfo(id).title;
}

/** The node that a kubelet, kube-proxy or container runtime runs on. */
export const nodeOfAgent = (id: string): string | undefined =>
  /^(?:kubelet|kube-proxy|container-runtime)\/(.+)/.exec(id)?.[1];

/** Each control plane node runs one instance of these. */
export const REPLICATED = ['etcd', 'kube-scheduler', 'kube-controller-manager', 'kube-apiserver'] as const;

/** The node of an instance, such as `kube-scheduler/control-plane-2`. */
export function nodeOfInstance(id: string): string | undefined {
  const [kind, name] = id.split('/');
  // Its controllers are named in the same way. The simulator and kind name a control plane node after its role.
  if (kind === 'kube-controller-manager' && !name?.includes('control-plane')) return undefined;
  return REPLICATED.some((one) => one === kind) ? name : undefined;
}

/** What etcd lacks if it does not serve although some of its members run. */
export function etcdLacks(parts: readonly PartView[]): 'quorum' | 'leader' | undefined {
  const members = parts.filter(({ id, absence }) => id.startsWith('etcd/') && !absence);
  const group = parts.find(({ id, running, absence }) => id === 'etcd' && !running && !absence);
  const up = members.filter(({ running }) => running).length;
  if (!group || up === 0) return undefined;
  return group.role === 'alone' || up <= members.length / 2 ? 'quorum' : 'leader';
}

/** Whether one end of a message is this component or instance. */
export function isEndOf(event: TraceEvent, end: 'from' | 'to', id: string): boolean {
  if (event[end] === id) return true;
  const node = nodeOfInstance(id);
  if (!node || event[end] !== kindOf(id)) return false;
  const { server, client = server, members = [] } = event.instances ?? {};
  if (event[end] === 'etcd') return members.includes(node);
  return node === (event[end] === 'kube-apiserver' ? server : client);
}

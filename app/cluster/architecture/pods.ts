// Which Pods run a component, and what their status is worth.
import type { StateReading } from '../../contracts/explain/architecture.ts';
import type { Pod } from '../../contracts/k8s/index.ts';
import { nameOf, namesOperator, nodeWithHost, SYSTEM, type Facts } from './facts.ts';
import { hostOf, isStale, leaseOf } from './leases.ts';
import { isSilent, readyCondition, runtimeState } from './node-states.ts';
import { firstIn, unknown } from './words.ts';

export const CORE = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
const NAMING_LABELS = ['component', 'k8s-app', 'app.kubernetes.io/name', 'app'];
const STARTING = ['ContainerCreating', 'PodInitializing'];
/** kubeadm's startup probes allow four minutes. */
const START_MS = 240_000;
const FROM_BEST: readonly StateReading['state'][] = ['working', 'unknown', 'failing'];

export const ownerKindOf = ({ metadata }: Pod): string | undefined => metadata?.ownerReferences?.[0]?.kind;

export const isStatic = (pod: Pod): boolean =>
  pod.metadata?.annotations?.['kubernetes.io/config.mirror'] !== undefined || ownerKindOf(pod) === 'Node';

export const argumentsOf = ({ spec }: Pod): string[] =>
  (spec?.containers ?? []).flatMap(({ command = [], args = [] }) => [...command, ...args]);

/** An evicted Pod stays listed beside its replacement. */
export const isCurrent = (pod: Pod): boolean =>
  isStatic(pod) || !['Succeeded', 'Failed'].includes(pod.status?.phase ?? '');

/** The last part of each container's image, without its tag. */
const imagesOf = ({ spec }: Pod): string[] =>
  (spec?.containers ?? []).map(({ image = '' }) => image.replace(/^.*\/|[:@].*$/g, ''));

/** One static Pod that has a container for each of several components. */
const isShared = (pod: Pod): boolean =>
  isStatic(pod) && (pod.spec?.containers ?? []).filter(({ name }) => CORE.includes(name)).length > 1;

/** The failure of one container says nothing of the components in the others. */
function withOwnStatus(component: string, pod: Pod): Pod {
  const containerStatuses = pod.status?.containerStatuses?.filter(({ name }) => name === component);
  return { ...pod, status: { ...pod.status, containerStatuses } };
}

/** An operator, an app's own etcd, a second scheduler or a hosted cluster's API server is no component of this cluster. */
export function podsOf(component: string, facts: Facts): Pod[] {
  const lease = component === 'cloud-controller-manager' ? leaseOf(component, facts) : undefined;
  const isIts = (pod: Pod): boolean => {
    const { namespace = '', labels = {} } = pod.metadata ?? {};
    const name = nameOf(pod);
    if (lease && hostOf(lease) === name) return true;
    if (!isStatic(pod) && namesOperator(name)) return false;
    if (namespace !== SYSTEM && !pod.spec?.hostNetwork && !namespace.includes('cloud-controller')) return false;
    const names = [...NAMING_LABELS.map((key) => labels[key]), ...(pod.spec?.containers ?? []).map((one) => one.name)];
    if (component === 'cloud-controller-manager')
      return [...names, ...imagesOf(pod)].some((one) => one?.endsWith(component));
    if (name === `${component}-${pod.spec?.nodeName}`) return true;
    if (component === 'kube-proxy') return names.includes(component);
    if (!names.includes(component)) return false;
    // A distribution may give each component a namespace, and put its own name before the Pod's.
    if (isStatic(pod)) return name.startsWith(component) || namespace.endsWith(component) || isShared(pod);
    return (
      namespace === SYSTEM && component !== 'etcd' && name.startsWith(component) && !isLedFromOutside(component, facts)
    );
  };
  return (facts.pods ?? [])
    .filter((pod) => isIts(pod) && isCurrent(pod))
    .map((pod) => (isShared(pod) ? withOwnStatus(component, pod) : pod));
}

/** Where some of the control plane runs in Pods, the rest is expected to as well. */
export const hasCorePods = (facts: Facts): boolean => CORE.some((name) => podsOf(name, facts).length > 0);

/** Its Lease is renewed from neither a listed node nor one of its Pods. */
function isLedFromOutside(component: string, facts: Facts): boolean {
  const lease = leaseOf(component, facts);
  const host = lease && !isStale(lease, facts) && hostOf(lease);
  return Boolean(host && facts.nodes && !host.startsWith(component) && !nodeWithHost(host, facts));
}

export function podsCommand(pods: readonly Pod[]): string {
  const { namespace = SYSTEM, labels = {} } = pods[0]?.metadata ?? {};
  const key = NAMING_LABELS.find(
    (one) => labels[one] && pods.every((pod) => pod.metadata?.labels?.[one] === labels[one]),
  );
  return `kubectl get pods -n ${namespace}${key ? ` -l ${key}=${labels[key]}` : ''} -o wide`;
}

function podState(pod: Pod, facts: Facts): StateReading {
  const { metadata, spec, status } = pod;
  const name = nameOf(pod);
  const command = `kubectl describe pod ${name} -n ${metadata?.namespace}`;
  const host = spec?.nodeName ?? '';
  const subject = `Its Pod ${name}${name.endsWith(host) ? '' : ` on ${host}`}`;
  const node = facts.nodes?.find((one) => nameOf(one) === host);
  const isUnreported = node ? isSilent(node, facts) || runtimeState(node, facts).state === 'failing' : facts.nodes;
  if (host && isUnreported)
    return unknown(`The node ${host} does not report on its Pods, so their status proves nothing.`, command);
  if (metadata?.deletionTimestamp) return unknown(`${subject} is being deleted.`, command);

  const containers = status?.containerStatuses ?? [];
  const error = [...(status?.initContainerStatuses ?? []), ...containers]
    .map(({ state }) => (state?.terminated?.exitCode ? (state.terminated.reason ?? 'Error') : state?.waiting?.reason))
    .find((reason) => reason && !STARTING.includes(reason));
  if (error) return { state: 'failing', evidence: `${subject} reports ${error}.`, brief: error, command };

  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready?.status === 'True') {
    const evidence = 'Its Pod is ready. That is only the Pod’s word.';
    return { state: 'working', evidence, brief: 'its Pod is ready', command };
  }
  // The node controller marks every Pod of a NotReady node, and leaves the containers' status alone.
  const mayBeMarked = !node || readyCondition(node)?.status !== 'True';
  const areContainersReady = containers.length > 0 && containers.every((one) => one.ready);
  if (mayBeMarked && areContainersReady)
    return unknown(`${subject} is not ready, which may be due to its node.`, command);
  if (areContainersReady && isShared(pod))
    return unknown(`${subject} is not ready, although this component’s container is.`, command);
  const isNew = facts.now - Date.parse(metadata?.creationTimestamp ?? '') < START_MS;
  if (isNew && containers.every(({ restartCount }) => !restartCount))
    return unknown(`${subject} is new, and not ready yet.`, command, 'starting');
  return { state: 'failing', evidence: `${subject} is not ready.`, brief: 'not ready', command };
}

/** By node. Of two Pods on one node, the worse counts. A Pod that waits for a node is an instance only if all do. */
export function podStates(pods: readonly Pod[], facts: Facts): Record<string, StateReading> {
  const bound = pods.filter(({ spec }) => spec?.nodeName);
  const states = (bound.length > 0 ? bound : pods).map(
    (pod) => [pod.spec?.nodeName ?? '', podState(pod, facts)] as const,
  );
  return Object.fromEntries(states.sort(([, a], [, b]) => FROM_BEST.indexOf(a.state) - FROM_BEST.indexOf(b.state)));
}

/** Of a component about which nothing but its Pods tells. */
export function stateByPods(pods: readonly Pod[], onNodes: Readonly<Record<string, StateReading>>): StateReading {
  const trouble = firstIn('failing', onNodes) ?? firstIn('unknown', onNodes);
  if (trouble) return trouble;
  const [first, ...others] = Object.values(onNodes);
  const command = podsCommand(pods);
  if (others.length === 0) return { ...first!, command };
  const evidence = `Its Pod is ready on ${others.length + 1} nodes. That is only each Pod’s word.`;
  return { state: 'working', evidence, brief: 'its Pods are ready', command };
}

import { nodeOfInstance } from '../../shared/diagram/parts.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';

/** Names requests that stored nothing, and controllers, which know a kind only in lower case. */
const COMMON_KINDS =
  `Pod Node Namespace Service Secret ConfigMap ServiceAccount Deployment ReplicaSet StatefulSet DaemonSet
  Job CronJob EndpointSlice Endpoints Event Ingress NetworkPolicy PersistentVolume PersistentVolumeClaim StorageClass Role
  RoleBinding ClusterRole ClusterRoleBinding ResourceQuota LimitRange HorizontalPodAutoscaler PodDisruptionBudget Lease
  ControllerRevision IPAddress CustomResourceDefinition`.split(/\s+/);
const KINDS_BY_RESOURCE = new Map(COMMON_KINDS.map((kind) => [plural(kind).toLowerCase(), kind]));

const CONTROLLERS = new Map([
  ...COMMON_KINDS.map((kind) => [kind.toLowerCase(), `${kind} controller`] as const),
  ['garbagecollector', 'garbage collector'],
  ['generic-garbage-collector', 'garbage collector'],
  ['podgc', 'Pod garbage collector'],
  ['nodelifecycle', 'node controller'],
  ['horizontal-pod-autoscaling', 'HorizontalPodAutoscaler controller'],
  ['persistentvolume-binder-controller', 'PersistentVolume controller'],
  ['persistentvolume-attach-detach-controller', 'attach/detach controller'],
  ['service-lb-controller', "cloud's service controller"],
  ['root-ca-cert-publisher', 'root CA publisher'],
]);

export function plural(kind: string): string {
  if (kind.endsWith('ss')) return `${kind}es`;
  return kind.endsWith('s') ? kind : `${kind.replace(/([^aeiou])y$/, '$1ie')}s`;
}

export function counted(count: number, noun: string): string {
  return `${count} ${count === 1 ? noun : plural(noun)}`;
}

/** Falls back to the resource name, which kubectl accepts too. */
export function kindOf(resource: string): string {
  return KINDS_BY_RESOURCE.get(resource) ?? resource;
}

export function refOf({ object }: TraceEvent): ObjectRef | undefined {
  if (!object) return undefined;
  const { resource, kind = kindOf(resource), namespace, name } = object;
  return namespace ? { kind, namespace, name } : { kind, name };
}

export { objectKey as keyOf } from '../../shared/diagram/object-key.ts';

/** The sender of an event, down to the controller inside a manager. */
export function componentOf({ from, loop }: TraceEvent): string {
  return loop ? `${from}/${loop}` : from;
}

export function nodeOf(component: string): string {
  return component.slice(component.indexOf('/') + 1);
}

/** The learner's own program is `program/NAME`. */
export const isProgram = (component: string): boolean => component.startsWith('program/');

/** A program in a Pod is `pod/NAMESPACE/NAME`. */
export const isInPod = (component: string): boolean => component.startsWith('pod/');

/** A component inside a sentence: "the ReplicaSet controller", "the kubelet on worker-1". */
export function nameOf(component: string): string {
  const [program = '', instance, pod] = component.split('/');
  if (instance === undefined) return program;
  if (program === 'program' || program === 'host') return instance;
  if (program === 'service') return `Service ${pod}`;
  if (/^pod\/flux-system\/(source|kustomize)-controller-/.test(component)) return 'Flux';
  if (program === 'pod') return `Pod ${pod}`;
  if (program === 'kubelet') return `the kubelet on ${instance}`;
  if (program === 'container-runtime') return `the container runtime on ${instance}`;
  if (!program.endsWith('-manager') || nodeOfInstance(component)) return `${program} on ${instance}`;
  return `the ${CONTROLLERS.get(instance) ?? `${instance.replace(/-controller$/, '')} controller`}`;
}

/** @param nodes "worker-1" or "3 nodes" */
export function kubeletsOn(nodes: string): string {
  return `The ${nodes.endsWith(' nodes') ? 'kubelets' : 'kubelet'} on ${nodes}`;
}

/** A component at the start of a sentence. Program names stay in lower case. */
export function actorOf(component: string): string {
  return nameOf(component).replace(/^the /, 'The ');
}

/** Helm notes each attempt in a Secret, also one that was refused. */
export const isHelmRecord = ({ name }: ObjectRef): boolean => name.startsWith('sh.helm.release.');

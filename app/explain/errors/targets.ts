import { kindWord, shellWord } from '../../contracts/explain/kubectl.ts';
import type { KubeObject, Pod } from '../../contracts/k8s/index.ts';
import { findKind } from '../objects/kinds.ts';
import type { Word } from './command-line.ts';
import type { Failure } from './failure.ts';

/** These take `POD` or `TYPE/NAME`, never `TYPE NAME`. */
export const POD_COMMANDS = new Set(['logs', 'exec', 'attach', 'port-forward', 'debug']);
export const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'ReplicaSet'];
/** What a bare name most likely means, in that order. */
const COMMON_KINDS = [
  'Pod',
  ...WORKLOADS,
  'CronJob',
  'Service',
  'ConfigMap',
  'Secret',
  'Ingress',
  'PersistentVolumeClaim',
  'Node',
  'Namespace',
];

/** The first object that a kubectl command names. */
export interface Target {
  readonly kind: string;
  readonly name: string;
  readonly nameWord: Word;
  /** Set in the form `TYPE NAME`. */
  readonly typeWord?: Word;
}

export function targetOf({ call, around }: Failure): Target | undefined {
  const [first, second] = call.args;
  if (!first) return undefined;
  const [type = '', name] = first.text.split('/');
  const kind = findKind(around.kinds, type)?.kind;
  if (name !== undefined) return kind ? { kind, name, nameWord: first } : undefined;
  if (POD_COMMANDS.has(call.command)) return { kind: 'Pod', name: first.text, nameWord: first };
  return kind && second ? { kind, name: second.text, nameWord: second, typeWord: first } : undefined;
}

/** Those in the command's namespace, or all of a cluster-scoped kind. */
export function objectsHere<T = KubeObject>(failure: Failure, kind: string): readonly (T & KubeObject)[] {
  const objects = failure.around.objects.list(kind) as readonly (T & KubeObject)[];
  return objects.filter(({ metadata }) => !metadata.namespace || metadata.namespace === failure.namespace);
}

export const namesOf = (objects: readonly KubeObject[]): string[] =>
  objects.map(({ metadata }) => metadata.name).sort();

export function objectNamed(failure: Failure, name: string, kinds = COMMON_KINDS): KubeObject | undefined {
  return kinds.flatMap((kind) => objectsHere(failure, kind)).find(({ metadata }) => metadata.name === name);
}

export function targetObject(failure: Failure): KubeObject | undefined {
  const target = targetOf(failure);
  return target && objectNamed(failure, target.name, [target.kind]);
}

/** `deployment hello -n shop`, for a new command. */
export function mention(failure: Failure, kind: string, name: string): string {
  const isNamespaced = findKind(failure.around.kinds, kind)?.namespaced ?? true;
  return `${kindWord(kind)} ${shellWord(name)}${isNamespaced ? failure.namespaceFlag() : ''}`;
}

/** Those that keep running come first. */
export function podsOf({ around }: Failure, workload: KubeObject): (Pod & KubeObject)[] {
  const { namespace, uid } = workload.metadata;
  const isOwnedBy = (owners: readonly unknown[]) => (object: KubeObject) =>
    object.metadata.ownerReferences?.some((owner) => owners.includes(owner.uid));
  const between = ['ReplicaSet', 'Job']
    .flatMap((kind) => around.objects.list(kind, namespace))
    .filter(isOwnedBy([uid]));
  const pods = around.objects.list<Pod>('Pod', namespace);
  return pods
    .filter(isOwnedBy([uid, ...between.map(({ metadata }) => metadata.uid)]))
    .sort((a, b) => Number(!!a.metadata.deletionTimestamp) - Number(!!b.metadata.deletionTimestamp));
}

/** The one argument that a command of `POD_COMMANDS` needs for the words `TYPE NAME`, whose type may be wrong. */
export function podArgument(failure: Failure, type: Word, name: Word): string | undefined {
  const kind = findKind(failure.around.kinds, type.text)?.kind;
  const object = kind && objectNamed(failure, name.text, [kind, 'Pod', ...WORKLOADS]);
  if (!object) return undefined;
  if (object.kind === 'Pod') return name.raw;
  return object.kind === kind ? `${type.raw}/${name.raw}` : podsOf(failure, object)[0]?.metadata.name;
}

/** The Deployment, StatefulSet or DaemonSet that made a Pod. */
export function workloadOf(failure: Failure, podName: string): KubeObject | undefined {
  return ['Deployment', 'StatefulSet', 'DaemonSet']
    .flatMap((kind) => objectsHere(failure, kind))
    .find((workload) => podsOf(failure, workload).some(({ metadata }) => metadata.name === podName));
}

interface HasContainers {
  readonly spec?: { readonly containers?: Containers; readonly template?: { spec?: { containers?: Containers } } };
}
type Containers = readonly { readonly name: string }[];

export function containerNames(object: KubeObject | undefined): string[] {
  const { spec } = (object ?? {}) as HasContainers;
  return (spec?.containers ?? spec?.template?.spec?.containers ?? []).map(({ name }) => name);
}

import { kindWord } from '../../../shared/kubectl.ts';
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { KubeObject, Pod } from '../../../contracts/k8s/index.ts';
import { refOf } from '../../objects/object-source.ts';
import { bothEnds } from '../wording.ts';
import type { Command } from './command.ts';
import { containersOf } from './images.ts';
import type { Word } from './words.ts';

/** These take `POD` or `TYPE/NAME`, never `TYPE NAME`. */
export const POD_VERBS = /^(logs|exec|attach|port-forward|debug)$/;
export const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'ReplicaSet', 'CronJob'];
/** What a bare name most likely means, in that order. */
export const COMMON_KINDS = [
  'Pod',
  ...WORKLOADS,
  ...'Service ConfigMap Secret Ingress PersistentVolumeClaim Node Namespace'.split(' '),
];

/** An object that a command names. */
export interface Target {
  readonly kind: string;
  readonly name: string;
  readonly word: Word;
  /** Set in the form `TYPE NAME`. */
  readonly typeWord?: Word | undefined;
}

/** The first one. */
export function targetOf(command: Command): Target | undefined {
  const [first, second] = command.args;
  if (!first) return undefined;
  const [type, name] = first.text.split('/');
  const kind = command.kindOf(type)?.kind;
  if (name !== undefined) return kind ? { kind, name, word: first } : undefined;
  if (POD_VERBS.test(command.verb)) return { kind: 'Pod', name: first.text, word: first };
  return kind && second ? { kind, name: second.text, word: second, typeWord: first } : undefined;
}

/** In all namespaces. A Helm release counts as an object of the kind `release`, once for each revision. */
export function objectsOf({ around: { objects } }: Command, kind: string): readonly KubeObject[] {
  if (kind !== 'release') return objects.list(kind);
  const revisions = objects.list('Secret').filter(({ metadata }) => metadata.labels?.['owner'] === 'helm');
  return revisions.map((one) => ({ ...one, kind, metadata: { ...one.metadata, name: one.metadata.labels!['name']! } }));
}

/** Those in the command's namespace, or all of a cluster-scoped kind. */
export function objectsHere(command: Command, kind: string): KubeObject[] {
  const { namespace } = command;
  return objectsOf(command, kind).filter(({ metadata }) => (metadata.namespace ?? namespace) === namespace);
}

export const namesOf = (objects: readonly KubeObject[]): string[] =>
  [...new Set(objects.map(({ metadata }) => metadata.name))].sort();

export function objectNamed(command: Command, name: string, kinds = COMMON_KINDS): KubeObject | undefined {
  return kinds.flatMap((kind) => objectsHere(command, kind)).find(({ metadata }) => metadata.name === name);
}

export function targetObject(command: Command): KubeObject | undefined {
  const target = targetOf(command);
  return target && objectNamed(command, target.name, [target.kind]);
}

const scopeOf = (command: Command, kind: string): string =>
  command.kindOf(kind)?.namespaced === false ? '' : command.namespaceFlag();

/** `deployment hello -n shop`, for a new command. */
export const mention = (command: Command, kind: string, name: string): string =>
  `${kindWord(kind)} ${command.quote(name)}${scopeOf(command, kind)}`;

/** The command that lists a kind. */
export const listing = (command: Command, kind: string): string =>
  kind === 'release'
    ? 'helm list -A'
    : `kubectl get ${command.kindOf(kind)?.resource ?? kind}${scopeOf(command, kind)}`;

/** A Pod itself, or those of a workload. Those that keep running come first. */
export function podsOf({ around }: Command, object: KubeObject | undefined): (Pod & KubeObject)[] {
  if (!object || object.kind === 'Pod') return object ? [object as Pod & KubeObject] : [];
  const { namespace, uid } = object.metadata;
  const isOwnedBy = (owners: readonly unknown[]) => (one: KubeObject) =>
    one.metadata.ownerReferences?.some((owner) => owners.includes(owner.uid));
  const between = ['ReplicaSet', 'Job'].flatMap((kind) =>
    around.objects.list(kind, namespace).filter(isOwnedBy([uid])),
  );
  return around.objects
    .list<Pod>('Pod', namespace)
    .filter(isOwnedBy([uid, ...between.map(({ metadata }) => metadata.uid)]))
    .sort((a, b) => Number(!!a.metadata.deletionTimestamp) - Number(!!b.metadata.deletionTimestamp));
}

/** The workload whose Pods are named like this one, which may be gone. */
export function workloadByPodName(command: Command, podName: string): KubeObject | undefined {
  const isParent = ({ metadata: { name } }: KubeObject): boolean =>
    podName.startsWith(`${name}-`) && /^(\w{5,10}-)?\w{5}$|^\d+$/.test(podName.slice(name.length + 1));
  return WORKLOADS.flatMap((kind) => objectsHere(command, kind)).find(isParent);
}

export const containerNames = (object: KubeObject | undefined): string[] =>
  containersOf(object).map(({ name }) => name);

/** The container that has crashed, if there is exactly one. It may be running again for a moment. */
export function failingContainer(command: Command): string | undefined {
  const names = podsOf(command, targetObject(command))
    .flatMap(({ status }) => status?.containerStatuses ?? [])
    .filter(({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.exitCode)
    .map(({ name }) => name);
  return new Set(names).size === 1 ? names[0] : undefined;
}

/** What Why finds wrong with an object. A command has failed, so a note may be the cause too. */
export async function faultIn({ around }: Command, object: KubeObject | undefined): Promise<string | undefined> {
  if (!object) return undefined;
  const diagnosis = await around.diagnose(refOf(object));
  return diagnosis?.healthy ? bothEnds(around.investigate()?.follow(refOf(object))) : diagnosis?.summary;
}

/** The command that asks Why about an object, where the advice may diagnose. */
export const askWhy = (command: Command, { kind, name, namespace }: ObjectRef): string | undefined =>
  command.around.mayDiagnose && !command.around.node
    ? `lab why ${command.quote(`${kindWord(kind)}/${name}`)}${namespace ? command.namespaceFlag(namespace) : ''}`
    : undefined;

/** Whether a command names this Pod, or its workload. The Pod may be gone. */
export function namesPod(command: Command, { name, namespace }: Pick<ObjectRef, 'name' | 'namespace'>): boolean {
  if (namespace !== command.namespace) return false;
  const typed = targetOf(command)?.name ?? command.args[0]?.text;
  return typed === name || namesOf(podsOf(command, targetObject(command))).includes(name);
}

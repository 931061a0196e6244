import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { KubeObject, PodDisruptionBudget } from '../../../contracts/k8s/index.ts';
import { refOf } from '../../objects/object-source.ts';
import { matchesSelector } from '../../objects/selectors.ts';
import type { Command } from './command.ts';
import { objectsHere, targetOf, WORKLOADS } from './targets.ts';

/** How helm and kubectl name an object that they gave up on. */
const NAMED_IN_OUTPUT = [
  /resource (?<type>\w+)\/(?<namespace>[\w-]*)\/(?<name>\S+) (?:not ready|still exists)/g,
  /resource (?:not ready|still exists), name: (?<name>\S+), kind: (?<type>\w+)/g,
  /\b(?<type>job|pod) (?<name>\S+) failed/g,
  /(?:the condition|condition not met) (?:on|for) (?<type>[\w.]+)\/(?<name>[\w.-]+)/g,
  /(?<type>deployment) "(?<name>\S+)" exceeded its progress deadline/g,
  /waiting for (?<type>pod) "(?<name>\S+)" in namespace "(?<namespace>\S+)"/g,
];
const REFUSED_EVICTION = /evicting pods\/"(\S+)" -n "(\S+)".*disruption ?budget/gi;
const HELM_WAITS_FOR = [...WORKLOADS, 'Pod', 'PersistentVolumeClaim', 'Service'];

function refTo(command: Command, type: string, name: string, namespace = command.namespace): ObjectRef[] {
  const served = command.kindOf(type);
  return served ? [{ kind: served.kind, name, namespace: served.namespaced ? namespace : undefined }] : [];
}

function blockingBudgets({ output, around: { objects } }: Command): ObjectRef[] {
  return [...output.matchAll(REFUSED_EVICTION)].flatMap(([, name, namespace]) => {
    const pod = objects.list('Pod', namespace).find(({ metadata }) => metadata.name === name);
    return objects
      .list<PodDisruptionBudget>('PodDisruptionBudget', namespace)
      .filter(({ spec }) => pod && spec?.selector && matchesSelector(pod.metadata.labels, spec.selector))
      .map(refOf);
  });
}

/** With `--wait=legacy`, Helm names no object. */
function objectsOfRelease(command: Command): ObjectRef[] {
  const hook =
    command.verb === 'test' ? 'test' : /\b(pre|post)-(install|upgrade|rollback|delete)/.exec(command.output)?.[0];
  const isAwaited = ({ metadata: { annotations = {} } }: KubeObject): boolean =>
    hook
      ? !!annotations['helm.sh/hook']?.includes(hook)
      : annotations['meta.helm.sh/release-name'] === (command.args[0]?.text ?? '');
  return HELM_WAITS_FOR.flatMap((kind) => objectsHere(command, kind))
    .filter(isAwaited)
    .map(refOf);
}

/** The objects that a command waited for: those that its output names, or else those that its words do. */
export function awaitedBy(command: Command): ObjectRef[] {
  const matches = NAMED_IN_OUTPUT.flatMap((pattern) => [...command.output.matchAll(pattern)]);
  const named = [
    ...blockingBudgets(command),
    ...matches.flatMap(({ groups: { type = '', name = '', namespace } = {} }) => refTo(command, type, name, namespace)),
  ];
  if (named.length > 0) return named;
  if (command.tool === 'helm') return objectsOfRelease(command);
  if (command.verb === 'run') return refTo(command, 'pod', command.args[0]?.text ?? '');
  const target = targetOf(command);
  if (target) return refTo(command, target.kind, target.name);
  const rollout = [...command.output.matchAll(/^Waiting for (deployment|daemon set) "(\S+)"/gm)].at(-1);
  return rollout ? refTo(command, rollout[1]!.replace(' ', ''), rollout[2]!) : [];
}

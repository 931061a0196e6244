import type { Flag } from '../../contracts/explain/diagnosis.ts';
import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import { WEBHOOK_KINDS } from './causes/admission.ts';
import { balancedServers } from './causes/machines.ts';
import { nodeDown } from './causes/node-down.ts';
import { ROUTE_KINDS } from './causes/route-kinds.ts';
import { awaitsNextTry, faultOnly, rootOf, type Finding } from './finding.ts';
import { shownObjects, warningFlag } from './flags.ts';
import { FLUX_KINDS } from './flux/objects.ts';
import type { Investigation } from './investigation.ts';
import { ownWarningsOf } from './notes.ts';

/** Kinds whose health the list of problems reports. */
const LISTED_KINDS = [
  'Node',
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'CronJob',
  'Job',
  'Pod',
  'Service',
  'Ingress',
  'Gateway',
  ...ROUTE_KINDS,
  'PersistentVolumeClaim',
  'HorizontalPodAutoscaler',
  'PodDisruptionBudget',
  'PersistentVolume',
  'APIService',
  'Namespace',
  ...WEBHOOK_KINDS,
  ...FLUX_KINDS,
];

/** Further kinds whose warnings are listed. */
const WARNED_KINDS = ['NetworkPolicy', 'Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding', 'ServiceAccount'];

export type Listed = [Stored<KubeObject>, Finding];

/** A change is no repair, so the object stays a problem until the next try decides. */
export const isProblem = (finding: Finding): boolean => awaitsNextTry(finding) || faultOnly(finding) !== undefined;

/** The objects of the listed kinds, without those that another listed object owns. */
function listedObjects(context: Investigation, namespace: string | undefined): Stored<KubeObject>[] {
  // A failing node among several control plane nodes stands for its static Pods, if nodes are listed.
  const failing = balancedServers(context).filter((name) => namespace === undefined && nodeDown(name, context));
  const isListed = ({ kind, name }: { kind: string; name: string }): boolean =>
    kind === 'Node' ? failing.includes(name) : LISTED_KINDS.includes(kind);
  return LISTED_KINDS.flatMap((kind) => context.objects.list(kind))
    .filter(({ metadata }) => namespace === undefined || metadata.namespace === namespace)
    .filter(({ metadata }) => !metadata.ownerReferences?.some(isListed));
}

/** The objects without a failure that have a warning. */
export function listWarned(context: Investigation, namespace?: string): Flag[] {
  const neverFailing = WARNED_KINDS.flatMap((kind) => context.objects.list(kind, namespace));
  return [...listedObjects(context, namespace), ...neverFailing].flatMap((object) => {
    const warnings = context.diagnose(object) ? [] : ownWarningsOf(object, context);
    return warnings.length > 0 ? warningFlag(object, warnings) : [];
  });
}

/** The unhealthy objects. */
export function listProblems(context: Investigation, namespace?: string, isWanted = isProblem): Listed[] {
  return listedObjects(context, namespace).flatMap((object): Listed[] => {
    const finding = context.diagnose(object);
    // A volume that is only blamed for another object's fault would give that cause away.
    const isOwn = object.kind !== 'PersistentVolume' || finding?.object?.kind === object.kind;
    return finding && isOwn && isWanted(finding) ? [[object, finding]] : [];
  });
}

/**
 * What the title bar counts and `lab why` lists. Besides the listed kinds, that is any other object with a fault of its own, such as a
 * custom resource: a view draws it red.
 */
export function countedProblems(context: Investigation, namespace?: string): Listed[] {
  const listed = listProblems(context, namespace);
  const others = context.index(shownObjects).flatMap((object): Listed[] => {
    const { kind, metadata } = object;
    if (namespace !== undefined && metadata.namespace !== namespace) return [];
    if (LISTED_KINDS.includes(kind) || metadata.ownerReferences?.length) return [];
    const finding = faultOnly(context.diagnose(object));
    return finding?.object?.kind === kind && !isCauseOf(listed, finding) ? [[object, finding]] : [];
  });
  return [...listed, ...others];
}

/** A ConfigMap that breaks a Deployment is red, and no second problem. */
const isCauseOf = (problems: readonly Listed[], finding: Finding): boolean =>
  problems.some(([, other]) => rootOf(other).summary === rootOf(finding).summary);

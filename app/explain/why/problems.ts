import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import { isSystemObject } from '../../shared/namespaces.ts';
import { isAutomatic } from '../graph/visibility.ts';
import { refOf } from '../objects/object-source.ts';
import { isActive } from '../objects/pods.ts';
import { WEBHOOK_KINDS } from './causes/admission.ts';
import { balancedServers } from './causes/machines.ts';
import { nodeDown } from './causes/node-down.ts';
import { ROUTE_KINDS } from './causes/route-kinds.ts';
import { podsOf } from './causes/simulator-limits.ts';
import { slowCrashLoopNote } from './causes/slow-crash-loop.ts';
import { awaitsNextTry, chainOf, faultOnly, type Finding } from './finding.ts';
import { FLUX_KINDS } from './flux/objects.ts';
import type { Investigation } from './investigation.ts';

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

type Listed = [Stored<KubeObject>, Finding];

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

/** A Pod's note is listed at its workload, and not again at each Service and route in front of it. */
function deservesLook(object: Stored<KubeObject>, context: Investigation): boolean {
  const pods = ['Service', 'Node'].includes(object.kind) ? [] : podsOf(object, context).filter(isActive);
  if (slowCrashLoopNote(pods, context)) return true;
  if (isSystemObject(refOf(object)) || isAutomatic(object)) return false;
  const findings = [object, ...pods].map(context.suspect);
  return findings.some((finding) => finding?.isNote && !chainOf(finding).some(({ isUsual }) => isUsual));
}

export const listNoted = (context: Investigation, namespace?: string): Stored<KubeObject>[] =>
  listedObjects(context, namespace).filter((object) => !context.diagnose(object) && deservesLook(object, context));

/** The unhealthy objects. */
export function listProblems(context: Investigation, namespace?: string, isWanted = isProblem): Listed[] {
  return listedObjects(context, namespace).flatMap((object): Listed[] => {
    const finding = context.diagnose(object);
    // A volume that is only blamed for another object's fault would give that cause away.
    const isOwn = object.kind !== 'PersistentVolume' || finding?.object?.kind === object.kind;
    return finding && isOwn && isWanted(finding) ? [[object, finding]] : [];
  });
}

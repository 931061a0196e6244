import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import { WEBHOOK_KINDS } from './causes/admission.ts';
import { balancedServers } from './causes/machines.ts';
import { nodeDown } from './causes/node-down.ts';
import { awaitsNextTry, faultOnly, type Finding } from './finding.ts';
import { FLUX_KINDS } from './flux/objects.ts';
import { noteOn } from './healthy.ts';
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
  'HTTPRoute',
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

export const listNoted = (context: Investigation, namespace?: string): Stored<KubeObject>[] =>
  listedObjects(context, namespace).filter((object) => !context.diagnose(object) && noteOn(object, context));

/** The unhealthy objects. */
export function listProblems(context: Investigation, namespace?: string, isWanted = isProblem): Listed[] {
  return listedObjects(context, namespace).flatMap((object): Listed[] => {
    const finding = context.diagnose(object);
    // A volume that is only blamed for another object's fault would give that cause away.
    const isOwn = object.kind !== 'PersistentVolume' || finding?.object?.kind === object.kind;
    return finding && isOwn && isWanted(finding) ? [[object, finding]] : [];
  });
}

import type { Flag } from '../../contracts/explain/diagnosis.ts';
import type { Health, ObjectStatus } from '../../contracts/explain/health.ts';
import { podStatus } from '../pod-status.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { isInScope, isSystemNamespace } from '../namespaces.ts';
import type { ClusterSnapshot, PodView } from '../../contracts/ipc/index.ts';
import { briefOf, flagsByKey, shownHealth } from '../flagged.ts';
import { objectKey } from './object-key.ts';
import { wantedStatus } from './wanted-status.ts';

/** A Pod as the views draw it. Its `workload` is `NAMESPACE/KIND/NAME`. */
export interface DrawnPod extends PodView, ObjectStatus {
  readonly id: string;
  readonly workload: string;
  /** `WORKLOAD#HASH` */
  readonly version: string;
}

export interface AppSummary extends ObjectStatus {
  readonly key: string;
  readonly ref: ObjectRef;
}

/** By version, and by workload for its newest version: the number of a `data-owner` colour in views.css. */
export type OwnerColors = ReadonlyMap<string, number>;

const WORKLOADS = new Set(['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'CronJob', 'Job']);
const WORST_FIRST: readonly Health[] = ['failed', 'warning', 'waiting', 'ready', 'terminating', 'done'];

/** kind lists a node's power as a component; the simulator marks the components on it. */
export function poweredOffNodes(parts: ClusterSnapshot['parts']): Set<string | undefined> {
  const off = parts.filter(({ id, running, isNodeOff }) => isNodeOff || (!running && id.startsWith('node/')));
  return new Set(off.flatMap(({ id }) => id.split('/').slice(1)));
}

export function drawnPods({ pods, parts }: Pick<ClusterSnapshot, 'pods' | 'parts'>): DrawnPod[] {
  const offNodes = poweredOffNodes(parts);
  return pods.map((pod) => {
    const reported = asReported(pod);
    // The API keeps saying Running after a power failure, because no kubelet is left to report it.
    const isOff = offNodes.has(pod.node) && (reported.health === 'ready' || reported.health === 'waiting');
    return isOff ? { ...reported, health: 'failed', status: 'Node is powered off' } : reported;
  });
}

/** The map, its cards, its sentence and the colours all ask for the same Pods. */
const reportedPods = new WeakMap<PodView, DrawnPod>();

function asReported(pod: PodView): DrawnPod {
  const known = reportedPods.get(pod);
  if (known) return known;
  const workload = `${pod.namespace}/${pod.workload ?? `Pod/${pod.name}`}`;
  const reported = {
    // V8 is much slower to add fields to an object that begins with a spread.
    id: `pod/${pod.namespace}/${pod.name}`,
    ...pod,
    ...podStatus(pod),
    workload,
    version: pod.version ?? `${workload}#`,
  };
  reportedPods.set(pod, reported);
  return reported;
}

/** The learner's workloads, bare Pods and troubled Services, in the words of their cards. The worst come first. */
export function summarizeApps(
  { pods, wanted = [] }: Pick<ClusterSnapshot, 'pods' | 'wanted'>,
  namespace?: string,
  flags: readonly Flag[] = [],
): AppSummary[] {
  const flagged = flagsByKey(flags);
  const cards = wanted
    .filter(({ ref, state, replicas }) =>
      ref.kind === 'Service'
        ? state !== 'met' || flagged.has(objectKey(ref))
        : WORKLOADS.has(ref.kind) && replicas !== 0,
    )
    .map((card) => ({ ref: card.ref, ...wantedStatus(card.ref.kind, card) }));
  const ownerKind = (pod: PodView): string => pod.workload?.split('/')[0] ?? '';
  const bare = pods
    .filter((pod) => !WORKLOADS.has(ownerKind(pod)))
    .map((pod) => ({ ref: { kind: 'Pod', namespace: pod.namespace, name: pod.name }, ...podStatus(pod) }));
  return [...cards, ...bare]
    .filter(({ ref }) => isInScope(ref.namespace ?? '', { namespace, showSystem: false }))
    .map(({ ref, health, status }) => {
      const flag = flagged.get(objectKey(ref));
      const key = `${ref.namespace}/${ref.kind}/${ref.name}`;
      return { key, ref, health: shownHealth(health, flag), status: briefOf(health, flag) ?? status };
    })
    .sort((a, b) => WORST_FIRST.indexOf(a.health) - WORST_FIRST.indexOf(b.health));
}

const collator = new Intl.Collator('en', { numeric: true });

/** The oldest first, so that a new Pod does not move the others, and the same at every revision. */
export function byPlaceOnNode(a: DrawnPod, b: DrawnPod): number {
  const bySystem = Number(isSystemNamespace(a.namespace)) - Number(isSystemNamespace(b.namespace));
  const [first, second] = [a.createdAt ?? '', b.createdAt ?? ''];
  return bySystem || Number(first > second) - Number(first < second) || collator.compare(a.id, b.id);
}

import type { Health, ObjectStatus } from '../../contracts/explain/health.ts';
import { podStatus } from '../pod-status.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { isInScope, isSystemNamespace } from '../namespaces.ts';
import type { ClusterSnapshot, PodView } from '../../contracts/ipc/index.ts';
import { groupBy } from './group-by.ts';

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

const WORST_FIRST: readonly Health[] = ['failed', 'waiting', 'ready', 'terminating', 'done'];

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

/** One line for each of the learner's workloads and for each Service without endpoints, the worst first. */
export function summarizeApps(
  pods: readonly DrawnPod[],
  services: ClusterSnapshot['services'],
  namespace?: string,
  wanted: ClusterSnapshot['wanted'] = [],
): AppSummary[] {
  const isShown = (object: { namespace: string }): boolean =>
    isInScope(object.namespace, { namespace, showSystem: false });
  const statuses = new Map(
    [...groupBy(pods.filter(isShown), ({ workload }) => workload)].map(([key, own]) => [key, workloadStatus(own)]),
  );
  // The Pods that exist cannot tell that one is missing.
  for (const { ref, rows, wanted: wants, actual } of wanted) {
    const key = `${ref.namespace}/${ref.kind}/${ref.name}`;
    const isShort = isShown(ref) && rows.some(({ label, missing }) => label !== '' && missing > 0);
    if (isShort && statuses.get(key)?.health !== 'failed')
      statuses.set(key, { health: 'waiting', status: `${wants}, ${actual}` });
  }
  const workloads = [...statuses].map(([key, status]) => {
    const [ownNamespace, kind = '', name = ''] = key.split('/');
    return { key, ref: { kind, namespace: ownNamespace, name }, ...status };
  });
  const brokenServices = services
    .filter((service) => isShown(service) && service.hasSelector && service.podUids.length === 0)
    .map((service): AppSummary => ({
      key: service.uid,
      ref: { kind: 'Service', namespace: service.namespace, name: service.name },
      health: 'failed',
      status: service.selectsPods === false ? 'Service selects no Pods' : 'Service has no ready Pods',
    }));
  return [...workloads, ...brokenServices].sort(
    (a, b) => WORST_FIRST.indexOf(a.health) - WORST_FIRST.indexOf(b.health),
  );
}

export function workloadStatus(pods: readonly ObjectStatus[]): ObjectStatus {
  const active = pods.filter(({ health }) => health !== 'terminating' && health !== 'done');
  const { health, status } = active[0] ?? pods[0]!;
  if (active.length <= 1) return { health, status };
  const ready = active.filter((pod) => pod.health === 'ready').length;
  const failing = active.filter((pod) => pod.health === 'failed').length;
  if (failing > 0) return { health: 'failed', status: `${ready} of ${active.length} ready, ${failing} failing` };
  return { health: ready === active.length ? 'ready' : 'waiting', status: `${ready} of ${active.length} Pods ready` };
}

const collator = new Intl.Collator('en', { numeric: true });

/** The oldest first, so that a new Pod does not move the others, and the same at every revision. */
export function byPlaceOnNode(a: DrawnPod, b: DrawnPod): number {
  const bySystem = Number(isSystemNamespace(a.namespace)) - Number(isSystemNamespace(b.namespace));
  const [first, second] = [a.createdAt ?? '', b.createdAt ?? ''];
  return bySystem || Number(first > second) - Number(first < second) || collator.compare(a.id, b.id);
}

import { podStatus, type Health, type ObjectStatus } from '../../app/contracts/explain/health.ts';
import type { ObjectRef } from '../../app/contracts/explain/object-ref.ts';
import { isInScope, isSystemNamespace } from '../../app/contracts/explain/scope.ts';
import type { ClusterSnapshot, PodView } from '../../app/contracts/ipc/index.ts';
import { groupBy } from './group-by.ts';

/** A Pod as the views draw it. Its `workload` is `NAMESPACE/KIND/NAME`. */
export interface DrawnPod extends PodView, ObjectStatus {
  readonly id: string;
  readonly workload: string;
}

export interface AppSummary extends ObjectStatus {
  readonly key: string;
  readonly ref: ObjectRef;
}

/** By workload: the number of a `data-owner` colour in views.css. */
export type OwnerColors = ReadonlyMap<string, number>;

/** Olive, pink and brown are closest to the colours of health, so they come last. */
const FIRST_COLORS = [0, 1, 2];
const LAST_COLORS = [4, 3, 5];
const WORST_FIRST: readonly Health[] = ['failed', 'waiting', 'ready', 'terminating', 'done'];

/** kind lists a node's power as a component; the simulator marks the components on it. */
export function poweredOffNodes(parts: ClusterSnapshot['parts']): Set<string | undefined> {
  const off = parts.filter(({ id, running, isNodeOff }) => isNodeOff || (!running && id.startsWith('node/')));
  return new Set(off.flatMap(({ id }) => id.split('/').slice(1)));
}

export function drawnPods({ pods, parts }: Pick<ClusterSnapshot, 'pods' | 'parts'>): DrawnPod[] {
  const offNodes = poweredOffNodes(parts);
  return pods.map((pod) => {
    const reported = podStatus(pod);
    // The API keeps saying Running after a power failure, because no kubelet is left to report it.
    const isOff = offNodes.has(pod.node) && (reported.health === 'ready' || reported.health === 'waiting');
    return {
      ...pod,
      ...(isOff ? { health: 'failed', status: 'Node is powered off' } : reported),
      id: `pod/${pod.namespace}/${pod.name}`,
      workload: `${pod.namespace}/${pod.workload ?? `Pod/${pod.name}`}`,
    };
  });
}

/** One line for each of the learner's workloads and for each Service without endpoints, the worst first. */
export function summarizeApps(
  pods: readonly DrawnPod[],
  services: ClusterSnapshot['services'],
  namespace?: string,
): AppSummary[] {
  const isShown = (object: { namespace: string }): boolean =>
    isInScope(object.namespace, { namespace, showSystem: false });
  const workloads = [...groupBy(pods.filter(isShown), ({ workload }) => workload)].map(([key, members]) => {
    const [ownNamespace, kind = '', name = ''] = key.split('/');
    return { key, ref: { kind, namespace: ownNamespace, name }, ...workloadStatus(members) };
  });
  const brokenServices = services
    .filter((service) => isShown(service) && service.hasSelector && service.podUids.length === 0)
    .map((service): AppSummary => ({
      key: service.uid,
      ref: { kind: 'Service', namespace: service.namespace, name: service.name },
      health: 'failed',
      status: 'Service has no ready Pods',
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

/**
 * A workload keeps its colour while it has Pods. A new one gets the colour that was saved for it, else the one that
 * follows from its name, else the next that is free.
 */
export function assignColors(
  pods: readonly DrawnPod[],
  previous: OwnerColors = new Map(),
  saved: OwnerColors = new Map(),
): OwnerColors {
  const own = new Set(pods.filter(({ namespace }) => !isSystemNamespace(namespace)).map(({ workload }) => workload));
  const colors = new Map([...previous].filter(([workload]) => own.has(workload)));
  if (colors.size === previous.size && colors.size === own.size) return previous;
  for (const [workload, color] of saved) {
    if (own.has(workload) && !colors.has(workload) && ![...colors.values()].includes(color))
      colors.set(workload, color);
  }
  for (const workload of [...own].sort()) {
    if (colors.has(workload)) continue;
    const taken = new Set(colors.values());
    const preferred = [...workload].reduce((hash, letter) => (hash * 31 + letter.charCodeAt(0)) % 9_973, 0);
    const candidates = [
      ...FIRST_COLORS.map((_, step) => FIRST_COLORS[(preferred + step) % FIRST_COLORS.length]!),
      ...LAST_COLORS,
    ];
    colors.set(workload, candidates.find((color) => !taken.has(color)) ?? candidates[0]!);
  }
  return colors;
}

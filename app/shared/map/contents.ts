// Which objects are on the map. No overlay has a say in this.
import type { Flag } from '../../contracts/explain/diagnosis.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { WantedView } from '../../contracts/explain/wanted.ts';
import { groupBy } from '../diagram/group-by.ts';
import { drawnNodes, missingNodes, type DrawnNode } from '../diagram/nodes.ts';
import { objectKey } from '../diagram/object-key.ts';
import { placeOf } from '../diagram/story.ts';
import { subjectUids } from '../diagram/subject.ts';
import { waitCaptions } from '../diagram/waits.ts';
import { byPlaceOnNode, poweredOffNodes, type DrawnPod } from '../diagram/workloads.ts';
import { flagsByKey } from '../flagged.ts';
import { isInScope, isSystemNamespace } from '../namespaces.ts';
import { itemIdOf } from './identity.ts';
import type { MapState } from './input.ts';
import { instancesOf, type Instance } from './replicated/instances.ts';
import { earlierPods, truePods, type TruePod } from './true-pods.ts';

export interface Contents {
  readonly nodes: readonly DrawnNode[];
  readonly instances: readonly Instance[];
  readonly pods: readonly TruePod[];
  /** Also those outside the scope. */
  readonly allPods: readonly TruePod[];
  /** The machines without power. */
  readonly off: ReadonlySet<string | undefined>;
  /** By node. Empty if all are in one zone. */
  readonly zones: ReadonlyMap<string, string>;
  readonly wanted: readonly WantedView[];
  /** A hop or a beat is shown. */
  readonly isReplay: boolean;
  /** The item ids of the objects that the hop or beat is about. */
  readonly told: ReadonlySet<string>;
  /** The uids of the Pods and cards that the step is about. Empty if none of them is on the map. */
  readonly featured: ReadonlySet<string>;
  /** Countdowns in words, by object key. */
  readonly waits: ReadonlyMap<string, readonly string[]>;
  /** Faults that a status does not show, in words, by object key. */
  readonly marks: ReadonlyMap<string, readonly string[]>;
  /** By object key. */
  readonly flags: ReadonlyMap<string, Flag>;
  /** The uids of the Pods that run where no kubelet can report on them. */
  readonly knownToRun: ReadonlySet<string>;
}

export function contentsOf(state: MapState): Contents {
  const { cluster, story, scope, subject = [], pinned = [] } = state;
  const told = new Set(toldObjects(state).map(itemIdOf));
  const allPods = story ? earlierPods(cluster) : truePods(cluster);
  const zones = zonesOf(state);
  const zoneOf = ({ name, role }: DrawnNode): string => (role === 'worker' && zones.get(name)) || '';
  // The workers of a zone stand together, at the place of its first one.
  const machines = [...groupBy(drawnNodes(cluster), zoneOf).values()].flat();
  // A system Pod that is only mentioned must not take the room of the control plane's components.
  const isToldOfWorker = ({ id, node }: DrawnPod): boolean =>
    told.has(id) && machines.every(({ name, role }) => name !== node || role === 'worker');
  const isSystemSubject = (namespace: string, name: string): boolean =>
    isSystemNamespace(namespace) && subject.includes(name);
  // A new cluster has only system Pods, and they show what it still lacks.
  const hasReadyNode = cluster.nodes.length === 0 || cluster.nodes.some(({ ready }) => ready);
  const pods = allPods
    .filter(
      (pod) =>
        isInScope(pod.namespace, scope) ||
        isToldOfWorker(pod) ||
        (!hasReadyNode && !pod.node && isSystemNamespace(pod.namespace)) ||
        isSystemSubject(pod.namespace, pod.workload.slice(pod.namespace.length + 1)) ||
        [...subject, ...pinned].includes(`Pod/${pod.name}`),
    )
    .flatMap((pod) => {
      const place = story ? placeOf(pod, story) : 'as stored';
      if (place === 'record') return [];
      return [place === 'scheduler' ? { ...pod, node: undefined } : pod];
    })
    .sort(byPlaceOnNode);
  const wanted = (cluster.wanted ?? []).filter(({ ref }) => isInScope(ref.namespace, scope) || told.has(itemIdOf(ref)));
  // What the learner has just changed does not recede when the next step begins.
  const written = (state.happened ?? []).flatMap(({ act, objects }) => (act === 'store' ? objects : []));
  const hasSubject = subjectUids(subject, cluster, pods).size > 0;
  const named = hasSubject ? [...subject, ...written.map(({ kind, name }) => `${kind}/${name}`)] : [];
  const ofSubject = subjectUids(named, cluster, allPods);
  // These need no warning that they are only as last reported.
  const knownToRun = new Set(cluster.machines?.flatMap(({ running = [] }) => running.map(({ uid }) => uid)));

  return {
    nodes: [...machines, ...missingNodes(machines, pods)],
    instances: instancesOf(cluster, machines),
    pods,
    allPods,
    off: poweredOffNodes(cluster.parts),
    zones,
    wanted,
    isReplay: (story ?? state.beat) !== undefined,
    told,
    featured: new Set([...wanted, ...pods].map(({ uid }) => uid).filter((uid) => ofSubject.has(uid))),
    marks: new Map(
      state.marks?.filter(({ isPast }) => !isPast).map(({ object, wordings }) => [objectKey(object), wordings]),
    ),
    flags: flagsByKey(state.flags),
    knownToRun,
    waits: waitCaptions(
      state.timers,
      pods.filter(({ uid }) => !knownToRun.has(uid)),
    ),
  };
}

function toldObjects({ beat, story }: MapState): readonly ObjectRef[] {
  if (beat) return [beat.cause, ...beat.effects].filter((one) => typeof one !== 'string');
  return story?.frames[story.index]?.objects ?? [];
}

function zonesOf({ cluster: { nodes, machines = [] } }: MapState): Map<string, string> {
  const zones = new Map([...nodes, ...machines].flatMap(({ name, zone }) => (zone ? [[name, zone] as const] : [])));
  return new Set(zones.values()).size > 1 ? zones : new Map();
}

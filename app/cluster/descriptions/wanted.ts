import type { WantedView } from '../../contracts/explain/wanted.ts';
import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import type { ResourceRef } from '../cluster.ts';
import { compareCronJob, compareJob, isJobHistory } from './jobs.ts';
import { Members, type Comparison, type ListObjects } from './members.ts';
import { compareAutoscaler, compareBudget, compareClaim, compareService, isApiService } from './policies.ts';
import { compareDaemonSet, compareDeployment, compareReplicaSet, compareStatefulSet, isRevision } from './replicas.ts';

export interface WantedKind extends ResourceRef {
  readonly kind: string;
  readonly compare: (object: never, members: Members) => Comparison;
  /** Such an object gets no card on the map. */
  readonly omits?: (object: never) => boolean;
}

/** The kinds that get a card, in the order in which the cards stand. */
export const WANTED_KINDS: readonly WantedKind[] = [
  { kind: 'Deployment', group: 'apps', version: 'v1', resource: 'deployments', compare: compareDeployment },
  {
    kind: 'ReplicaSet',
    group: 'apps',
    version: 'v1',
    resource: 'replicasets',
    compare: compareReplicaSet,
    omits: isRevision,
  },
  { kind: 'StatefulSet', group: 'apps', version: 'v1', resource: 'statefulsets', compare: compareStatefulSet },
  { kind: 'DaemonSet', group: 'apps', version: 'v1', resource: 'daemonsets', compare: compareDaemonSet },
  { kind: 'CronJob', group: 'batch', version: 'v1', resource: 'cronjobs', compare: compareCronJob },
  { kind: 'Job', group: 'batch', version: 'v1', resource: 'jobs', compare: compareJob, omits: isJobHistory },
  {
    kind: 'HorizontalPodAutoscaler',
    group: 'autoscaling',
    version: 'v2',
    resource: 'horizontalpodautoscalers',
    compare: compareAutoscaler,
  },
  {
    kind: 'PodDisruptionBudget',
    group: 'policy',
    version: 'v1',
    resource: 'poddisruptionbudgets',
    compare: compareBudget,
  },
  { kind: 'Service', group: '', version: 'v1', resource: 'services', compare: compareService, omits: isApiService },
  {
    kind: 'PersistentVolumeClaim',
    group: '',
    version: 'v1',
    resource: 'persistentvolumeclaims',
    compare: compareClaim,
  },
];

const BEING_DELETED = { state: 'gap', note: 'being deleted, not yet gone' } as const;

/** The present and a replay list objects in different orders, and a card must not move between them. */
function byAge(a: WantedView, b: WantedView): number {
  const keyOf = ({ createdAt, ref }: WantedView): string => `${createdAt} ${ref.namespace} ${ref.name}`;
  return keyOf(a) < keyOf(b) ? -1 : 1;
}

/** Wanted against actual, for everything that has been asked for. */
export function wantedViews(list: ListObjects): WantedView[] {
  const members = new Members({ list });
  return WANTED_KINDS.flatMap(({ kind, group, compare, omits }) =>
    list<KubeObject>(kind)
      .flatMap((object) => {
        if (!isOfGroup(object, group) || omits?.(object as never)) return [];
        const comparison = compare(object as never, members);
        const { uid, namespace = '', name, creationTimestamp: createdAt, deletionTimestamp } = object.metadata;
        return [
          { uid, ref: { kind, namespace, name }, createdAt, ...comparison, ...(deletionTimestamp && BEING_DELETED) },
        ];
      })
      .sort(byAge),
  );
}

/** A custom resource may have the name of a built-in kind. The items of a watch have no `apiVersion`. */
function isOfGroup({ apiVersion }: Stored<KubeObject>, group: string): boolean {
  return apiVersion === undefined || apiVersion.split('/').slice(0, -1).join('') === group;
}

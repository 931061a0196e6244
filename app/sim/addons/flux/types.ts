import type { BuildOptions, GitReference } from '../../../cluster/git.ts';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import type { ResourceType } from '../../client/api-client.ts';
import { parseGoDuration } from '../../machinery/go/duration.ts';

/** `flux reconcile` asks for a pass by changing this annotation. */
export const REQUESTED_AT = 'reconcile.fluxcd.io/requestedAt';

export const KUSTOMIZE_GROUP = 'kustomize.toolkit.fluxcd.io';

export interface Condition {
  readonly type: string;
  readonly status: 'True' | 'False' | 'Unknown';
  readonly reason: string;
  readonly message: string;
  readonly observedGeneration?: number;
  readonly lastTransitionTime: string;
}

export interface FluxObject<Spec = object, Status = object> {
  readonly metadata: KubeObject['metadata'];
  readonly spec: Spec & { readonly interval: string; readonly timeout?: string; readonly suspend?: boolean };
  readonly status: Status & {
    conditions?: readonly Condition[];
    observedGeneration?: number;
    lastHandledReconcileAt?: string;
  };
}

export type GitRepository = FluxObject<
  { readonly url: string; readonly ref?: GitReference; readonly ignore?: string; readonly provider?: string },
  {
    artifact?: Record<'revision' | 'digest' | 'path' | 'url' | 'lastUpdateTime', string> & { size: number };
    observedIgnore?: string | null;
  }
>;

export interface Reference {
  readonly apiVersion?: string;
  readonly kind: string;
  readonly namespace?: string;
  readonly name: string;
}

export interface InventoryEntry {
  /** `NAMESPACE_NAME_GROUP_KIND` */
  readonly id: string;
  readonly v: string;
}

interface HistoryEntry {
  readonly digest: string;
  readonly firstReconciled: string;
  readonly lastReconciled: string;
  readonly lastReconciledDuration: string;
  readonly lastReconciledStatus: string;
  readonly totalReconciliations: number;
  readonly metadata: { readonly revision: string };
}

export type Kustomization = FluxObject<
  BuildOptions & {
    readonly sourceRef: Reference;
    readonly prune: boolean;
    readonly force?: boolean;
    readonly wait?: boolean;
    readonly retryInterval?: string;
    readonly deletionPolicy?: string;
    readonly healthChecks?: readonly Reference[];
    readonly dependsOn?: readonly { name: string; namespace?: string; readyExpr?: string }[];
    readonly commonMetadata?: Pick<KubeObject['metadata'], 'labels' | 'annotations'>;
  },
  {
    lastAppliedRevision?: string;
    lastAttemptedRevision?: string;
    inventory?: { readonly entries: readonly InventoryEntry[] };
    history?: readonly HistoryEntry[];
  }
>;

export const gitRepositories: ResourceType<GitRepository> = {
  group: 'source.toolkit.fluxcd.io',
  version: 'v1',
  resource: 'gitrepositories',
  kind: 'GitRepository',
  namespaced: true,
};

export const kustomizations: ResourceType<Kustomization> = {
  group: KUSTOMIZE_GROUP,
  version: 'v1',
  resource: 'kustomizations',
  kind: 'Kustomization',
  namespaced: true,
};

export const durationMs = (text: string): number => Number(parseGoDuration(text)) / 1e6 || 0;

const SHORTEST_TIMEOUT_MS = 30_000;

export const timeoutOf = ({ spec }: Kustomization): number =>
  Math.max(
    SHORTEST_TIMEOUT_MS,
    spec.timeout ? durationMs(spec.timeout) : durationMs(spec.interval) - SHORTEST_TIMEOUT_MS,
  );

/** What the controllers keep on their disks about an object. It is saved and rewound with the cluster. */
export const recordKey = (
  what: 'schedule' | 'artifact' | 'build',
  { metadata }: Pick<FluxObject, 'metadata'>,
): string => `/sim/flux/${what}/${metadata.uid}`;

// The fields of Flux's objects that Why reads. Real controllers write the same ones.
import type { GitReference } from '../../../cluster/git.ts';
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { KubeObject, Stored } from '../../../contracts/k8s/index.ts';
import { conditionOf } from '../../objects/conditions.ts';

export type FluxObject = Stored<KubeObject> & {
  readonly spec?: {
    readonly suspend?: boolean;
    readonly interval?: string;
    readonly sourceRef?: ObjectRef;
    readonly path?: string;
    readonly healthChecks?: readonly ObjectRef[];
    readonly url?: string;
    readonly ref?: GitReference;
    readonly ignore?: string;
  };
  readonly status?: {
    readonly artifact?: { readonly revision?: string; readonly lastUpdateTime?: string };
    readonly lastAppliedRevision?: string;
    readonly lastAttemptedRevision?: string;
    readonly inventory?: { readonly entries?: readonly { readonly id: string }[] };
    readonly history?: readonly { readonly firstReconciled?: string }[];
  };
};

export const KUSTOMIZE_GROUP = 'kustomize.toolkit.fluxcd.io';
export const FLUX_KINDS = ['GitRepository', 'Kustomization'];

export const isOfFlux = ({ apiVersion = '' }: KubeObject): boolean => apiVersion.includes('.toolkit.fluxcd.io/');
export const hashOf = (revision = ''): string => revision.split(':').at(-1)!;
export const commitOf = (revision?: string): string => `commit ${hashOf(revision).slice(0, 7)}`;

/** The last attempt has been applied, and its objects are not healthy yet. */
export const awaitsHealth = (object: KubeObject): boolean =>
  conditionOf(object, 'Ready')?.reason === 'HealthCheckFailed' || conditionOf(object, 'Healthy')?.status === 'Unknown';

export const sourceRefOf = ({ spec, metadata }: FluxObject): ObjectRef | undefined =>
  spec?.sourceRef && { ...spec.sourceRef, namespace: spec.sourceRef.namespace || metadata.namespace };

/** The Kustomization that last applied an object. */
export function applierOf({ metadata: { labels = {} } }: KubeObject): ObjectRef | undefined {
  const name = labels[`${KUSTOMIZE_GROUP}/name`];
  return name ? { kind: 'Kustomization', namespace: labels[`${KUSTOMIZE_GROUP}/namespace`], name } : undefined;
}

export function inventoryOf({ status }: FluxObject): ObjectRef[] {
  return (status?.inventory?.entries ?? []).map(({ id }) => {
    // The colons in the name of a role are written as two underscores.
    const [, namespace, name = '', kind = ''] = /^([^_]*)_(.+)_[^_]*_([^_]+)$/.exec(id) ?? [];
    return { kind, namespace: namespace || undefined, name: name.replaceAll('__', ':') };
  });
}

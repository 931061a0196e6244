import type { ObjectRef } from '../../contracts/explain/object-ref.ts';

/** `Pod`, `Deployment.apps`. A custom resource may reuse the name of a built-in kind. */
export function qualifiedKind({ kind, apiVersion = '' }: Pick<ObjectRef, 'kind' | 'apiVersion'>): string {
  return apiVersion.includes('/') ? `${kind}.${apiVersion.split('/')[0]}` : kind;
}

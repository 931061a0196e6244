import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';

export const ALL_NAMESPACES = '*';

/** Read access to a cluster's objects. Every object has its `kind` and `apiVersion`. Never mutate one. */
export interface ObjectSource {
  /** Absent for objects of the past. */
  readonly kinds?: readonly { readonly group: string; readonly resource: string }[];
  all(): readonly Stored<KubeObject>[];
  /** `list<Pod>('Pod', 'default')`. Without a namespace: from all namespaces. */
  list<T = KubeObject>(kind: string, namespace?: string): readonly Stored<T>[];
  /** The namespace is ignored for cluster-scoped kinds. */
  get<T = KubeObject>(ref: ObjectRef): Stored<T> | undefined;
  /**
   * False if this kind is not served or could not be listed: an object of it may exist although `get` finds none.
   * @param namespace where it must have been listed, or `ALL_NAMESPACES`. Without it, any one namespace is enough.
   */
  knows(kind: string, namespace?: string): boolean;
  /** What `kubectl get -o wide` printed for the object when it last changed, by column name. */
  cells(object: KubeObject): Readonly<Record<string, string>>;
}

export function refOf({ apiVersion, kind = '', metadata }: KubeObject): ObjectRef {
  return { apiVersion, kind, ...(metadata.namespace ? { namespace: metadata.namespace } : {}), name: metadata.name };
}

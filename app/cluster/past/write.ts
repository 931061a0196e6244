import type { KubeObject } from '../../contracts/k8s/index.ts';

/** A change that a request from outside the cluster made to the object that it addressed. */
export interface Write {
  /** An eviction is a `create` of that subresource. */
  readonly verb: 'create' | 'update' | 'delete';
  readonly subresource: string;
  readonly kind: string;
  /** Empty for a cluster-scoped object. */
  readonly namespace: string;
  readonly name: string;
  /** Such as `kubectl` or `helm`. */
  readonly program: string;
  /** Missing if the write removed it. */
  readonly object?: KubeObject;
  /** Missing if the write created it. */
  readonly oldObject?: KubeObject;
}

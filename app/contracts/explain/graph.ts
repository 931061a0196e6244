import type { ObjectDescription } from './health.ts';
import type { ObjectRef } from './object-ref.ts';
import type { Scope } from './scope.ts';

export interface GraphNode extends ObjectDescription {
  readonly id: string;
  readonly ref: ObjectRef;
  /** Shown after the kind: `rev 2`, `NodePort`. */
  readonly detail?: string;
  /** `NAMESPACE/KIND/NAME` of the workload whose colour it takes. */
  readonly workload?: string;
  /** Of a Pod or ReplicaSet: the version whose colour it takes instead. */
  readonly version?: string | undefined;
  readonly createdAt?: string;
  readonly labels?: Readonly<Record<string, string>> | undefined;
  /** By which it finds its Pods, as kubectl's `-l` takes it. */
  readonly selector?: string | undefined;
  /** Of the first container: `nginx:1.27`. */
  readonly image?: string | undefined;
  /** How many a Pod has, with its init containers. */
  readonly containers?: number | undefined;
  /** The directions in which NetworkPolicies isolate a Pod. */
  readonly isolation?: readonly ('ingress' | 'egress')[] | undefined;
  /** The root cause of its failure, as Why states it. */
  readonly cause?: string | undefined;
  /** The sentences of its warnings. */
  readonly warning?: string | undefined;
  /** Set when this is no object (a missing target, a user): the object that refers to it. */
  readonly referrer?: ObjectRef;
  /** The target of a dangling reference. `status` gives the reason. */
  readonly isMissing?: boolean;
}

export type Relation = 'owns' | 'routes' | 'uses' | 'scales' | 'applies' | 'grants';

export interface GraphEdge {
  readonly from: string;
  readonly to: string;
  readonly relation: Relation;
  /** What the arrow says. A Pod may both mount a ConfigMap and read variables from it. */
  readonly verbs: readonly string[];
  /** `inactive`: valid but without effect, like a Service's link to a Pod that is not ready. `blocked`: by a NetworkPolicy. */
  readonly state: 'active' | 'inactive' | 'broken' | 'blocked';
}

export interface ObjectGraph {
  /** Oldest first, so that new objects do not displace old ones. */
  readonly nodes: readonly GraphNode[];
  readonly edges: readonly GraphEdge[];
  /** The learner's namespaces in which nothing is drawn. */
  readonly emptyNamespaces?: readonly string[];
}

/** What a label selector matches now. */
export interface SelectorMatches {
  readonly selector: string;
  /** The label keys that it tests. */
  readonly keys: readonly string[];
  /** Of graph nodes. */
  readonly ids: readonly string[];
  /** Identifies the kubectl command that used it. Undefined: it is the selected object's selector. */
  readonly command?: string;
}

export interface GraphView extends ObjectGraph {
  readonly version: string;
  readonly matches?: SelectorMatches | undefined;
  /** The objects could not be refreshed; this is the last known state. */
  readonly isStale: boolean;
}

export interface GraphRequests {
  /**
   * A {@link GraphView} as JSON, or undefined while `known` is still the current version. As objects, a large graph would
   * be copied field by field at each border between the processes, and hold up a frame.
   */
  'graph:get': [
    Scope & { readonly known?: string | undefined; readonly selected?: ObjectRef | undefined },
    string | undefined,
  ];
}

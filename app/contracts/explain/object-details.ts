import type { ObjectDescription } from './health.ts';
import type { ObjectRef } from './object-ref.ts';

export interface LogQuery {
  readonly pod: ObjectRef;
  readonly container: string;
  /** The run before the last restart. */
  readonly previous: boolean;
}

export interface ObjectContainer {
  readonly pod: ObjectRef;
  readonly name: string;
  readonly image: string;
  readonly state: string;
  readonly isRunning: boolean;
  readonly restarts: number;
}

export interface ObjectSummary {
  readonly description: ObjectDescription;
  /** The columns of `kubectl get -o wide`. */
  readonly facts: readonly { readonly name: string; readonly value: string }[];
  readonly labels: readonly string[];
  readonly conditions: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  /** Of a Pod, or of the first Pods of a workload or Service. */
  readonly containers: readonly ObjectContainer[];
  /** Where an HTTP request to this object would go. */
  readonly url?: string;
  readonly canOpenShell: boolean;
  /** The API server is unreachable: this is the last known state. */
  readonly isStale: boolean;
}

export interface ObjectEvent {
  readonly id: string;
  readonly isWarning: boolean;
  readonly reason: string;
  readonly message: string;
  readonly source: string;
  readonly count: number;
  readonly age: string;
}

export interface RelatedGroup {
  /** `Owned by`, `Selects` */
  readonly relation: string;
  readonly objects: readonly { readonly object: ObjectRef; readonly isMissing: boolean }[];
  readonly omitted: number;
}

export interface FieldChange {
  /** `spec.template.spec.containers[nginx].image` */
  readonly path: string;
  readonly before?: string;
  readonly after?: string;
  /** The field manager that made the change, if `managedFields` says. */
  readonly manager?: string;
}

export interface ObjectRevision {
  readonly resourceVersion: string;
  readonly age: string;
  /** `earliest`: the oldest version that is still known, when that is not the creation. */
  readonly type: 'created' | 'earliest' | 'changed';
  readonly managers: readonly string[];
  readonly changes: readonly FieldChange[];
}

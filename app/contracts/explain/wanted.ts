import type { ObjectRef } from './object-ref.ts';

/** The Pods of one version of a workload, or those that a Service or budget counts. */
export interface SlotRow {
  /** The `version` of its Pods, where they share one. */
  readonly version?: string | undefined;
  /** Tells it from the other rows: `nginx:1.27`, `revision 2`. */
  readonly label: string;
  readonly podUids: readonly string[];
  /** Wanted, and not there. */
  readonly missing: number;
  /** An earlier ReplicaSet without Pods. */
  readonly isKept?: boolean;
}

/** One object that the learner asked for, with what it wants against what is there. */
export interface WantedView {
  /** Settings that differ from the defaults. They show when the object is in question. */
  readonly details?: readonly string[];
  /** The QoS class, requests and limits of a Pod of the wanted version. */
  readonly resources?: readonly string[] | undefined;
  /** What its stored status claims, while that is not what its Pods say. */
  readonly staleStatus?: string | undefined;
  readonly uid: string;
  readonly ref: ObjectRef & { readonly namespace: string };
  /** `wants 3` */
  readonly wanted: string;
  /** `has 2` */
  readonly actual: string;
  /** For where that does not fit. */
  readonly briefActual?: string | undefined;
  /** `failed`: its controller has given up. */
  readonly state: 'met' | 'gap' | 'failed';
  readonly rows: readonly SlotRow[];
  /** How many Pods a workload wants. */
  readonly replicas?: number | undefined;
  /** The rule that limits what its controller does now: `at most 4 Pods, at least 3 ready`. */
  readonly note?: string | undefined;
  readonly createdAt: string;
}

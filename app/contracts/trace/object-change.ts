import type { ObjectRef } from '../explain/object-ref.ts';

/** What one status report said about a container. */
export interface ContainerChange {
  readonly name: string;
  readonly image: string;
  /** It failed, or ended though it should keep running. */
  exit?: { readonly code: number; readonly reason?: string };
  restarted?: true;
  /** It cannot start, for a new reason. */
  waiting?: { readonly reason: string; readonly message: string };
}

/** What one write did to an object. Holds names and numbers only, so the trace never retains an object. */
export interface ObjectChange {
  /** `terminating`: the deletion timestamp was set. */
  action: 'created' | 'updated' | 'terminating' | 'deleted';
  /** The paths of the first few fields that changed. Only for the learner's own updates. */
  fields?: string[];
  /** The audit log does not say what changed. */
  isOpaque?: true;
  /** The controlling owner, in the object's namespace. */
  owner?: { readonly kind: string; readonly name: string };
  /** The top owner of a Pod or ReplicaSet: the Deployment, where there is one. */
  workload?: { readonly kind: string; readonly name: string };
  /** `metadata.generation` went up: the spec changed. */
  newGeneration?: true;
  /** The finalizers that hold a terminating object. */
  finalizers?: readonly string[];
  /** The node of a Pod; `bound` if this write assigned it. */
  node?: string;
  bound?: true;
  /** The new `status.phase`, if it changed. */
  phase?: string;
  /** The new status of the Ready condition of a Pod or Node, if it changed. */
  ready?: string;
  scaled?: { readonly from: number; readonly to: number };
  /** A workload reached its goal, or gave up. */
  outcome?: 'available' | 'complete' | 'failed' | 'stalled';
  outcomeMessage?: string;
  /** A workload now has this many Pods, all ready and up to date. */
  allReady?: number;
  /** A workload has a new Pod template, with this new image if one changed. */
  template?: { readonly rollout: 'rolling' | 'recreate'; readonly image?: string };
  container?: ContainerChange;
  /** The scheduler's message, when it first finds no node for a Pod. */
  unschedulable?: string;
  /** The node on which the scheduler has begun to make room for a Pod. */
  nominated?: string;
  /** The new `spec.unschedulable` of a Node. */
  cordoned?: boolean;
  /** Taints of a Node (`key:effect`), or names of the ready Pods in an EndpointSlice. */
  added?: readonly string[];
  removed?: readonly string[];
  /** A new Service selects Pods. */
  hasSelector?: true;
  /** The address that a LoadBalancer Service received. */
  address?: string;
  /** The content of a Warning Event. */
  warning?: { readonly reason: string; readonly message: string; readonly object: ObjectRef };
}

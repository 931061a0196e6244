import type { StoppedComponent } from './frame.ts';
import type { ObjectRef } from './object-ref.ts';
import type { Refusal } from './refusal.ts';

/** A sentence holds while all of these objects or components are `healthy` or `gone`, or while one is `unhealthy` or `refused`. */
export interface Claim {
  readonly state: 'healthy' | 'gone' | 'unhealthy' | 'refused';
  /** Where a Pod is stuck. Once it is past that, it can only be unhealthy for another reason. */
  readonly stuckAt?: 'scheduling' | 'starting' | undefined;
  readonly of: readonly (ObjectRef | string)[];
}

/** One cause and its effect. A replay goes in beats, and Details opens one into its hops. */
export interface Beat {
  /** Unique in its journey. Its position can change while the journey grows; this does not. */
  readonly id: number;
  /** A few words for the bar: "One is missing". */
  readonly title: string;
  /** "Deployment hello wants 3 Pods and has 2, so Kubernetes creates one." */
  readonly summary: string;
  /**
   * The object whose state causes the action: a Pod's top owner, a Node, a Service.
   * A string is a component's id, or `you`.
   */
  readonly cause: ObjectRef | string;
  /** The first of the objects that are acted on. One that is being created does not exist at `revision` yet. */
  readonly effects: readonly ObjectRef[];
  readonly failed: boolean;
  readonly claim?: Claim | undefined;
  readonly refusal?: Refusal;
  /** The sentence is true of the objects stored at this revision of etcd. Absent: it is about the present. */
  readonly revision?: number;
  /** Cluster time since the command. */
  readonly atMs: number;
  readonly stopped: readonly StoppedComponent[];
  /** Positions among the journey's frames, which its ghosts follow: where its hops begin, and the most telling one. */
  readonly firstFrame: number;
  readonly frame?: number;
  /** The link to the command was deduced, not recorded. */
  readonly inferred?: boolean;
}

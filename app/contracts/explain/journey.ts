import type { ShownCall } from '../trace/calls.ts';
import type { Beat } from './beat.ts';
import type { Frame, JourneyStage } from './frame.ts';
import type { ObjectRef } from './object-ref.ts';
import type { Passage } from './passage.ts';

export type { JourneyStage } from './frame.ts';

interface HopBase {
  readonly stage: JourneyStage;
  /** Who acts: `kubectl`, `etcd`, `kubelet/worker-1`, `kube-controller-manager/replicaset`. */
  readonly component: string;
  /** The edge of the diagram, as two `PartId`s. */
  readonly from: string;
  readonly to: string;
  readonly summary: string;
  /** The first object, if the hop folds several. */
  readonly object?: ObjectRef;
}

/** One thing that happened because of a command. The same step for several replicas is one hop. */
export interface Hop extends HopBase {
  /** Position in the journey, from 1. */
  readonly number: number;
  /** Cluster time since the command, in milliseconds. */
  readonly startMs: number;
  readonly endMs: number;
  /** What the component recorded: "ReplicaSet web wants 3, has 2." The first few only. */
  readonly reasons: readonly string[];
  /** What this step means, for a learner. */
  readonly note?: string;
  /** The message as the trace has it: `POST pods web`. */
  readonly message: string;
  /** How many objects the hop folds, and the first of them as `Kind/namespace/name`. */
  readonly count: number;
  readonly members: readonly string[];
  /** How often it happened, over all its objects. */
  readonly times: number;
  readonly isProblem?: boolean;
  /** The link to the command was deduced, not recorded. */
  readonly inferred?: boolean;
}

/** A hop that has not happened. `optional` needs another command; `blocked` cannot happen as things are. */
export interface Ghost extends HopBase {
  readonly state: 'waiting' | 'blocked' | 'optional';
  /** Its cause and effect as a beat tells them. Absent if waiting is all it takes. */
  readonly stall?: string;
}

/** What a command of the learner's does to the cluster. A `request` is one of `lab http`; `on-machine` logs in. */
export type CommandEffect = 'read' | 'change' | 'request' | 'on-machine';

export interface JourneySummary {
  readonly id: number;
  readonly command: string;
  /** Cluster time, in milliseconds since the epoch. */
  readonly at: number;
  /**
   * `none`: a request that was refused, or a write that was a dry run or changed nothing.
   * `unprompted`: no command caused it, and `command` says what happened.
   */
  readonly effect: 'read' | 'none' | 'changed' | 'unprompted';
  /** Of its latest request. Only the window gets it, for the latest commands. */
  readonly passage?: Passage | undefined;
}

export interface JourneyView extends JourneySummary {
  readonly hops: readonly Hop[];
  readonly ghosts: readonly Ghost[];
  /** Empty for a journey that version 0.1.0 saved. */
  readonly frames: readonly Frame[];
  /** Empty for a journey that was saved without them. It is replayed in hops. */
  readonly beats: readonly Beat[];
  /** More happened than a journey keeps. */
  readonly isTruncated: boolean;
}

export interface JourneyPanelView {
  /** Newest first. */
  readonly commands: readonly JourneySummary[];
  readonly journey?: JourneyView;
  /** The API server's latest call for the learner, until their next command. */
  readonly call?: ShownCall | undefined;
  /** The id of the last journey before the latest command on a node, which may have changed anything. */
  readonly beforeNodeCommand?: number | undefined;
  /** Changes whenever any journey does. */
  readonly version: string;
}

export interface JourneyStep {
  readonly journey: JourneyView;
  /** The hop that happened; absent if none did. */
  readonly hop?: number;
  /** How far the cluster's clock moved. */
  readonly advancedMs: number;
}

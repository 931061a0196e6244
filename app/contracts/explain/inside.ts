// What Look inside draws besides the cluster's snapshot.
import type { LoopView, MembersDetail, SchedulerDetail, WorkerContainerView } from '../inspection/index.ts';
import type { Grounds } from '../trace/grounds.ts';
import type { ObjectRef } from './object-ref.ts';
import type { Passage } from './passage.ts';
import type { PodSetting } from './pod-settings.ts';

/** A running container as its node sees it. */
export interface RunningContainer {
  readonly name: string;
  readonly memoryBytes: number;
  readonly cpus: number;
  readonly processes: readonly { readonly pid: number; readonly nodePid: number; readonly command: string }[];
  /** The names in each mount, by its path. */
  readonly files: Readonly<Record<string, readonly string[]>>;
}

export interface ContainerInside {
  readonly name: string;
  readonly image: string;
  readonly cpuLimit?: number | undefined;
  readonly memoryLimit?: number | undefined;
  readonly settings: readonly PodSetting[];
  readonly hasPreStop: boolean;
  readonly exitCode?: number | undefined;
  /** Why its previous run ended: `OOMKilled`. */
  readonly lastEnd?: string | undefined;
  /** Only the simulator knows these two. */
  readonly running?: Omit<RunningContainer, 'files'> | undefined;
  readonly kubelet?: WorkerContainerView | undefined;
}

export interface VolumeInside {
  readonly name: string;
  /** The field of the Pod's spec: `emptyDir`, `configMap`. */
  readonly type: string;
  readonly mounts: readonly { readonly container: string; readonly path: string; readonly isReadOnly: boolean }[];
  /** The first names, never the contents. Undefined if they cannot be seen. */
  readonly files?: readonly string[] | undefined;
  readonly fileCount: number;
  /** Admission added it, for the ServiceAccount's token. */
  readonly isToken: boolean;
}

export interface PodInside {
  readonly at: number;
  /** Nothing runs, whatever the Pod's status still says. */
  readonly isNodeOff?: boolean;
  readonly usesHostNetwork: boolean;
  readonly listeningPorts: readonly number[];
  readonly graceSeconds: number;
  readonly containers: readonly ContainerInside[];
  readonly volumes: readonly VolumeInside[];
}

/** A controller's latest piece of work. */
export interface Reconcile {
  readonly loop: string;
  /** `ReplicaSet controller` */
  readonly title: string;
  readonly at: number;
  /** What woke it: `DELETED pod web-x7q`. */
  readonly event?: string | undefined;
  readonly object: ObjectRef;
  readonly reason?: string | undefined;
  readonly gap?: Grounds['gap'];
  /** `create Pod`, and how often. */
  readonly writes: Readonly<Record<string, number>>;
}

export interface StoredWrite {
  /** `put /registry/pods/default/web` */
  readonly label: string;
  readonly revision?: number | undefined;
}

export interface RequestInside extends Passage {
  readonly write?: StoredWrite | undefined;
  /** The components that received its write as a watch event. */
  readonly receivers: readonly string[];
}

export interface ControlPlaneInside {
  /** For cloud-controller-manager. */
  readonly cloud?: Pick<ControlPlaneInside, 'reconciles' | 'loops'>;
  /** Of the learner and their Pods, one for each command, newest first. */
  readonly requests: readonly RequestInside[];
  /** The latest that the learner made. */
  readonly write?: StoredWrite | undefined;
  /** Newest first. */
  readonly reconciles: readonly Reconcile[];
  /** Only the simulator knows these three. */
  readonly loops?: readonly LoopView[] | undefined;
  readonly scheduler?: SchedulerDetail | undefined;
  readonly members?: MembersDetail['members'] | undefined;
}

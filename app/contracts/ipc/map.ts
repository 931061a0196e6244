/** What the diagram draws besides messages: state, pushed whole whenever it changes (it is small). */

import type { Architecture } from '../explain/architecture.ts';
import type { Timers } from '../explain/timers.ts';
import type { WantedView } from '../explain/wanted.ts';
import type { ProbeView } from '../inspection/index.ts';

export type ClusterState = 'starting' | 'running' | 'degraded' | 'stopped' | 'failed';

/** A part with its power switch. */
export interface PartView {
  /** A `PartId` of the trace. */
  readonly id: string;
  readonly running: boolean;
  /** It is stopped because its node has no power. */
  readonly isNodeOff?: boolean;
  /** Nobody stopped it: it is started again and again, and exits each time. */
  readonly isCrashing?: boolean | undefined;
  /** A container runtime whose process runs, but does not serve the kubelet. */
  readonly lacksCri?: boolean | undefined;
  /** It runs, but its kubeconfig or its permissions keep it from using the API server. */
  readonly isLockedOut?: boolean | undefined;
  /** It does not run because its machine is bare, which is no outage. */
  readonly absence?: 'not installed' | 'not set up' | undefined;
  /** One line: what it is doing now. */
  readonly now: string;
  readonly protection?: Protection | undefined;
  /**
   * Of a running instance, such as `kube-scheduler/NODE`, if the provider can tell. Otherwise the map reads the
   * instance's mirror Pod and Lease. A whole component is `standby` while none of its instances holds the Lease.
   */
  readonly role?: InstanceRole | undefined;
}

/** What one of several instances of a control plane component is to the others. */
export type InstanceRole =
  /** An etcd member that leads, or a scheduler or controller manager that holds its Lease. */
  | 'leader'
  | 'follower'
  /** An etcd member that has no leader, or etcd as a whole without a majority. */
  | 'alone'
  /** etcd as a whole, while a majority chooses a leader. */
  | 'electing'
  /** A scheduler or controller manager that waits for the Lease. */
  | 'standby'
  /** An API server, by its health check. */
  | 'ready'
  | 'not ready';

/** How a component's security differs from that of a new cluster. */
export interface Protection {
  /** It serves those whom it should refuse. */
  readonly isOpen: boolean;
  /** Longest first. */
  readonly captions: readonly string[];
}

export type ContainerRole = 'init' | 'sidecar' | 'debug';

/** The learner's own program, while `lab run` has one. */
export interface ProgramView {
  /** `scheduler.js` */
  readonly name: string;
  /** The id of the component whose work it does. */
  readonly replaces?: string | undefined;
  readonly running: boolean;
  /** It ran until a check stopped it, so that is not why its work is undone. */
  readonly isHeld?: boolean;
}

export interface ContainerView {
  readonly name: string;
  /** Absent for an ordinary container. */
  readonly role?: ContainerRole;
  readonly state: 'waiting' | 'running' | 'terminated';
  readonly ready: boolean;
  readonly restarts: number;
  /** `CrashLoopBackOff`, `ImagePullBackOff`, `Completed` … */
  readonly reason?: string;
  readonly probes?: readonly ProbeSpecView[];
  /** As written: `cpu 100m · memory 64Mi`. Both are absent without limits. */
  readonly requests?: string;
  readonly limits?: string;
  /** The profiles that it asks for: `RuntimeDefault`, or the name of one on its node. */
  readonly appArmor?: string;
  readonly seccomp?: string;
}

export interface ProbeSpecView {
  readonly kind: ProbeView['kind'];
  /** `GET /healthz`, `TCP 5432`, `cat /tmp/ready` */
  readonly action: string;
}

export interface PodView {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  /** Absent while nobody has picked a node. */
  readonly node?: string;
  /** What `kubectl get pods` prints under STATUS. */
  readonly status: string;
  readonly phase: string;
  /** What holds it up, in the words of whoever said so: the scheduler, its kubelet. */
  readonly why?: string;
  readonly ready: boolean;
  readonly ip?: string;
  readonly containers: readonly ContainerView[];
  /** Its init, sidecar and ephemeral containers. */
  readonly helpers?: readonly ContainerView[];
  /** A mirror of a static Pod on its node: part of the cluster itself. */
  readonly isStatic: boolean;
  readonly deleting: boolean;
  readonly owner?: string;
  /** What the learner created to get this Pod: `Deployment/web`, or the Pod itself. */
  readonly workload?: string;
  /** Equal for the Pods of one template of one workload. It decides their colour. */
  readonly version?: string;
  readonly createdAt?: string;
  /** Of its first container. */
  readonly image?: string;
  /** What the scheduler reserves for it. */
  readonly requests?: Resources;
  /** These two are for the card of a Pod that nothing owns: where and as whom it runs, and its QoS class. */
  readonly rules?: readonly string[];
  readonly resources?: readonly string[];
}

/** CPUs and bytes. */
export interface Resources {
  readonly cpu: number;
  readonly memory: number;
}

export interface NodeView {
  readonly name: string;
  readonly role: 'control-plane' | 'etcd' | 'worker';
  readonly ready: boolean;
  /** `Ready`, `NotReady`, `Ready,SchedulingDisabled`: the STATUS column. */
  readonly status: string;
  readonly address?: string;
  readonly podRange?: string;
  /** Its label `topology.kubernetes.io/zone`. */
  readonly zone?: string;
  /** What sets it apart: its version during an upgrade, and the taints and labels that people gave it. */
  readonly marks?: readonly string[];
  /** What its kubelet reports to be missing, while it is NotReady. */
  readonly lack?: string;
  /** Requested share of allocatable, 0–1. */
  readonly cpuRequested: number;
  readonly memoryRequested: number;
  readonly allocatable?: Resources;
}

/** A Pod with a running container, as its machine's container runtime knows it. */
export interface RunningPod {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly ip?: string;
  /** By the cluster's clock. */
  readonly startedAt?: number;
}

/** What is true of a node's machine, whatever its Node object says. */
export interface MachineView {
  readonly name: string;
  readonly role: NodeView['role'];
  readonly zone?: string;
  readonly hasPower: boolean;
  /**
   * What runs there, static Pods excepted. Present only while the stored Pods may be wrong, because the kubelet cannot
   * report, and only if the provider can tell. A Pod that was deleted by force is listed here and nowhere else.
   */
  readonly running?: readonly RunningPod[] | undefined;
}

/** No packet passes between two groups of machines, in either direction. */
export interface NetworkCut {
  readonly nodes: readonly string[];
  /** Absent: everything else, including load balancers, visitors and the learner's kubectl. */
  readonly from?: readonly string[];
}

/** What is wrong with the machines at one moment. */
export interface MachineFaults {
  readonly cuts: readonly NetworkCut[];
  /** The names of those without power. */
  readonly off: readonly string[];
}

export interface ServiceView {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly type: string;
  readonly clusterIP: string;
  /** Of its load balancer, once it has one. */
  readonly externalAddress?: string;
  readonly ports: readonly string[];
  /** UIDs of the Pods behind it now. */
  readonly podUids: readonly string[];
}

export interface ClusterSnapshot {
  readonly provider: 'sim' | 'kind' | 'context';
  /** Of a kind cluster or a context. */
  readonly name?: string;
  /** It is looked at only: a context whose user allowed no changes. */
  readonly isReadOnly?: boolean;
  readonly state: ClusterState;
  readonly message: string;
  /** Kubernetes version, `v1.30.2`. */
  readonly version: string;
  readonly revision: number;
  /** Nothing but heartbeats has happened for a while. The next change brings a snapshot without this. */
  readonly isCalm?: true;
  readonly namespaces?: readonly string[];
  readonly nodes: readonly NodeView[];
  readonly pods: readonly PodView[];
  readonly services: readonly ServiceView[];
  readonly wanted?: readonly WantedView[];
  /** Of an earlier moment only, and without countdowns. The present's are asked for with `timers:view`. */
  readonly timers?: Timers | undefined;
  /**
   * With several control plane machines, it also lists `etcd/NODE`, `kube-apiserver/NODE`, `kube-scheduler/NODE`,
   * `kube-controller-manager/NODE` and `api-load-balancer`. A bare name then means the group, which runs while it can
   * do its work.
   */
  readonly parts: readonly PartView[];
  /** Of a context, which has no `parts`, once it has been read. */
  readonly architecture?: Architecture | undefined;
  /** With several control plane nodes: the node that each component's Lease names, by component. */
  readonly leaseHolders?: Readonly<Record<string, string>> | undefined;
  /** The node that it named before, if it was seen to move. */
  readonly formerHolders?: Readonly<Record<string, string>> | undefined;
  /** Those and the instances' roles have not changed since this revision. Earlier ones are not kept. */
  readonly rolesSince?: number | undefined;
  /** These two do not come from the API server, so they stay current without it. */
  readonly machines?: readonly MachineView[];
  readonly cuts?: readonly NetworkCut[];
  readonly program?: ProgramView | undefined;
}

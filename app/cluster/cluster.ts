import type { ProgramHost } from '../base/real-programs/protocol.ts';
import type { Disposable, Event } from '../base/lifecycle/index.ts';
import type { Timers } from '../contracts/explain/timers.ts';
import type { CloudDetail } from '../contracts/inspection/index.ts';
import type { PacketStep } from '../contracts/inspection/packet-step.ts';
import type { KubeObject } from '../contracts/k8s/index.ts';
import type { MachineFaults, ClusterState, PartView } from '../contracts/ipc/map.ts';
import type { TraceEvent } from '../contracts/trace/index.ts';
import type { NotSimulated } from '../contracts/explain/not-simulated.ts';
import type { OutboundCapability } from './outbound.ts';
import type { DiagnosticsCapability } from './diagnostics.ts';
import type { OwnershipCapability } from './ownership/capability.ts';
import type { OwnImagesCapability, RegistryCapability } from './own-images.ts';
import type { ProgramsCapability } from './programs.ts';
import type { ContainersCapability } from './containers.ts';
import type { CopiesCapability } from './copies.ts';
import type { StandInsCapability } from './stand-ins.ts';
import type { Write } from './past/write.ts';
import type { ConnectionAttempt, RequestRecord, VisitorsCapability } from './visitors.ts';
import type { MachinesCapability } from './machines.ts';
import type { GitCapability } from './git.ts';
import type { NodeFactsCapability } from './node-facts/capability.ts';
import type { ArchitectureCapability } from './architecture/capability.ts';

export interface ClusterStatus {
  readonly state: ClusterState;
  /** What it is doing or what is wrong, one sentence. */
  readonly message: string;
}

/** Told how far a long operation is. */
export interface Progress {
  /** `fraction` in [0, 1]; absent when unknown. */
  report(step: string, fraction?: number): void;
}

/** Of which machines a cluster is made. */
export interface ClusterShape {
  /** Members of etcd: the first beside the control plane, each other one on a machine of its own. */
  readonly etcdMembers: number;
  /** Absent: one. Several have an etcd member each, and a load balancer. */
  readonly controlPlanes?: number | undefined;
  /** The machines are dealt out to so many zones in turn. */
  readonly zones?: number | undefined;
  /** What is installed; see `addonShape`. Absent: everything. */
  readonly addons?: readonly string[];
  readonly cloud?: boolean;
  readonly storage?: boolean;
}

/** A small core; what only one provider can do is a capability, never a method that throws. */
export interface Cluster extends AsyncDisposable {
  readonly provider: 'sim' | 'kind' | 'context';
  /** It is looked at only: nothing can be changed in it, by nobody, through this port. */
  readonly isReadOnly: boolean;
  /** The user may not list the Pods of all namespaces, so this one is watched. Known once it has started. */
  readonly onlyNamespace?: string | undefined;
  /** A private kubeconfig (mode 0600) that reaches this cluster. */
  readonly kubeconfigPath: string;
  readonly client: KubeClient;
  /** For what the window asks again and again, where that must be spared. Its answers may be ten seconds old. */
  readonly pollingClient?: KubeClient;
  readonly status: ClusterStatus;
  readonly onDidChangeStatus: Event<ClusterStatus>;
  start(progress: Progress, signal: AbortSignal): Promise<void>;
  /**
   * Back to the state of a fresh cluster. @throws `no-reset` where there is no way back
   * @param shape other machines than before; only a simulated cluster has a choice
   */
  reset(signal: AbortSignal, shape?: ClusterShape): Promise<void>;
  capability<K extends keyof Capabilities>(name: K): Capabilities[K] | undefined;
}

export interface Capabilities {
  readonly trace: TraceCapability;
  readonly time: TimeCapability;
  readonly timers: TimersCapability;
  readonly components: ComponentsCapability;
  readonly architecture: ArchitectureCapability;
  readonly inside: InsideCapability;
  readonly containers: ContainersCapability;
  readonly visitors: VisitorsCapability;
  readonly machines: MachinesCapability;
  readonly wires: WiresCapability;
  readonly network: NetworkCapability;
  readonly nodeShell: NodeShellCapability;
  readonly nodeFacts: NodeFactsCapability;
  readonly images: ImagesCapability;
  readonly ownImages: OwnImagesCapability;
  readonly registry: RegistryCapability;
  readonly git: GitCapability;
  readonly standIns: StandInsCapability;
  readonly copies: CopiesCapability;
  readonly snapshots: SnapshotsCapability;
  readonly outbound: OutboundCapability;
  readonly programs: ProgramsCapability;
  readonly cloud: CloudCapability;
  readonly diagnostics: DiagnosticsCapability;
  readonly discovery: DiscoveryCapability;
  readonly notSimulated: NotSimulatedCapability;
  readonly ownership: OwnershipCapability;
}

/** What the API server says it serves, also while it is stopped. Aggregated APIs are left out. */
export interface DiscoveryCapability {
  /** The URL in the kubeconfig. */
  server(): string;
  /** An APIResourceList for each group and version, the core group first and a group's preferred version first. */
  resourceLists(): readonly { readonly groupVersion: string }[];
}

/** What the learner asked for and the simulator does not model. */
export interface NotSimulatedCapability {
  list(): readonly NotSimulated[];
  /** The settings that `Pod NAMESPACE/NAME`, or a component such as `kubelet/worker-1`, has now and ignores. */
  settingsOf(owner: string): readonly string[];
  /** Fires once for each subject. */
  readonly onDidReport: Event<NotSimulated>;
}

export type MachineState = 'running' | 'stopped' | 'deleted';

/** The console of the provider. What is done here, Kubernetes is not told: it has to find out. */
export interface CloudCapability {
  view(): CloudDetail;
  /** @throws `unknown-machine`; `machine-protected` for deleting one that is no worker */
  setMachine(name: string, state: MachineState): void;
  /** @param change.quota of load balancers; those that are up stay @param change.hasOutage every order of the cluster fails */
  setTerms(change: { readonly quota?: number; readonly hasOutage?: boolean }): void;
}

/** Images can be brought onto the nodes beforehand, so that Pods need no network to start. */
export interface ImagesCapability {
  /** Those that are there already cost little. @throws why one cannot be brought */
  load(images: readonly string[], progress: Progress, signal: AbortSignal): Promise<void>;
}

/** A moment of a cluster's life. */
export interface Moment {
  /** Virtual milliseconds since the epoch. */
  readonly at: number;
  /** Of etcd. */
  readonly revision: number;
}

/** A moment at which somebody did something. */
export interface Mark extends Moment {
  /** `POST deployments web` */
  readonly what: string;
  /** A cut or a machine's power changed, which makes no revision. `what` is then a phrase: `powered off worker-1`. */
  readonly isFault?: boolean;
  /** A command in a container or on a node, during which files or a server's data changed: `exec web: rm /data/old`. */
  readonly isCommand?: boolean;
  /** The name of its {@link NamedMoment}. */
  readonly name: string;
}

/** One of the moments of a revision. There are several after a restore of etcd, or if a change made no revision. */
export interface NamedMoment extends Moment {
  /** Its place in the timeline, for a {@link Destination}. */
  readonly entry: number;
  /** `562.2` is the second moment of revision 562. */
  readonly fullName: string;
  /** The bare revision for one of them, and the full name for the others. */
  readonly name: string;
  /** 2 if etcd had reached this revision for the second time. */
  readonly occurrence: number;
}

export interface SnapshotView extends Moment {
  readonly id: string;
  readonly name: string;
  /** Real milliseconds since the epoch. */
  readonly savedAt: number;
  /** Kept by itself: the present that was left when somebody went back. */
  readonly automatic: boolean;
}

/** The learner has gone back and changed nothing since. The history from before the first rewind is still the listed one. */
export interface SearchView {
  /** Of the listed history. The search began at its last moment. */
  readonly span: { readonly first: Moment; readonly last: Moment };
  /** Where the last rewind led. */
  readonly arrival: Moment;
  /** Whether the cluster has reached this revision by itself during the search, apart from the listed history. */
  hasPassed(revision: number): boolean;
  /** A note as it was when the search began. */
  recall<T extends object>(name: string): T | undefined;
}

/**
 * A revision (its last moment), a time (the last moment not after it), an entry of the listed history, or a snapshot by its name
 * or id. A revision is one of the history that leads to the present, unless `isListed` asks for the listed history.
 */
export type Destination =
  | { readonly revision: number; readonly isListed?: boolean | undefined }
  | { readonly at: number }
  | { readonly entry: number }
  | { readonly snapshot: string };

/**
 * The past: what it was, and the way back. Going somewhere replaces the whole cluster, its clock and its machines too; the
 * present that is left is kept as a snapshot. Connections of clients end, as when an etcd is restored.
 */
export interface SnapshotsCapability {
  /** From when on there is a way back. */
  readonly span: { readonly first: Moment; readonly last: Moment };
  readonly search: SearchView | undefined;
  /** Where undoing the last rewind leads: to where its search began. */
  readonly undo: SnapshotView | undefined;
  /** Defined if a history that was left used this revision for another moment. `snapshot` is its end, if it is still kept. */
  leftWith(revision: number): { readonly snapshot: SnapshotView | undefined } | undefined;
  /** The listed history, oldest first: what was done in that time, or in a search's. The next two also speak of it. */
  marks(): readonly Mark[];
  /** Oldest first. Empty if the history does not have the revision. */
  momentsOfRevision(revision: number): readonly NamedMoment[];
  /** Those of these moments that their revision still leads to, because no later restore of etcd uses it again. */
  withOwnRevision<T extends Moment>(moments: readonly T[]): T[];
  list(): readonly SnapshotView[];
  /** The list of snapshots changed. */
  readonly onDidChange: Event<void>;
  /** The cluster is another one now. */
  readonly onDidGo: Event<Moment>;
  /** The moment that is meant. Throws an OrreryError when it is not remembered. */
  momentOf(destination: Destination): Moment;
  /** All Kubernetes objects as they were. */
  look(destination: Destination): readonly KubeObject[];
  /** The ids of the components that were switched off. */
  stoppedAt(destination: Destination): readonly string[];
  faultsAt(destination: Destination): MachineFaults;
  /** Resolves when the cluster lives on from there. */
  goTo(destination: Destination, signal: AbortSignal): Promise<Moment>;
  save(name: string): Promise<SnapshotView>;
  remove(id: string): Promise<void>;
  /** Writes a snapshot, or the present, to a file that another Orrery can open. Its Secrets are in it; its keys are not. */
  exportTo(file: string, snapshot?: string): Promise<void>;
  /** Puts a file's state on the list. Throws an OrreryError for what is none. */
  importFrom(file: string): Promise<SnapshotView>;
  /** A note that is kept with the cluster, and goes back with it. */
  recall<T extends object>(name: string): T | undefined;
  remember(name: string, note: object): void;
  /** From now on, keeps what clients outside the cluster write, Orrery excepted. Like a note, it goes back with the cluster. */
  recordWrites(): void;
  /** Oldest first. */
  writes(): readonly Write[];
  /** Resolves when the log on disk holds everything up to now. */
  flush(): Promise<void>;
}

/** Something is wrong with the wires between two nodes, one way; a node that is left out is any. */
export interface LinkFault {
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly latencyMs?: number | undefined;
  readonly lossPercent?: number | undefined;
}

/** The wires between the nodes can be made slow or lossy. */
export interface WiresCapability {
  /** What is wrong now. */
  list(): readonly LinkFault[];
  /** Disposing heals it; so does a reset. */
  add(fault: LinkFault): { dispose(): void };
  /** All wires are good again. */
  heal(): void;
  /** Resolves when the wires are as `list` says; where it is missing, they are so at once. @throws why the last change could not be made */
  settled?(): Promise<void>;
}

/** The wires, and the way of one packet over them. */
export interface NetworkCapability extends WiresCapability {
  /**
   * The way that a first packet would take now, step by step: rules, endpoint, policies, wires. Nothing is sent.
   * @param from a node, or `namespace/pod`
   */
  explain(
    from: string,
    to: { readonly address: string; readonly port: number; readonly protocol?: 'tcp' | 'udp' },
  ): readonly PacketStep[];
}

/** A root shell on a machine of the cluster: crictl, systemctl, journalctl, /etc/kubernetes. */
export interface NodeShellCapability {
  /** Names of the machines that have one. */
  nodes(): readonly string[];
  /**
   * Undefined: there is no such machine. @throws `machine-off`
   * @param programs only for a login that the learner opened: runs kubectl and helm for a simulated node
   */
  open(node: string, command?: string, programs?: ProgramHost): NodeShell | undefined;
  /** Only on simulated nodes. It creates the directories above the file. */
  writeFile?(node: string, path: string, text: string): void;
  /** Only on simulated nodes: grows whenever the learner presses Enter in a login. */
  linesEntered?(): number;
  /** Only on simulated nodes: also grows when a command of the learner's ends, or `writeFile` is called. */
  activity?(): number;
  /** Only on simulated nodes: fires just before a command of the learner's runs there. */
  readonly onWillRun?: Event<CommandOnNode>;
}

export interface CommandOnNode {
  readonly node: string;
  readonly commandLine: string;
  readonly ended: Promise<void>;
}

export interface NodeShell extends Disposable {
  write(data: Uint8Array): void;
  /** Characters. */
  resize(columns: number, rows: number): void;
  /** What the terminal shows, until the shell ends. One reader. */
  readonly output: AsyncIterable<Uint8Array>;
  readonly exited: Promise<number>;
}

/** Requests from a machine of the cluster, through kube-proxy's rules and the cluster network. */
export interface InsideCapability {
  /**
   * @param url `http://10.96.1.2:80/path`
   * @param options.node where it starts; a worker if left out; `internet`: a machine outside the cluster, where there is one
   * @param options.pod `namespace/name`: from inside this Pod, with its own resolver, instead
   * @param options.silent leaves no trace: a check that looks by itself is not something that the learner did
   * @param options.awaitsRules the simulator first lets kube-proxy write what it has received, which takes a second at most
   * @param options.isLabHttp the simulator reports it as an `OwnRequest`
   * @param options.onRecord called when the request has ended, well or badly, by a provider that sees its packets
   * @throws DialError and its like
   */
  get(
    url: string,
    options?: {
      node?: string;
      pod?: string;
      timeoutMs?: number;
      silent?: boolean;
      awaitsRules?: boolean;
      isLabHttp?: boolean;
      onRecord?: (record: RequestRecord) => void;
      headers?: Readonly<Record<string, string>>;
    },
  ): Promise<InsideResponse>;
  /** Runs a shell script in a container of a real cluster. */
  exec?(target: { namespace: string; pod: string; container: string }, script: string): Promise<{ code: number }>;
}

export interface InsideResponse {
  readonly code: number;
  readonly body: string;
  /** By lower-case name, if the provider can tell. */
  readonly headers?: Readonly<Record<string, string>>;
  /** The IP address that accepted the connection, after Service rules, if the provider can tell. */
  readonly peer?: string;
  /** Through load balancers and proxies to the last server, if the provider can tell. */
  readonly connections?: readonly ConnectionAttempt[];
}

export interface TraceCapability {
  readonly last: number;
  since(seq: number): readonly TraceEvent[];
  readonly onDidAppend: Event<TraceEvent>;
}

export interface TimeState {
  /** Virtual milliseconds since the epoch. */
  readonly now: number;
  readonly paused: boolean;
  readonly speed: number;
}

export interface TimeCapability {
  readonly state: TimeState;
  readonly onDidChange: Event<TimeState>;
  pause(): void;
  resume(): void;
  /** The next thing that would happen, then still again. */
  step(): Promise<void>;
  /** Lets this much time pass at once, with all that happens in it. */
  advance(ms: number): Promise<void>;
  /** Passes over a quiet time. What expires in it expires, but what repeats runs only once, at its end. */
  jump(ms: number): Promise<void>;
  setSpeed(speed: number): void;
}

/** What the components themselves are counting. */
export interface TimersCapability {
  read(): Timers;
}

/** Power switches and inspectors of the parts. */
export interface ComponentsCapability {
  list(): readonly PartView[];
  readonly onDidChange: Event<readonly PartView[]>;
  start(id: string): void;
  /** @param isSecret a static Pod's manifest is kept where the learner will not come across it */
  stop(id: string, isSecret?: boolean): void;
  /** Resolves when what was switched runs or has ended; where it is missing, it does so at once. @throws why the last switch did nothing */
  settled?(): Promise<void>;
  /** Undefined: there is no such part. */
  inspect(id: string): PartInspection | undefined;
  /** Of a component that is locked out. */
  refusal?(id: string): ApiRefusal | undefined;
  /** The error with which a static Pod's program fails to start. It is known without an API server. */
  startError?(id: string): string | undefined;
}

/** Why a running component cannot use the API server. */
export interface ApiRefusal {
  readonly kind: 'address' | 'authority' | 'credential' | 'anonymous' | 'permission';
  /** From its log. */
  readonly line: string;
}

/** What a part tells of itself. */
export interface PartInspection {
  readonly now: string;
  readonly facts: readonly { readonly name: string; readonly value: string | number }[];
  readonly detail?: Readonly<Record<string, unknown>>;
}

/** An object with the cells that `kubectl get -o wide` would print for it, by column name. */
export interface TableRow<T> {
  readonly object: T;
  readonly cells: Readonly<Record<string, string>>;
}

export interface ListResult<T = KubeObject> {
  readonly items: readonly T[];
  readonly resourceVersion: string;
}

/** A resource by path: `{ group: '', version: 'v1', resource: 'pods', namespace: 'lab' }`. */
export interface ResourceRef {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly namespace?: string;
}

/** The API client that checks, the diagram and the labs use: HTTPS with the cluster's kubeconfig, on every provider. */
export interface KubeClient {
  list<T = KubeObject>(
    ref: ResourceRef,
    options?: { labelSelector?: string; fieldSelector?: string; signal?: AbortSignal },
  ): Promise<ListResult<T>>;
  get<T = KubeObject>(ref: ResourceRef, name: string, signal?: AbortSignal): Promise<T | undefined>;
  create<T = KubeObject>(ref: ResourceRef, object: unknown, signal?: AbortSignal): Promise<T>;
  /** Server-side apply as `orrery`, forced. */
  apply<T = KubeObject>(ref: ResourceRef, name: string, object: unknown, signal?: AbortSignal): Promise<T>;
  delete(
    ref: ResourceRef,
    name: string,
    options?: { gracePeriodSeconds?: number; signal?: AbortSignal },
  ): Promise<void>;
  /** List, then watch, again and again, until disposed. `onChange` gets the whole current set. */
  watchAll<T = KubeObject>(
    ref: ResourceRef,
    onChange: (items: ReadonlyMap<string, T>) => void,
    onError?: (error: Error) => void,
  ): { dispose(): void };
  /** As `watchAll`, with the cells that the server prints: pictures say what kubectl says. */
  watchRows<T = KubeObject>(
    ref: ResourceRef,
    /** `onlyNamespace`: all namespaces were asked for and forbidden, so the rows are those of this one. */
    onChange: (rows: ReadonlyMap<string, TableRow<T>>, onlyNamespace?: string) => void,
    onError?: (error: Error) => void,
  ): { dispose(): void };
  /** Any path; for `http` checks through the service proxy and for /readyz. */
  raw(
    method: string,
    path: string,
    options?: { body?: unknown; headers?: Record<string, string>; signal?: AbortSignal },
  ): Promise<{ code: number; headers: Record<string, string>; body: string }>;
  /** Resources served now, for resolving kinds. */
  resolveKind(apiVersion: string | undefined, kind: string): Promise<ResourceRef & { namespaced: boolean }>;
}

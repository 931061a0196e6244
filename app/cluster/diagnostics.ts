import type { RunningContainer } from '../contracts/explain/inside.ts';
import type { KubeObject, Pod, Stored } from '../contracts/k8s/index.ts';
import type { CheckSpecs } from '../contracts/lab/index.ts';
import type { SettingsByComponent } from './component-settings.ts';

export interface ListeningSocket {
  readonly address: string;
  readonly port: number;
  readonly protocol: string;
}

/** The latest try to look up a name or, with a port, to connect. */
export interface Call {
  readonly host: string;
  readonly port?: number;
  /** On the cluster's clock. */
  readonly at: number;
  readonly hasFailed: boolean;
}

/** What a container's command and its children did. Probes, hooks and `kubectl exec` are left out. */
export interface AppActivity {
  readonly calls: readonly Call[];
  /** The mounted files and directories that the kubelet has changed since the app last read them. */
  readonly changedFiles: readonly string[];
  /** Each is the subject of "... is not simulated". */
  readonly ignoredSettings: readonly string[];
  /** Those that are open, or else those that closed last. */
  readonly lastSockets: readonly ListeningSocket[];
}

export interface StopSignal {
  readonly name: string;
  /** On the cluster's clock. */
  readonly at: number;
  /** Without a handler, PID 1 does not get it. */
  readonly hasHandler: boolean;
}

export interface ContainerActivity {
  readonly app: AppActivity;
  /** It lacks files or programs of the real image. The model of another version does not count. */
  readonly isStandIn: boolean;
  /** The longest that its CPU limit has held a process back. */
  readonly longestCpuWaitMs: number;
  /** `address:port` of the destinations that it did not reach at its latest try. */
  readonly failedConnections: readonly string[];
  /** The names that it did not resolve at its latest try. */
  readonly failedLookups: readonly string[];
  /** The signal that asked it to stop, while it still runs. */
  readonly stopSignal?: StopSignal | undefined;
}

/** What the runtime gave a container. It includes the values of Secrets, so it must not leave the host. */
export interface ContainerInputs {
  readonly image: {
    readonly entrypoint: readonly string[];
    readonly command: readonly string[];
    readonly user: string;
    readonly exposedPorts?: readonly number[] | undefined;
  };
  /** These two are the Pod's, with their variables filled in. */
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly uid: number;
  readonly isRootReadOnly: boolean;
  readonly mountPaths: readonly string[];
  /** The path of the mount that covers this program of the image, or its interpreter. */
  readonly mountHiding: (program: string) => string | undefined;
  readonly searchDomains: readonly string[];
  readonly readVariable: (name: string) => string | undefined;
  /** Only while the container runs. */
  readonly readFile?: ((path: string) => string | undefined) | undefined;
}

export interface LoggedLine {
  /** On the cluster's clock. */
  readonly at: number;
  readonly bytes: Uint8Array;
}

export interface ObjectVersion {
  /** On the cluster's clock. */
  readonly at: number;
  readonly object: KubeObject;
  readonly isCreation: boolean;
}

/** What explanations and checks need and the Kubernetes API does not tell. */
export interface DiagnosticsCapability {
  /** The open ports at the address of a Pod or node; undefined if nothing has that address. */
  listeners(address: string): readonly ListeningSocket[] | undefined;
  /** Asks cluster DNS as a request from there would; undefined if there is no answer. Needs a running clock. */
  resolve(name: string, from: { node?: string; pod?: string }): Promise<string | undefined>;
  /** One for each run of a Pod's container that its node still has. */
  containerActivity(podUid: string, container: string): readonly ContainerActivity[];
  /** What `kubectl logs` would print. Undefined: the Pod's kubelet would not serve it. */
  containerLog?(pod: Stored<Pod>, container: string, previous: boolean): readonly LoggedLine[] | undefined;
  /** The CoreDNS of this Pod has not listed the Services since it started. @param pod `namespace/name` */
  isDnsUnsynced(pod: string): boolean;
  /** Present while etcd's alarm NOSPACE is on. */
  etcdAlarm(): { readonly databaseBytes: number; readonly quotaBytes: number } | undefined;
  /** A stopped component that ended with its container, and was not switched off. */
  endedWithContainer(component: string): boolean;
  /** When a node's systemd unit last failed, and when it is started again. */
  unitFailure?(node: string, unit: string): { readonly at: number; readonly retryAt: number } | undefined;
  /** Whether the learner has added this image, or pushed it if its name is for the registry. */
  hasOwnImage?(image: string): boolean;
  /** When a kubelet drops a condition such as `DiskPressure`. Undefined while the node is still short of the resource. */
  pressureEndsAt?(node: string, condition: string): number | undefined;
  /** Whether a kubelet has registered its Node since it started. */
  hasRegistered?(node: string): boolean;
  /** Why a running kubelet turns the API server's calls away. */
  kubeletRefusal?(node: string): 'no-ca' | 'other-ca' | undefined;
  /** Present while kubernetes-admin is refused because etcd lacks its ClusterRoleBinding. */
  lostAdminBinding(): 'alone' | 'with-all-objects' | undefined;
  /** The text of a node's file, or of every file below a directory, by path. Links to files are followed. */
  nodeFiles(node: string, path: string): ReadonlyMap<string, string>;
  /** The permission bits of a node's file. Undefined: there is no such file. */
  nodeFileMode(node: string, path: string): number | undefined;
  /** When a node's file was last written. Undefined: there is no such file. */
  nodeFileTime?(node: string, path: string): number | undefined;
  /** Of its latest run. */
  containerInputs(node: string, podUid: string, container: string): ContainerInputs | undefined;
  runningContainers(node: string, podUid: string): readonly RunningContainer[];
  /** As each component last read them. With `after-restart`, a kubelet's are those that its files hold now. */
  componentSettings(when: 'now' | 'after-restart'): SettingsByComponent;
  /** A request that the API server's audit policy treats differently from this one. */
  auditDifference(policy: CheckSpecs['auditPolicy']): { expected: string; observed: string } | undefined;
  /** Grows when the learner writes an object or changes files, and when anybody writes an app's configuration. */
  latestChange?(): number;
  /** The stored versions of an object, oldest first. */
  versions(object: KubeObject): readonly ObjectVersion[];
}

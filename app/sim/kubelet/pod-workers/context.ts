import type { Log } from '../../machinery/logging/log.ts';
import type { Clock, Ids } from '../../../base/clock/index.ts';
import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import type { Cause } from '../../../contracts/trace/index.ts';
import type { ApiClient } from '../../client/api-client.ts';
import type { EventRecorder } from '../../client/event-recorder.ts';
import { configMaps, persistentVolumeClaims, persistentVolumes, secrets } from '../../client/resource-types.ts';
import type { ContainerRuntime, VolumeStore } from '../../container-runtime/cri.ts';
import type { NetworkNamespace } from '../../network/network.ts';
import type { PullQueue } from '../images/image-manager.ts';
import { EPHEMERAL_STORAGE, type NodeConfig } from '../node-status/node-status.ts';
import type { ServiceLinks } from '../environment/service-links.ts';
import type { TokenManager } from '../token/token-manager.ts';
import type { AttachableVolumes } from '../volumes/attachable-volumes.ts';
import type { VolumeSources } from '../volumes/volumes.ts';
import type { KubeletSettings } from '../configuration/settings.ts';
import type { ReferencedObjects } from './referenced-objects.ts';

/** What every pod worker of a kubelet shares. */
export interface WorkerContext {
  readonly log: Log;
  readonly node: NodeConfig;
  settings(): KubeletSettings;
  readonly clock: Clock;
  readonly ids: Ids;
  readonly client: ApiClient;
  readonly events: EventRecorder;
  readonly runtime: ContainerRuntime;
  /** Stays true for half a minute after the runtime has stopped. */
  believesRuntimeUp(): boolean;
  readonly volumes: VolumeStore;
  readonly attachables: AttachableVolumes;
  readonly network: NetworkNamespace;
  readonly pulls: PullQueue;
  readonly referenced: ReferencedObjects;
  readonly tokens: TokenManager;
  readonly serviceLinks: ServiceLinks;
  /** Why the node cannot take the Pod; undefined: it can. */
  admit(pod: Stored<Pod>): { readonly reason: string; readonly message: string } | undefined;
  /** Reads the Node anew: what the kubelet knows of it may be older than what the scheduler saw. */
  refreshNode(cause: Cause): Promise<void>;
  /** Would it fit if the node had nothing else? */
  fitsEmpty(pod: Stored<Pod>): boolean;
  /** What the Pod had of the node is free again. */
  released(pod: Stored<Pod>): void;
  /** Asks the worker of a Pod to look again. */
  poke(uid: string, cause: Cause): void;
}

/** Reads what variables and volumes need, as the kubelet's managers do: on demand, with the node's rights. */
export function volumeSources(
  context: WorkerContext,
  {
    uid,
    podIP,
    seenAt,
    hasContainers = false,
  }: { uid: string; podIP: string; seenAt: number; hasContainers?: boolean },
  cause: Cause,
): VolumeSources {
  const { client, node, referenced } = context;
  return {
    store: context.volumes,
    podIP,
    seenAt,
    hostIP: node.address,
    allocatable: { cpu: String(node.cpus), memory: String(node.memory), 'ephemeral-storage': EPHEMERAL_STORAGE },
    serviceLinks: (pod) => context.serviceLinks.of(pod),
    keepsFiles: () => hasContainers && client.transport.lastKnown?.isOffline() === true,
    configMap: (namespace, name) => referenced.get(uid, configMaps, namespace, name, cause),
    secret: (namespace, name) => referenced.get(uid, secrets, namespace, name, cause),
    claim: (namespace, name) => referenced.get(uid, persistentVolumeClaims, namespace, name, cause),
    volume: (name) => referenced.get(uid, persistentVolumes, undefined, name, cause),
    token: (pod, audience, expirationSeconds) => context.tokens.get(pod, audience, expirationSeconds, cause),
    attached: (pod, volume) => context.attachables.ready(pod, volume, cause),
  };
}

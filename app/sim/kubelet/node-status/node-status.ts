import { rfc3339, rfc3339Micro } from '../../../base/clock/index.ts';
import type { Lease, Node, NodeCondition, NodeStatus, Stored } from '../../../contracts/k8s/index.ts';
import { CONTAINERD_VERSION, type ImageInfo } from '../../container-runtime/cri.ts';
import { KERNEL } from '../../machinery/nodes/kernel.ts';
import { fingerprint, machineUuid } from '../../machinery/nodes/machine-ids.ts';

export type NodeRole = 'control-plane' | 'etcd' | 'worker';

export interface NodeConfig {
  readonly name: string;
  /** `etcd`: nothing but a member of etcd runs there. */
  readonly role: NodeRole;
  readonly address: string;
  /** Only where the cluster was made with zones. Otherwise the cloud provider, if any, decides. */
  readonly zone?: string;
  readonly podCIDR: string;
  readonly cpus: number;
  /** Bytes. */
  readonly memory: number;
}

/** The Node as its kubelet registers it. models kubelet: initialNode */
export function initialNode(config: NodeConfig, labels: Readonly<Record<string, string>> = {}): object {
  return {
    metadata: {
      name: config.name,
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': config.name,
        'kubernetes.io/os': 'linux',
        ...(config.zone && { 'topology.kubernetes.io/zone': config.zone }),
        ...labels,
      },
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: {
      podCIDR: config.podCIDR,
      podCIDRs: [config.podCIDR],
      providerID: `orrery://docker/orrery/${config.name}`,
      ...(config.role === 'worker'
        ? {}
        : { taints: [{ key: `node-role.kubernetes.io/${config.role}`, effect: 'NoSchedule' }] }),
    },
  };
}

/** What the runtime said when it was last asked. */
export interface RuntimeHealth {
  readonly ok: boolean;
  readonly message: string;
}

/** What a node's disk has for containers, logs and volumes. */
export const EPHEMERAL_STORAGE = '82043328Ki';

/** models pkg/kubelet/nodestatus: the setters */
export function nodeStatus(
  config: NodeConfig & {
    readonly release: string;
    readonly maxPods: number;
    readonly runtimeHandlers?: readonly string[] | undefined;
  },
  previous: Stored<Node> | undefined,
  health: RuntimeHealth,
  images: readonly ImageInfo[],
  now: number,
  pressure = { memory: false, disk: false },
): NodeStatus {
  const amounts = {
    cpu: String(config.cpus),
    'ephemeral-storage': EPHEMERAL_STORAGE,
    'hugepages-1Gi': '0',
    'hugepages-2Mi': '0',
    memory: `${Math.floor(config.memory / 1024)}Ki`,
    pods: String(config.maxPods),
  };
  const time = rfc3339(now);
  const condition = (type: string, status: string, reason: string, message: string): NodeCondition => {
    const before = previous?.status?.conditions?.find((candidate) => candidate.type === type);
    return {
      type,
      status,
      lastHeartbeatTime: time,
      lastTransitionTime: before?.status === status ? before.lastTransitionTime! : time,
      reason,
      message,
    };
  };
  return {
    capacity: amounts,
    allocatable: amounts,
    conditions: [
      pressure.memory
        ? condition(
            'MemoryPressure',
            'True',
            'KubeletHasInsufficientMemory',
            'kubelet has insufficient memory available',
          )
        : condition('MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'),
      pressure.disk
        ? condition('DiskPressure', 'True', 'KubeletHasDiskPressure', 'kubelet has disk pressure')
        : condition('DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'),
      condition('PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'),
      health.ok
        ? condition('Ready', 'True', 'KubeletReady', 'kubelet is posting ready status')
        : condition('Ready', 'False', 'KubeletNotReady', health.message),
    ],
    addresses: [
      { type: 'InternalIP', address: config.address },
      { type: 'Hostname', address: config.name },
    ],
    daemonEndpoints: { kubeletEndpoint: { Port: 10_250 } },
    nodeInfo: {
      machineID: fingerprint(config.name, 32),
      systemUUID: machineUuid(config.name, 'system'),
      bootID: machineUuid(config.name, 'boot'),
      kernelVersion: KERNEL,
      osImage: 'Debian GNU/Linux 12 (bookworm)',
      containerRuntimeVersion: `containerd://${CONTAINERD_VERSION}`,
      kubeletVersion: config.release,
      kubeProxyVersion: '',
      operatingSystem: 'linux',
      architecture: 'amd64',
    },
    images: images.map((image) => ({ names: [...image.repoDigests, ...image.repoTags], sizeBytes: image.sizeBytes })),
    runtimeHandlers: (config.runtimeHandlers ?? ['', 'runc']).map((name) => ({
      name,
      features: { recursiveReadOnlyMounts: true, userNamespaces: true },
    })),
    features: { supplementalGroupsPolicy: true },
    declaredFeatures: [
      'ExtendWebSocketsToKubelet',
      'InPlacePodLevelResourcesVerticalScaling',
      'InPlacePodVerticalScalingInitContainers',
      'RestartAllContainersOnContainerExits',
    ],
  };
}

const TURNS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  MemoryPressure: { True: 'NodeHasInsufficientMemory', False: 'NodeHasSufficientMemory' },
  DiskPressure: { True: 'NodeHasDiskPressure', False: 'NodeHasNoDiskPressure' },
  PIDPressure: { True: 'NodeHasInsufficientPID', False: 'NodeHasSufficientPID' },
  Ready: { True: 'NodeReady', False: 'NodeNotReady' },
};

/** The reasons of the events about conditions that are not what they were. models pkg/kubelet/nodestatus: recordEventFunc */
export function turns(before: NodeStatus | undefined, after: NodeStatus): string[] {
  return (after.conditions ?? []).flatMap(({ type, status }) => {
    const known = before?.conditions?.find((condition) => condition.type === type);
    const reason = TURNS[type]?.[status];
    return known && known.status !== status && reason ? [reason] : [];
  });
}

/** models component-helpers/apimachinery/lease */
export function nodeLease(
  config: NodeConfig,
  node: Stored<Node> | undefined,
  existing: Stored<Lease> | undefined,
  now: number,
): object {
  return {
    metadata: existing?.metadata ?? {
      name: config.name,
      ...(node
        ? { ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: node.metadata.name, uid: node.metadata.uid }] }
        : {}),
    },
    spec: { holderIdentity: config.name, leaseDurationSeconds: 40, renewTime: rfc3339Micro(now) },
  };
}

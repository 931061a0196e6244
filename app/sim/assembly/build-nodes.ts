import type { Ids, Random } from '../../base/clock/index.ts';
import type { Addon } from '../addons/addon.ts';
import type { HostedPrograms } from '../linux/processes/hosted.ts';
import { NodeRecords } from '../container-runtime/records/node-records.ts';
import type { SharedVolumes } from '../container-runtime/records/shared-volumes.ts';
import type { ClusterKeys } from '../durability/cluster-keys.ts';
import type { NodeConfig } from '../kubelet/node-status/node-status.ts';
import type { DiskTimeline } from '../machinery/nodes/hardware-records.ts';
import { installedFiles } from '../addons/control-plane/files.ts';
import { SimNode } from '../node/sim-node.ts';
import type { ProgramControls } from '../linux/processes/controls.ts';
import type { SimCluster } from './sim-cluster.ts';
import { SYSTEM_IMAGES } from '../machinery/nodes/releases.ts';

const ETCD_IMAGE = SYSTEM_IMAGES.etcd;
const CONTROL_PLANE_IMAGES = [
  SYSTEM_IMAGES.apiServer,
  SYSTEM_IMAGES.controllerManager,
  SYSTEM_IMAGES.scheduler,
  ETCD_IMAGE,
];
const PRELOADED = [SYSTEM_IMAGES.pause];

interface NodeParts extends ClusterKeys {
  readonly machines: readonly NodeConfig[];
  readonly etcdMachines: readonly NodeConfig[];
  readonly chosen: readonly Addon[];
  readonly hasNewKeys: boolean;
  readonly ids: Ids;
  readonly random: Random;
  readonly hosted: HostedPrograms;
  readonly controls: ProgramControls | undefined;
  readonly records: DiskTimeline;
  readonly sharedVolumes: SharedVolumes;
}

/** Each machine with the files and images that an installer leaves on it. */
export function buildNodes(
  sim: Pick<
    SimCluster,
    | 'machines'
    | 'etcd'
    | 'controlPlane'
    | 'clock'
    | 'trace'
    | 'network'
    | 'presentNodes'
    | 'earlierRelease'
    | 'stoodStillMs'
  >,
  parts: NodeParts,
): readonly SimNode[] {
  const { machines, etcdMachines, chosen, ids, random, hosted, records, sharedVolumes, certificates, tokenKey } = parts;
  const { clock, trace } = sim;
  return machines.map((config, subnet) => {
    const api = sim.controlPlane.routes.accessFrom(config.name);
    const files = installedFiles({ config, endpoint: api.endpoint, certificates, tokenKey });
    const images = config.role === 'control-plane' ? CONTROL_PLANE_IMAGES : config.role === 'etcd' ? [ETCD_IMAGE] : [];
    return new SimNode({
      config,
      files,
      api,
      etcdMachines,
      etcdMembers: sim.etcd.members,
      authority: certificates.authority,
      hasNewKeys: parts.hasNewKeys,
      earlierRelease: sim.earlierRelease,
      stoodStillMs: sim.stoodStillMs,
      peers: () => sim.presentNodes,
      subnet,
      clock,
      ids,
      random,
      trace,
      network: sim.network,
      transport: (caller) => sim.machines.transport({ ...caller, machine: config.name }),
      hosted,
      controls: parts.controls,
      records: new NodeRecords(records, config.name),
      sharedVolumes: sharedVolumes.store,
      kubeProxyInPod: chosen.some(({ name: addon }) => addon === 'kube-proxy'),
      preload: [...PRELOADED, ...chosen.flatMap((addon) => addon.images), ...images],
    });
  });
}

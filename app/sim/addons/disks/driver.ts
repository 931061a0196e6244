import { CloudError } from '../../cloud-controller/account.ts';
import type { CloudDisks, Disk } from '../../cloud-controller/disks.ts';
import { SLOTS } from '../../cloud-controller/disks.ts';
import type { HostedProgram } from '../../linux/processes/hosted.ts';
import type { Process } from '../../linux/processes/process.ts';
import {
  RpcError,
  type ControllerService,
  type NodeService,
  type RpcCode,
  type Topology,
  type VolumeRequest,
} from '../../machinery/storage/csi.ts';
import { logOf } from '../../linux/processes/process-log.ts';
import { DRIVER, ZONE_LABEL } from './names.ts';
import type { PodSockets } from './pod-sockets.ts';

/** What the driver reaches: the provider's API, and the block devices of its machine. */
export interface DriverDoors {
  readonly disks: CloudDisks;
  /** The zone of a machine. */
  zoneOf(instance: string): string | undefined;
  /** Gives a disk a file system of this size, or grows the one that it has. */
  format(disk: string, bytes: number): void;
}

/** How long the provider takes. */
const CREATE_MS = 1_500;
const ATTACH_MS = 2_000;
const DETACH_MS = 1_000;
const RESIZE_MS = 2_000;
const SNAPSHOT_MS = 2_500;

const CODES: Readonly<Record<string, RpcCode>> = {
  NotFound: 'NotFound',
  DiskInUse: 'FailedPrecondition',
  ZoneMismatch: 'InvalidArgument',
  DiskQuotaExceeded: 'ResourceExhausted',
  AttachmentLimitExceeded: 'ResourceExhausted',
};

/** `disk-csi-driver` in its container: translates what Kubernetes asks into orders at the provider. */
export function diskDriverProgram(sockets: PodSockets, doors: DriverDoors): HostedProgram {
  return async (process, pod) => {
    const log = logOf(process);
    log.info('driver.go:83', 'Driver Information', { Driver: DRIVER, Version: '1.0' });
    const listening = sockets.listen(pod, {
      controller: controllerService(process, doors),
      node: nodeService(process, pod.node, doors),
    });
    log.info('driver.go:152', 'Listening for connections', { address: '/csi/csi.sock' });
    process.onSignal('SIGTERM', () => process.end(0));
    try {
      await process.exited;
    } finally {
      listening.dispose();
    }
    return 0;
  };
}

function controllerService(process: Process, { disks, zoneOf }: DriverDoors): ControllerService {
  const log = logOf(process);
  const { clock } = process.world;
  const refuse = (code: RpcCode, message: string): never => {
    log.error('driver.go:119', 'GRPC error', { err: message });
    throw new RpcError(code, message);
  };
  /** The provider takes its time, and may refuse. */
  const order = async <T>(ms: number, call: string, subject: string, work: () => T): Promise<T> => {
    log.info('controller.go:112', `${call}: called`, { volume: subject });
    await clock.sleep(ms);
    try {
      return work();
    } catch (error) {
      if (!(error instanceof CloudError)) throw error;
      return refuse(CODES[error.message.split(':')[0]!] ?? 'Internal', error.message);
    }
  };
  return {
    createVolume: async (request) => {
      // A disk is in one machine, and a file system is not made for two. models aws-ebs-csi-driver: validateCreateVolumeRequest
      const { capabilities } = request;
      if (
        capabilities.some(({ accessMode, accessType }) => accessType === 'mount' && accessMode !== 'SINGLE_NODE_WRITER')
      )
        refuse(
          'InvalidArgument',
          `Volume capabilities ${capabilities.map(({ accessMode }) => accessMode).join(', ')} not supported. Only AccessModes[ReadWriteOnce] supported.`,
        );
      return order(CREATE_MS, 'CreateVolume', request.name, () => {
        const disk = disks.create({
          name: request.name,
          bytes: request.bytes,
          zone: zoneFor(request, disks, zoneOf),
          ...originOf(request),
        });
        return { id: disk.id, bytes: disk.bytes, topology: { [ZONE_LABEL]: disk.zone } };
      });
    },
    deleteVolume: (id) => order(DETACH_MS, 'DeleteVolume', id, () => disks.delete(id)),
    publishVolume: (id, node) =>
      order(ATTACH_MS, 'ControllerPublishVolume', id, () => {
        disks.attach(id, node);
        return { devicePath: '/dev/sdb' };
      }),
    unpublishVolume: (id, node) => order(DETACH_MS, 'ControllerUnpublishVolume', id, () => disks.detach(id, node)),
    expandVolume: (id, bytes) => order(RESIZE_MS, 'ControllerExpandVolume', id, () => disks.resize(id, bytes).bytes),
    createSnapshot: (name, volume) => order(SNAPSHOT_MS, 'CreateSnapshot', volume, () => disks.snapshot(name, volume)),
    deleteSnapshot: (id) => order(DETACH_MS, 'DeleteSnapshot', id, () => disks.deleteSnapshot(id)),
  };
}

function originOf({ source }: VolumeRequest): { from?: string } {
  return source ? { from: 'snapshot' in source ? source.snapshot : source.volume } : {};
}

/** Where the first Pod will run; else where the control plane is. A copy of a disk stays beside it. */
function zoneFor({ topology, source }: VolumeRequest, disks: CloudDisks, zoneOf: DriverDoors['zoneOf']): string {
  const original = source && 'volume' in source ? disks.get(source.volume) : undefined;
  return topology?.[ZONE_LABEL] ?? original?.zone ?? zoneOf('control-plane')!;
}

function nodeService(process: Process, node: string, { disks, zoneOf, format }: DriverDoors): NodeService {
  const log = logOf(process);
  /** The disk, if it is in this machine. */
  const device = (id: string): Disk => {
    const disk = disks.get(id);
    if (disk?.instance !== node)
      throw new RpcError(
        'Internal',
        `Failed to find device path for disk ${id}: no device path for device "${id}" found`,
      );
    return disk;
  };
  return {
    info: async () => {
      const topology: Topology = { [ZONE_LABEL]: zoneOf(node)! };
      return { nodeId: node, maxVolumes: SLOTS, topology };
    },
    stageVolume: async (id) => {
      log.info('node.go:248', 'NodeStageVolume: staging volume', {
        volumeID: id,
        target: `/var/lib/kubelet/plugins/kubernetes.io/csi/${DRIVER}/${id}/globalmount`,
        fstype: 'ext4',
      });
      format(id, device(id).bytes);
    },
    unstageVolume: async (id) => log.info('node.go:317', 'NodeUnstageVolume: unmounting', { volumeID: id }),
    expandVolume: async (id) => {
      log.info('node.go:374', 'NodeExpandVolume: called', { volumeID: id });
      format(id, device(id).bytes);
    },
  };
}

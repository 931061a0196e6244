import type { PersistentVolumeClaim, Stored } from '../../../contracts/k8s/index.ts';
import {
  startProvisioner,
  type Provisioned,
  type ProvisionRequest,
  type StorageBackend,
} from '../../client/provisioner/provisioner.ts';
import type { ApiClient } from '../../client/api-client.ts';
import { nodes, persistentVolumeClaims, persistentVolumes, volumeAttachments } from '../../client/resource-types.ts';
import { RpcError, type Topology, type VolumeCapability, type VolumeRequest } from '../../machinery/storage/csi.ts';
import { requestOf } from '../../machinery/storage/persistent-volumes.ts';
import { Fnv32 } from '../../machinery/go/dump/hash.ts';
import { Quantity } from '../../machinery/quantity.ts';
import { DRIVER, SNAPSHOT_GROUP, ZONE_LABEL } from './names.ts';
import type { SidecarContext } from './sidecar.ts';
import { volumeSnapshotContents, volumeSnapshots } from './snapshot-types.ts';

/** `csi-provisioner`: volumes for claims, and their end. models kubernetes-csi/external-provisioner */
export function runProvisioner({ driver: { controller }, client, clock, pod, life, log }: SidecarContext): void {
  log.info('csi-provisioner.go:230', 'Detected CSI driver', { driver: DRIVER });
  const backend: StorageBackend = {
    provisioner: DRIVER,
    supportsBlock: true,
    instance: `${DRIVER}_${pod.name}`,
    finalizer: 'external-provisioner.volume.kubernetes.io/finalizer',
    mayReschedule: (error) => error instanceof RpcError && error.code === 'ResourceExhausted',
    async provision(request): Promise<Provisioned> {
      if (request.claim.spec?.selector) throw new Error('claim Selector is not supported');
      const source = await sourceOf(request.claim, client);
      const volume = await controller.createVolume({
        name: request.name,
        bytes: requestOf(request.claim).value(),
        capabilities: capabilitiesOf(request.claim),
        ...(await topologyOf(request, client)),
        ...(source ? { source } : {}),
      });
      return {
        annotations: {
          'volume.kubernetes.io/provisioner-deletion-secret-name': '',
          'volume.kubernetes.io/provisioner-deletion-secret-namespace': '',
        },
        spec: {
          capacity: { storage: Quantity.fromNumber(volume.bytes, 'BinarySI').toString() },
          csi: {
            driver: DRIVER,
            volumeHandle: volume.id,
            fsType: request.storageClass.parameters?.['csi.storage.k8s.io/fstype'] ?? 'ext4',
            volumeAttributes: { 'storage.kubernetes.io/csiProvisionerIdentity': `${pod.name}-${DRIVER}` },
          },
          nodeAffinity: {
            required: {
              nodeSelectorTerms: [
                {
                  matchExpressions: Object.entries(volume.topology).map(([key, value]) => ({
                    key,
                    operator: 'In',
                    values: [value],
                  })),
                },
              ],
            },
          },
        },
      };
    },
    async remove({ metadata, spec }) {
      // models canDeleteVolume
      const attached = (await client.list(volumeAttachments)).items.find(
        (attachment) => attachment.spec.source.persistentVolumeName === metadata.name,
      );
      if (attached)
        throw new Error(`persistentvolume ${metadata.name} is still attached to node ${attached.spec.nodeName}`);
      await controller.deleteVolume(spec!.csi!.volumeHandle);
    },
  };
  startProvisioner(backend, client, clock, life);
}

const ACCESS_MODES: Readonly<Record<string, VolumeCapability['accessMode']>> = {
  ReadOnlyMany: 'MULTI_NODE_READER_ONLY',
  ReadWriteMany: 'MULTI_NODE_MULTI_WRITER',
};

/** models getVolumeCapabilities, for a driver without SINGLE_NODE_MULTI_WRITER */
function capabilitiesOf({ spec }: PersistentVolumeClaim): VolumeCapability[] {
  return (spec?.accessModes ?? []).map((mode) => ({
    accessMode: ACCESS_MODES[mode] ?? 'SINGLE_NODE_WRITER',
    accessType: spec?.volumeMode === 'Block' ? 'block' : 'mount',
  }));
}

/** Where the first Pod will run. Without a Pod, any zone that the class allows, or else any that has a node. */
async function topologyOf(
  { node, storageClass, claim }: ProvisionRequest,
  client: ApiClient,
): Promise<{ topology?: Topology }> {
  if (node) {
    const zone = node.metadata.labels?.[ZONE_LABEL];
    if (zone === undefined)
      throw new Error(
        `error generating accessibility requirements: no topology key found on CSINode ${node.metadata.name}`,
      );
    return { topology: { [ZONE_LABEL]: zone } };
  }
  const allowed = (storageClass.allowedTopologies ?? [])
    .flatMap(({ matchLabelExpressions = [] }) => matchLabelExpressions)
    .flatMap(({ key, values }) => (key === ZONE_LABEL ? values : []));
  // The driver puts a clone beside its original.
  if (claim.spec?.dataSource?.kind === 'PersistentVolumeClaim' && allowed.length !== 1) return {};
  const candidates =
    allowed.length > 0
      ? allowed
      : (await client.list(nodes)).items.flatMap(({ metadata }) => metadata.labels?.[ZONE_LABEL] ?? []);
  const zones = [...new Set(candidates)].sort();
  const zone = zones[turnOf(claim.metadata.name) % zones.length];
  return zone === undefined ? {} : { topology: { [ZONE_LABEL]: zone } };
}

/** A StatefulSet's Pods get the zones in turn, and all claims of one Pod the same. models getPVCNameHashAndIndexOffset */
function turnOf(claim: string): number {
  const [, name = claim, ordinal = '0'] = /([^-]*)-(\d{1,9})$/.exec(claim) ?? [];
  return (new Fnv32('1').write(name).sum + Number(ordinal)) >>> 0;
}

/** A claim may begin as a copy: of a snapshot, or of another claim's volume. models getSnapshotSource, getPVCSource */
async function sourceOf(claim: Stored<PersistentVolumeClaim>, client: ApiClient): Promise<VolumeRequest['source']> {
  const source = claim.spec?.dataSource;
  if (!source) return undefined;
  if (source.kind === 'PersistentVolumeClaim' && !source.apiGroup)
    return { volume: await volumeBehind(claim, source.name, client) };
  if (source.kind === 'VolumeSnapshot' && source.apiGroup === SNAPSHOT_GROUP)
    return { snapshot: await snapshotBehind(claim, source.name, client) };
  throw new Error(
    `the PVC source does not belong to the right APIGroup. Expected ${SNAPSHOT_GROUP}, Got ${source.apiGroup ?? ''}`,
  );
}

async function snapshotBehind(claim: Stored<PersistentVolumeClaim>, name: string, client: ApiClient): Promise<string> {
  const snapshot = await client.get(volumeSnapshots, claim.metadata.namespace, name).catch((error: Error) => {
    throw new Error(`error getting snapshot ${name} from api server: ${error.message}`);
  });
  if (snapshot.metadata.deletionTimestamp) throw new Error(`snapshot ${name} is being deleted`);
  const bound = snapshot.status?.boundVolumeSnapshotContentName;
  if (!bound) throw new Error(`snapshot ${name} not bound`);
  const content = await client.get(volumeSnapshotContents, undefined, bound).catch(() => {
    throw new Error(`error getting snapshotcontent ${bound} for snapshot ${name}`);
  });
  if (content.spec.volumeSnapshotRef.uid !== snapshot.metadata.uid)
    throw new Error(`snapshotcontent ${bound} for snapshot ${name} is bound to a different snapshot`);
  if (content.spec.driver !== DRIVER)
    throw new Error(
      `snapshotcontent ${bound} for snapshot ${name} is not handled by CSI driver of StorageClass ${claim.spec?.storageClassName}`,
    );
  if (!snapshot.status?.readyToUse) throw new Error(`snapshot ${name} is not Ready`);
  const wanted = requestOf(claim).value();
  const size = content.status?.restoreSize ?? 0;
  if (wanted < size)
    throw new Error(`requested volume size ${wanted} is less than the size ${size} for the source snapshot ${name}`);
  return content.status!.snapshotHandle!;
}

async function volumeBehind(claim: Stored<PersistentVolumeClaim>, name: string, client: ApiClient): Promise<string> {
  const { namespace } = claim.metadata;
  const origin = await client.get(persistentVolumeClaims, namespace, name).catch((error: Error) => {
    throw new Error(`error getting PVC ${namespace}/${name} from api server: ${error.message}`);
  });
  if (origin.spec?.storageClassName === undefined || !origin.spec.volumeName)
    throw new Error(`the PVC ${name} is not bound to a volume yet`);
  if (requestOf(claim).cmp(requestOf(origin)) < 0)
    throw new Error(
      `error, new PVC request must be greater than or equal in size to the specified PVC data source, requested ${requestOf(claim).value()} but source is ${requestOf(origin).value()}`,
    );
  const { spec } = await client.get(persistentVolumes, undefined, origin.spec.volumeName);
  if (spec?.csi?.driver !== DRIVER)
    throw new Error(
      `the source volume ${origin.spec.volumeName} for PVC ${namespace}/${name} is handled by a different CSI driver than requested by StorageClass ${claim.spec?.storageClassName}`,
    );
  return spec.csi.volumeHandle;
}

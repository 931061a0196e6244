import type {
  ConfigMap,
  Container,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Secret,
  Stored,
  Volume,
  VolumeProjection,
} from '../../../contracts/k8s/index.ts';
import type { HostPathType, VolumeDirectory, VolumeStore } from '../../container-runtime/cri.ts';
import { aggregate } from '../../machinery/field-error.ts';
import { parseQuantity } from '../../machinery/quantity.ts';
import type { Token } from '../token/token-manager.ts';
import { isReadOnly } from './mounts.ts';
import { volumePlace } from './places.ts';
import { fieldValue, resourceValue, type EnvironmentSources } from '../environment/environment.ts';

const encoder = new TextEncoder();

/** What is wrong before the volume is the Pod's: with the device. */
export class DeviceError extends Error {}

/** The claim of a volume leads nowhere. models desired_state_of_world_populator: createVolumeSpec */
export class ClaimError extends Error {}

/** A volume is not at this node yet: the kubelet looks again, and says nothing. */
export class NotAttachedError extends Error {}

/** A volume cannot be set up: FailedMount, tried again. The text is the event's. */
export class MountError extends Error {
  readonly reason: string;
  constructor(reason: string, message: string) {
    super(message);
    this.reason = reason;
  }
}

export interface VolumeSources extends EnvironmentSources {
  readonly store: VolumeStore;
  /** The Pod's volumes have their files already, and no API server could give newer ones. */
  keepsFiles?(): boolean;
  claim(namespace: string, name: string): Promise<Stored<PersistentVolumeClaim> | undefined>;
  volume(name: string): Promise<Stored<PersistentVolume> | undefined>;
  /** Resolves when a driver's volume may be mounted here. Throws {@link NotAttachedError}, or what the driver lacks. */
  attached(pod: Stored<Pod>, volume: Stored<PersistentVolume>): Promise<void>;
  /** A token of the Pod's service account for an audience. */
  token(pod: Stored<Pod>, audience: string | undefined, expirationSeconds: number): Promise<Token>;
}

/** A function makes the content when somebody looks at it. */
type Files = Record<string, { content: Uint8Array | (() => Uint8Array); mode: number }>;

export interface VolumesSetUp {
  readonly volumes: ReadonlyMap<string, VolumeDirectory>;
  /** One for each volume that cannot be had. */
  readonly troubles: readonly MountError[];
  readonly isComplete: boolean;
}

/** Makes (or refreshes) the volumes that containers of a Pod mount; images are the runtime's work. models volume manager: reconciler */
export async function setUpVolumes(pod: Stored<Pod>, sources: VolumeSources): Promise<VolumesSetUp> {
  const volumes = new Map<string, VolumeDirectory>();
  const troubles: MountError[] = [];
  const wanted = mountedVolumes(pod).filter(({ image }) => !image);
  for (const volume of wanted) {
    try {
      const directory = await setUp(pod, volume, sources);
      const fsGroup = pod.spec?.securityContext?.fsGroup;
      if (fsGroup !== undefined && !unmanaged.has(directory) && !directory.id.startsWith('block/'))
        directory.setGroup(fsGroup, isReadOnly(volume));
      volumes.set(volume.name, directory);
    } catch (error) {
      if (error instanceof NotAttachedError) continue;
      const { message } = error as Error;
      const text =
        error instanceof ClaimError
          ? `Unable to attach or mount volumes: unmounted volumes=[${volume.name}], unattached volumes=[], failed to process volumes=[${volume.name}]: ${message}`
          : `${error instanceof DeviceError ? 'MountVolume.MountDevice' : 'MountVolume.SetUp'} failed for volume ${JSON.stringify(nameOf(volume, error))} : ${message}`;
      troubles.push(new MountError('FailedMount', text));
    }
  }
  return { volumes, troubles, isComplete: volumes.size === wanted.length };
}

/** What no container mounts is not set up. models pkg/volume/util: GetPodVolumeNames */
function mountedVolumes(pod: Stored<Pod>): Volume[] {
  const names = new Set(
    containersOf(pod).flatMap(({ volumeMounts, volumeDevices }) =>
      [...(volumeMounts ?? []), ...(volumeDevices ?? [])].map(({ name }) => name),
    ),
  );
  return (pod.spec?.volumes ?? []).filter(({ name }) => names.has(name));
}

function containersOf({ spec }: Stored<Pod>): Container[] {
  return [
    ...(spec?.initContainers ?? []),
    ...(spec?.containers ?? []),
    ...((spec?.ephemeralContainers ?? []) as Container[]),
  ];
}

/** A volume's own name, or the persistent volume's behind it. */
function nameOf(volume: Volume, error: unknown): string {
  return (error as { volumeName?: string }).volumeName ?? volume.name;
}

/** Do the contents follow what the API server has? What the service account gives is read again when its token is renewed. */
export function hasChangingVolumes(pod: Stored<Pod>): boolean {
  return (pod.spec?.volumes ?? []).some(
    (volume) =>
      volume.configMap ||
      volume.secret ||
      volume.downwardAPI ||
      (volume.projected && !volume.name.startsWith('kube-api-access-')),
  );
}

async function setUp(pod: Stored<Pod>, volume: Volume, sources: VolumeSources): Promise<VolumeDirectory> {
  const id = volumePlace(pod.metadata.uid, volume);
  const { store } = sources;
  if (volume.emptyDir) {
    const isMemory = volume.emptyDir.medium === 'Memory';
    const limit =
      volume.emptyDir.sizeLimit === undefined ? undefined : parseQuantity(volume.emptyDir.sizeLimit).value();
    return store.create(
      id,
      isMemory ? 'memory' : 'disk',
      isMemory ? { limitBytes: memoryLimit(pod, limit, sources) } : {},
    );
  }
  if (volume.hostPath) return hostPath(volume.hostPath.path, volume.hostPath.type ?? '', store);
  if (volume.persistentVolumeClaim) return claimed(pod, volume.name, volume.persistentVolumeClaim.claimName, sources);
  if (volume.ephemeral) return claimed(pod, volume.name, `${pod.metadata.name}-${volume.name}`, sources);
  if (volume.csi)
    throw new Error(
      `kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name ${volume.csi.driver} not found in the list of registered CSI drivers`,
    );
  if (volume.nfs)
    throw new Error(
      `mount failed: exit status 32\nMounting command: mount\nMounting arguments: -t nfs ${volume.nfs.server}:${volume.nfs.path} /var/lib/kubelet/pods/${pod.metadata.uid}/volumes/kubernetes.io~nfs/${volume.name}\nOutput: mount.nfs: Connection timed out`,
    );
  // A ConfigMap's folder is on the disk, what may hold secrets is not. models pkg/volume/configmap, secret, projected, downwardapi: wrappedVolumeSpec
  const directory = volume.configMap
    ? store.create(id, 'disk')
    : store.create(id, 'memory', { limitBytes: memoryLimit(pod, undefined, sources) });
  if (!sources.keepsFiles?.()) directory.replaceAll(await files(pod, volume, sources));
  return directory;
}

/** A memory-backed volume holds at most what the Pod's containers may use. models emptydir: calculateEmptyDirMemorySize */
function memoryLimit(pod: Stored<Pod>, sizeLimit: number | undefined, { allocatable }: VolumeSources): number {
  const containers = pod.spec?.containers ?? [];
  const limits = containers.map((container) => container.resources?.limits?.['memory']);
  const node = parseQuantity(allocatable['memory']!).value();
  const whole = limits.every((limit) => limit !== undefined)
    ? limits.reduce((sum, limit) => sum + parseQuantity(limit!).value(), 0)
    : node;
  return Math.min(sizeLimit && sizeLimit > 0 ? sizeLimit : Infinity, whole, node);
}

/** The volume behind a claim. Its contents outlive the Pod, and move with a volume that is not this node's own. */
async function claimed(
  pod: Stored<Pod>,
  podVolume: string,
  claimName: string,
  sources: VolumeSources,
): Promise<VolumeDirectory> {
  const { store } = sources;
  const isDevice = containersOf(pod).some(({ volumeDevices }) => volumeDevices?.some(({ name }) => name === podVolume));
  const claim = await sources.claim(pod.metadata.namespace!, claimName);
  if (!claim)
    throw new ClaimError(
      `error processing PVC ${pod.metadata.namespace}/${claimName}: failed to fetch PVC from API server: persistentvolumeclaims ${JSON.stringify(claimName)} not found`,
    );
  const volume = claim.spec?.volumeName ? await sources.volume(claim.spec.volumeName) : undefined;
  if (!volume || claim.status?.phase !== 'Bound')
    throw new ClaimError(`error processing PVC ${pod.metadata.namespace}/${claimName}: PVC is not bound`);
  const name = volume.metadata.name;
  const isBlock = volume.spec?.volumeMode === 'Block';
  if (isBlock !== isDevice)
    throw new ClaimError(
      `volume ${podVolume} has volumeMode ${isBlock ? 'Block' : 'Filesystem'}, but is specified in ${isBlock ? 'volumeMounts' : 'volumeDevices'}`,
    );
  const { hostPath: path, local } = volume.spec ?? {};
  try {
    if (path) return hostPath(path.path, path.type ?? '', store);
    if (local) {
      if (store.hostPath(local.path).type === 'absent')
        throw new Error(`path ${JSON.stringify(local.path)} does not exist`);
      return store.hostPath(local.path).directory;
    }
    if (volume.spec?.csi) await sources.attached(pod, volume);
    const handle = volume.spec?.csi?.volumeHandle ?? name;
    return isBlock
      ? store.blockDevice(handle, parseQuantity(volume.spec!.capacity!['storage']!).value())
      : store.createShared(handle);
  } catch (error) {
    throw Object.assign(error as Error, { volumeName: name });
  }
}

const KINDS: Readonly<Record<string, readonly [HostPathType, string]>> = {
  Directory: ['directory', 'a directory'],
  File: ['file', 'a file'],
  Socket: ['socket', 'a socket file'],
  CharDevice: ['char-device', 'a character device'],
  BlockDevice: ['block-device', 'a block device'],
};

/** `fsGroup` has no effect on a hostPath, also behind a claim. models hostPathMounter: GetAttributes, Managed */
const unmanaged = new WeakSet<VolumeDirectory>();

function hostPath(path: string, type: string, store: VolumeStore): VolumeDirectory {
  const directory = checkedHostPath(path, type, store);
  unmanaged.add(directory);
  return directory;
}

/** models pkg/volume/hostpath: hostPathTypeChecker */
function checkedHostPath(path: string, type: string, store: VolumeStore): VolumeDirectory {
  const found = store.hostPath(path);
  const makes = type === 'DirectoryOrCreate' ? 'directory' : type === 'FileOrCreate' ? 'file' : undefined;
  if (makes && found.type === 'absent') return store.makeHostPath(path, makes);
  const wanted = makes ? KINDS[makes === 'directory' ? 'Directory' : 'File'] : KINDS[type];
  if (wanted && found.type !== wanted[0]) throw new Error(`hostPath type check failed: ${path} is not ${wanted[1]}`);
  return found.directory;
}

async function files(pod: Stored<Pod>, volume: Volume, sources: VolumeSources): Promise<Files> {
  const namespace = pod.metadata.namespace!;
  if (volume.configMap)
    return keys(
      namespace,
      'configmap',
      { ...volume.configMap, name: volume.configMap.name! },
      volume.configMap.defaultMode,
      sources,
    );
  if (volume.secret)
    return keys(
      namespace,
      'secret',
      { ...volume.secret, name: volume.secret.secretName! },
      volume.secret.defaultMode,
      sources,
    );
  if (volume.downwardAPI) return downward(pod, volume.downwardAPI.items ?? [], volume.downwardAPI.defaultMode, sources);
  if (!volume.projected) throw new Error('this kind of volume is not simulated');
  let all: Files = {};
  const troubles: string[] = [];
  // What every source lacks is told at once. models pkg/volume/projected: collectData
  for (const source of volume.projected.sources ?? []) {
    await projected(pod, source, volume.projected.defaultMode, sources).then(
      (found) => (all = { ...all, ...found }),
      (error: Error) => troubles.push(error.message),
    );
  }
  if (troubles.length > 0) throw new Error(aggregate(troubles));
  return all;
}

async function projected(
  pod: Stored<Pod>,
  source: VolumeProjection,
  mode: number | undefined,
  sources: VolumeSources,
): Promise<Files> {
  const namespace = pod.metadata.namespace!;
  const { configMap, secret, downwardAPI, serviceAccountToken } = source;
  if (configMap) return keys(namespace, 'configmap', { ...configMap, name: configMap.name! }, mode, sources);
  if (secret) return keys(namespace, 'secret', { ...secret, name: secret.name! }, mode, sources);
  if (downwardAPI) return downward(pod, downwardAPI.items ?? [], mode, sources);
  if (!serviceAccountToken) return {};
  const { audience, expirationSeconds = 3600, path } = serviceAccountToken;
  const token = await sources.token(pod, audience, expirationSeconds);
  return { [path]: { content: () => encoder.encode(token.text), mode: mode ?? 0o644 } };
}

interface KeySource {
  readonly name: string;
  readonly optional?: boolean;
  readonly items?: readonly { key: string; path: string; mode?: number }[];
}

async function keys(
  namespace: string,
  kind: 'configmap' | 'secret',
  source: KeySource,
  defaultMode: number | undefined,
  sources: VolumeSources,
): Promise<Files> {
  const data =
    kind === 'configmap'
      ? bytesOfConfigMap(await sources.configMap(namespace, source.name))
      : bytesOfSecret(await sources.secret(namespace, source.name));
  if (!data) {
    if (source.optional) return {};
    throw new Error(`${kind} ${JSON.stringify(source.name)} not found`);
  }
  const mode = defaultMode ?? 0o644;
  if (!source.items) return Object.fromEntries(Object.entries(data).map(([key, content]) => [key, { content, mode }]));
  return Object.fromEntries(
    source.items.flatMap(({ key, path, mode: own }) => {
      const content = data[key];
      if (content === undefined && !source.optional)
        throw new Error(
          kind === 'secret'
            ? `references non-existent secret key: ${key}`
            : `configmap references non-existent config key: ${key}`,
        );
      return content === undefined ? [] : [[path, { content, mode: own ?? mode }]];
    }),
  );
}

const fromBase64 = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'base64'));

/** By the server's object, which never changes: every Pod mounts the authority's certificate, and all hold the same bytes. */
const contents = new WeakMap<ConfigMap, Readonly<Record<string, Uint8Array>>>();

function bytesOfConfigMap(object: ConfigMap | undefined): Readonly<Record<string, Uint8Array>> | undefined {
  if (!object) return undefined;
  let bytes = contents.get(object);
  if (!bytes) contents.set(object, (bytes = readConfigMap(object)));
  return bytes;
}

function readConfigMap(object: ConfigMap): Record<string, Uint8Array> {
  return {
    ...Object.fromEntries(Object.entries(object.data ?? {}).map(([key, text]) => [key, encoder.encode(text)])),
    ...Object.fromEntries(Object.entries(object.binaryData ?? {}).map(([key, text]) => [key, fromBase64(text)])),
  };
}

function bytesOfSecret(object: Secret | undefined): Record<string, Uint8Array> | undefined {
  return object && Object.fromEntries(Object.entries(object.data ?? {}).map(([key, text]) => [key, fromBase64(text)]));
}

/** A function of its own: one made in the midst of others keeps all that they see in memory, old versions of the Pod among it. */
function whenRead(text: string): () => Uint8Array {
  return () => encoder.encode(text);
}

function downward(
  pod: Stored<Pod>,
  items: readonly {
    path: string;
    fieldRef?: { fieldPath: string };
    resourceFieldRef?: { containerName?: string; resource: string; divisor?: string };
    mode?: number;
  }[],
  mode: number | undefined,
  sources: VolumeSources,
): Files {
  return Object.fromEntries(
    items.map(({ path, fieldRef, resourceFieldRef, mode: own }) => {
      const container = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])].find(
        (candidate) => candidate.name === resourceFieldRef?.containerName,
      );
      const text = fieldRef
        ? fieldValue(pod, fieldRef.fieldPath, sources)
        : container && resourceFieldRef
          ? resourceValue(container, resourceFieldRef.resource, resourceFieldRef.divisor, sources)
          : '';
      return [path, { content: whenRead(text), mode: own ?? mode ?? 0o644 }];
    }),
  );
}

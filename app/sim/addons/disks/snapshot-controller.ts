import { rfc3339, type Clock } from '../../../base/clock/index.ts';
import { DisposableStore } from '../../../base/lifecycle/index.ts';
import type { PersistentVolume, PersistentVolumeClaim, Stored } from '../../../contracts/k8s/index.ts';
import type { Cause } from '../../../contracts/trace/index.ts';
import type { ApiClient } from '../../client/api-client.ts';
import { ControlLoop } from '../../client/control-loop.ts';
import { EventRecorder } from '../../client/event-recorder.ts';
import { Informer } from '../../client/informer.ts';
import { persistentVolumeClaims, persistentVolumes } from '../../client/resource-types.ts';
import type { HostedProgram } from '../../linux/processes/hosted.ts';
import { keyOf } from '../../machinery/objects.ts';
import { isReservedFor } from '../../machinery/storage/persistent-volumes.ts';
import { Quantity } from '../../machinery/quantity.ts';
import { isAlreadyExists, isNotFound } from '../../machinery/status.ts';
import type { TransportFactory } from '../../machinery/transport.ts';
import { logOf } from '../../linux/processes/process-log.ts';
import { serviceAccountClient } from '../service-account.ts';
import {
  BEING_DELETED,
  CONTENT_FINALIZER,
  volumeSnapshotClasses,
  volumeSnapshotContents,
  volumeSnapshots,
  type VolumeSnapshot,
  type VolumeSnapshotClass,
  type VolumeSnapshotContent,
} from './snapshot-types.ts';

const AS_SOURCE = 'snapshot.storage.kubernetes.io/volumesnapshot-as-source-protection';
const BOUND = 'snapshot.storage.kubernetes.io/volumesnapshot-bound-protection';
const CLAIM_FINALIZER = 'snapshot.storage.kubernetes.io/pvc-as-source-protection';
const DEFAULT_CLASS = 'snapshot.storage.kubernetes.io/is-default-class';

type Snapshot = Stored<VolumeSnapshot>;
type Content = Stored<VolumeSnapshotContent>;

/** `snapshot-controller` in its container: one for all drivers of a cluster. */
export function snapshotControllerProgram(transport: TransportFactory, account: string): HostedProgram {
  return async (process, pod) => {
    logOf(process).plain('info', 'snapshot_controller_base.go:255', 'Starting snapshot controller');
    process.onSignal('SIGTERM', () => process.end(0));
    const life = new DisposableStore();
    new SnapshotController(
      serviceAccountClient(transport, pod, account, 'snapshot-controller/v8.6.0'),
      process.world.clock,
      life,
    );
    try {
      await process.exited;
    } finally {
      life.dispose();
    }
    return 0;
  };
}

/** Binds VolumeSnapshots to what drivers have, as the volume binder does for claims. models kubernetes-csi/external-snapshotter: common-controller */
class SnapshotController {
  readonly #client: ApiClient;
  readonly #clock: Clock;
  readonly #events: EventRecorder;
  readonly #snapshots: Informer<VolumeSnapshot>;
  readonly #contents: Informer<VolumeSnapshotContent>;

  constructor(client: ApiClient, clock: Clock, life: DisposableStore) {
    this.#client = client;
    this.#clock = clock;
    this.#events = new EventRecorder(client, clock, 'snapshot-controller');
    this.#snapshots = life.add(new Informer(client, clock, volumeSnapshots));
    this.#contents = life.add(new Informer(client, clock, volumeSnapshotContents));
    const loop = life.add(
      new ControlLoop('snapshot-controller', clock, { reconcile: (key, cause) => this.#reconcile(key, cause) }, 10),
    );
    this.#snapshots.handle({
      onAdd: (snapshot, cause) => loop.queue.add(keyOf(snapshot), cause),
      onUpdate: (snapshot, _, cause) => loop.queue.add(keyOf(snapshot), cause),
    });
    const bound = (
      {
        spec: {
          volumeSnapshotRef: { namespace, name },
        },
      }: Content,
      cause: Cause,
    ): void => loop.queue.add(`${namespace}/${name}`, cause);
    this.#contents.handle({ onAdd: bound, onUpdate: (content, _, cause) => bound(content, cause), onDelete: bound });
    this.#contents.start();
    this.#contents.whenSynced(() => this.#snapshots.start());
  }

  async #reconcile(key: string, cause: Cause): Promise<void> {
    const snapshot = this.#snapshots.get(key);
    if (!snapshot) return;
    const content = this.#contentOf(snapshot);
    if (snapshot.metadata.deletionTimestamp) return this.#remove(snapshot, content, cause);
    const wanted = [AS_SOURCE, ...(snapshot.status?.boundVolumeSnapshotContentName ? [BOUND] : [])];
    const { finalizers = [] } = snapshot.metadata;
    if (!wanted.every((name) => finalizers.includes(name))) {
      await this.#client.mergePatch(
        volumeSnapshots,
        snapshot.metadata.namespace,
        snapshot.metadata.name,
        { metadata: { finalizers: [...new Set([...finalizers, ...wanted])] } },
        cause,
      );
      return;
    }
    if (content) return this.#follow(snapshot, content, cause);
    if (snapshot.status?.readyToUse || snapshot.spec.source.volumeSnapshotContentName)
      return this.#fail(snapshot, 'SnapshotContentMissing', 'VolumeSnapshotContent is missing', cause);
    if (snapshot.spec.volumeSnapshotClassName === undefined) return this.#chooseClass(snapshot, cause);
    await this.#create(snapshot, cause);
  }

  /** Found by the name that it must have; one that belongs to another snapshot does not count. */
  #contentOf({ metadata, spec }: Snapshot): Content | undefined {
    const content = this.#contents.get(spec.source.volumeSnapshotContentName ?? `snapcontent-${metadata.uid}`);
    const reference = content?.spec.volumeSnapshotRef;
    return reference?.name === metadata.name &&
      reference.namespace === metadata.namespace &&
      (reference.uid === undefined || reference.uid === metadata.uid)
      ? content
      : undefined;
  }

  async #create(snapshot: Snapshot, cause: Cause): Promise<void> {
    const { namespace, name, uid } = snapshot.metadata;
    const className = snapshot.spec.volumeSnapshotClassName!;
    let content: object;
    try {
      const claim = await this.#claimOf(snapshot, cause);
      const inputs = (reason: string): Error =>
        new Error(`failed to get input parameters to create snapshot ${name}: ${JSON.stringify(reason)}`);
      const kind = await this.#client.get(volumeSnapshotClasses, undefined, className, cause).catch(() => {
        throw inputs(`volumesnapshotclass.snapshot.storage.k8s.io ${JSON.stringify(className)} not found`);
      });
      const volume = await this.#volumeOf(claim, cause).catch((error: Error) => {
        throw inputs(error.message);
      });
      if (!volume.spec?.csi)
        throw new Error(`cannot find CSI PersistentVolumeSource for volume ${volume.metadata.name}`);
      content = {
        metadata: { name: `snapcontent-${uid}`, finalizers: [CONTENT_FINALIZER] },
        spec: {
          volumeSnapshotRef: {
            kind: 'VolumeSnapshot',
            apiVersion: 'snapshot.storage.k8s.io/v1',
            namespace,
            name,
            uid,
            resourceVersion: snapshot.metadata.resourceVersion,
          },
          source: { volumeHandle: volume.spec.csi.volumeHandle },
          volumeSnapshotClassName: className,
          deletionPolicy: kind.deletionPolicy,
          driver: kind.driver,
          sourceVolumeMode: volume.spec.volumeMode ?? 'Filesystem',
        },
      };
    } catch (error) {
      return this.#fail(
        snapshot,
        'SnapshotContentCreationFailed',
        `Failed to create snapshot content with error ${(error as Error).message}`,
        cause,
      );
    }
    await this.#client.create(volumeSnapshotContents, undefined, content, cause).catch((error: unknown) => {
      if (!isAlreadyExists(error)) throw error;
    });
    this.#say(
      snapshot,
      'Normal',
      'CreatingSnapshot',
      `Waiting for a snapshot ${namespace}/${name} to be created by the CSI driver.`,
      cause,
    );
  }

  /** The claim may not go while its volume is copied. models ensurePVCFinalizer */
  async #claimOf(
    { metadata: { namespace, name }, spec }: Snapshot,
    cause: Cause,
  ): Promise<Stored<PersistentVolumeClaim>> {
    const refused = (object: string, reason: string): Error =>
      new Error(`snapshot controller failed to update ${object} on API server: ${reason}`);
    const claim = await this.#client
      .get(persistentVolumeClaims, namespace, spec.source.persistentVolumeClaimName!, cause)
      .catch(() => {
        throw refused(name, 'cannot get claim from snapshot');
      });
    if (claim.metadata.finalizers?.includes(CLAIM_FINALIZER)) return claim;
    if (claim.metadata.deletionTimestamp)
      throw refused(claim.metadata.name, 'cannot add finalizer on claim because it is being deleted');
    return this.#client.update(
      persistentVolumeClaims,
      {
        ...claim,
        metadata: { ...claim.metadata, finalizers: [...(claim.metadata.finalizers ?? []), CLAIM_FINALIZER] },
      },
      cause,
    );
  }

  async #volumeOf(claim: Stored<PersistentVolumeClaim>, cause: Cause): Promise<Stored<PersistentVolume>> {
    if (claim.status?.phase !== 'Bound')
      throw new Error(`the PVC ${claim.metadata.name} is not yet bound to a PV, will not attempt to take a snapshot`);
    const volume = await this.#client.get(persistentVolumes, undefined, claim.spec!.volumeName!, cause);
    if (!isReservedFor(volume, claim)) throw new Error('claim in dataSource not bound or invalid');
    return volume;
  }

  /** models SetDefaultSnapshotClass */
  async #chooseClass(snapshot: Snapshot, cause: Cause): Promise<void> {
    const { namespace, name } = snapshot.metadata;
    const refuse = (reason: string): Promise<void> =>
      this.#fail(
        snapshot,
        'SetDefaultSnapshotClassFailed',
        `Failed to set default snapshot class with error ${reason}`,
        cause,
      );
    let driver: string | undefined;
    try {
      const claimName = snapshot.spec.source.persistentVolumeClaimName!;
      const claim = await this.#client.get(persistentVolumeClaims, namespace, claimName, cause).catch(() => {
        throw new Error(
          `failed to retrieve PVC ${claimName} from the lister: ${JSON.stringify(`persistentvolumeclaim ${JSON.stringify(claimName)} not found`)}`,
        );
      });
      driver = (await this.#volumeOf(claim, cause)).spec?.csi?.driver;
    } catch (error) {
      return refuse((error as Error).message);
    }
    if (!driver) return refuse(`snapshotting non-CSI volumes is not supported, snapshot:${namespace}/${name}`);
    const { items } = await this.#client.list<VolumeSnapshotClass>(volumeSnapshotClasses, undefined, {}, cause);
    const defaults = items.filter(
      (candidate) => candidate.driver === driver && candidate.metadata.annotations?.[DEFAULT_CLASS] === 'true',
    );
    if (defaults.length !== 1)
      return refuse(
        defaults.length === 0
          ? 'cannot find default snapshot class'
          : `${defaults.length} default snapshot classes were found`,
      );
    await this.#client.mergePatch(
      volumeSnapshots,
      namespace,
      name,
      { spec: { volumeSnapshotClassName: defaults[0]!.metadata.name } },
      cause,
    );
  }

  /** What the driver said of its snapshot is said of the wish, too. models updateSnapshotStatus */
  async #follow(snapshot: Snapshot, content: Content, cause: Cause): Promise<void> {
    const { namespace, name, uid } = snapshot.metadata;
    if (content.spec.volumeSnapshotRef.uid === undefined)
      await this.#client.mergePatch(
        volumeSnapshotContents,
        undefined,
        content.metadata.name,
        { spec: { volumeSnapshotRef: { uid } } },
        cause,
      );
    const { readyToUse = false, creationTime, restoreSize, error } = content.status ?? {};
    const before = snapshot.status;
    if (
      before?.boundVolumeSnapshotContentName === content.metadata.name &&
      before.readyToUse === readyToUse &&
      before.error?.message === error?.message
    )
      return;
    const next = {
      boundVolumeSnapshotContentName: content.metadata.name,
      readyToUse,
      error: error ?? null,
      ...(creationTime === undefined ? {} : { creationTime: rfc3339(creationTime / 1e6) }),
      ...(restoreSize === undefined ? {} : { restoreSize: Quantity.fromNumber(restoreSize, 'BinarySI').toString() }),
    };
    if (!before?.creationTime && creationTime !== undefined)
      this.#say(
        snapshot,
        'Normal',
        'SnapshotCreated',
        `Snapshot ${namespace}/${name} was successfully created by the CSI driver.`,
        cause,
      );
    if (!before?.readyToUse && readyToUse)
      this.#say(snapshot, 'Normal', 'SnapshotReady', `Snapshot ${namespace}/${name} is ready to use.`, cause);
    await this.#client.mergePatch(volumeSnapshots, namespace, name, { status: next }, cause, 'status');
    if (readyToUse) await this.#freeClaim(snapshot, cause);
  }

  /** A claim goes free with the last snapshot that is taken of it. models checkandRemovePVCFinalizer */
  async #freeClaim({ metadata: { namespace, uid }, spec }: Snapshot, cause: Cause): Promise<void> {
    const name = spec.source.persistentVolumeClaimName;
    const others = this.#snapshots
      .inNamespace(namespace!)
      .some(
        (other) =>
          other.metadata.uid !== uid &&
          other.spec.source.persistentVolumeClaimName === name &&
          !other.status?.readyToUse,
      );
    const claim =
      name === undefined || others
        ? undefined
        : await this.#client.get(persistentVolumeClaims, namespace, name, cause).catch(() => undefined);
    if (!claim?.metadata.finalizers?.includes(CLAIM_FINALIZER)) return;
    await this.#client.update(
      persistentVolumeClaims,
      {
        ...claim,
        metadata: {
          ...claim.metadata,
          finalizers: claim.metadata.finalizers.filter((other) => other !== CLAIM_FINALIZER),
        },
      },
      cause,
    );
  }

  /** The wish goes last: after what it stands for, unless that is to be kept. models checkandRemoveSnapshotFinalizersAndCheckandDeleteContent */
  async #remove(snapshot: Snapshot, content: Content | undefined, cause: Cause): Promise<void> {
    const { namespace, name, finalizers = [] } = snapshot.metadata;
    const orGone = (error: unknown): void => {
      if (!isNotFound(error)) throw error;
    };
    if (content && content.metadata.annotations?.[BEING_DELETED] !== 'yes')
      await this.#client
        .mergePatch(
          volumeSnapshotContents,
          undefined,
          content.metadata.name,
          { metadata: { annotations: { [BEING_DELETED]: 'yes' } } },
          cause,
        )
        .catch(orGone);
    const isWaited = content?.spec.deletionPolicy === 'Delete';
    if (isWaited && !content.metadata.deletionTimestamp)
      await this.#client
        .delete(volumeSnapshotContents, undefined, content.metadata.name, undefined, cause)
        .catch(orGone);
    const left = finalizers.filter((finalizer) => finalizer !== AS_SOURCE && (finalizer !== BOUND || isWaited));
    await this.#freeClaim(snapshot, cause);
    if (left.length < finalizers.length)
      await this.#client
        .mergePatch(volumeSnapshots, namespace, name, { metadata: { finalizers: left } }, cause)
        .catch(orGone);
  }

  /** The same trouble is told once, and tried again. models updateSnapshotErrorStatusWithEvent */
  async #fail(snapshot: Snapshot, reason: string, message: string, cause: Cause): Promise<void> {
    const { namespace, name } = snapshot.metadata;
    if (snapshot.status?.error?.message !== message) {
      await this.#client.mergePatch(
        volumeSnapshots,
        namespace,
        name,
        { status: { readyToUse: false, error: { message, time: rfc3339(this.#clock.now()) } } },
        cause,
        'status',
      );
      this.#say(snapshot, 'Warning', reason, message, cause);
    }
    throw new Error(message);
  }

  #say({ metadata }: Snapshot, type: 'Normal' | 'Warning', reason: string, message: string, cause: Cause): void {
    this.#events.event(
      { kind: 'VolumeSnapshot', apiVersion: 'snapshot.storage.k8s.io/v1', metadata },
      type,
      reason,
      message,
      cause,
    );
  }
}

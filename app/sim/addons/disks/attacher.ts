import { rfc3339 } from '../../../base/clock/index.ts';
import type { PersistentVolume, Stored, VolumeAttachment } from '../../../contracts/k8s/index.ts';
import type { Cause } from '../../../contracts/trace/index.ts';
import { ControlLoop } from '../../client/control-loop.ts';
import { Informer } from '../../client/informer.ts';
import { csiNodes, persistentVolumes, volumeAttachments } from '../../client/resource-types.ts';
import { isNotFound } from '../../machinery/status.ts';
import { DRIVER } from './names.ts';
import type { SidecarContext } from './sidecar.ts';

const FINALIZER = `external-attacher/${DRIVER.replace(/[^a-zA-Z0-9-]/g, '-')}`;
const NODE_ID = 'csi.alpha.kubernetes.io/node-id';

/** `csi-attacher`: does what VolumeAttachments wish, and says so. models kubernetes-csi/external-attacher: csi_handler */
export function runAttacher(context: SidecarContext): void {
  const { client, clock, life } = context;
  const attachments = life.add(
    new Informer(client, clock, volumeAttachments).index('volume', ({ spec }) =>
      spec.source.persistentVolumeName ? [spec.source.persistentVolumeName] : [],
    ),
  );
  const volumes = life.add(new Informer(client, clock, persistentVolumes));
  const worker = new Attacher(context, attachments, volumes);
  const loop = life.add(
    new ControlLoop(
      'csi-attacher',
      clock,
      {
        reconcile: (key, cause) =>
          key.startsWith('volume:') ? worker.release(key.slice(7), cause) : worker.reconcile(key, cause),
      },
      10,
    ),
  );
  const look = ({ metadata, spec }: Stored<VolumeAttachment>, cause: Cause): void =>
    void (spec.attacher === DRIVER && loop.queue.add(metadata.name, cause));
  attachments.handle({
    onAdd: look,
    onUpdate: (attachment, _, cause) => look(attachment, cause),
    onDelete: ({ spec }, cause) => loop.queue.add(`volume:${spec.source.persistentVolumeName}`, cause),
  });
  const leaving = ({ metadata }: Stored<PersistentVolume>, cause: Cause): void =>
    void (metadata.deletionTimestamp && loop.queue.add(`volume:${metadata.name}`, cause));
  volumes.handle({ onAdd: leaving, onUpdate: (volume, _, cause) => leaving(volume, cause) });
  volumes.start();
  volumes.whenSynced(() => attachments.start());
}

class Attacher {
  readonly #context: SidecarContext;
  readonly #attachments: Informer<VolumeAttachment>;
  readonly #volumes: Informer<PersistentVolume>;

  constructor(context: SidecarContext, attachments: Informer<VolumeAttachment>, volumes: Informer<PersistentVolume>) {
    this.#context = context;
    this.#attachments = attachments;
    this.#volumes = volumes;
  }

  async reconcile(name: string, cause: Cause): Promise<void> {
    const attachment = this.#attachments.get(name);
    if (!attachment) return;
    if (attachment.metadata.deletionTimestamp) {
      if (attachment.metadata.finalizers?.includes(FINALIZER)) await this.#detach(attachment, cause);
    } else if (!attachment.status?.attached) await this.#attach(attachment, cause);
  }

  async #attach(attachment: Stored<VolumeAttachment>, cause: Cause): Promise<void> {
    const { client, driver, log } = this.#context;
    const { name } = attachment.metadata;
    try {
      const volume = await this.#guard(attachment, cause);
      const node = await this.#nodeId(attachment.spec.nodeName);
      if (!attachment.metadata.finalizers?.includes(FINALIZER) || attachment.metadata.annotations?.[NODE_ID] !== node) {
        await client.mergePatch(
          volumeAttachments,
          undefined,
          name,
          {
            metadata: {
              annotations: { [NODE_ID]: node },
              finalizers: [...new Set([...(attachment.metadata.finalizers ?? []), FINALIZER])],
            },
          },
          cause,
        );
      }
      const attachmentMetadata = await driver.controller.publishVolume(volume.spec!.csi!.volumeHandle, node);
      await client.mergePatch(
        volumeAttachments,
        undefined,
        name,
        { status: { attached: true, attachmentMetadata, attachError: null } },
        cause,
        'status',
      );
      log.v(2)?.info('csi_handler.go:276', 'Attached', { VolumeAttachment: name });
    } catch (error) {
      await this.#complain(name, 'attachError', error, cause);
    }
  }

  async #detach(attachment: Stored<VolumeAttachment>, cause: Cause): Promise<void> {
    const { client, driver, log } = this.#context;
    const { name, finalizers = [], annotations } = attachment.metadata;
    try {
      const volume = this.#volumes.get(attachment.spec.source.persistentVolumeName ?? '');
      if (!volume?.spec?.csi)
        throw new Error(`persistentvolume ${JSON.stringify(attachment.spec.source.persistentVolumeName)} not found`);
      await driver.controller.unpublishVolume(
        volume.spec.csi.volumeHandle,
        annotations?.[NODE_ID] ?? (await this.#nodeId(attachment.spec.nodeName)),
      );
      await client.mergePatch(
        volumeAttachments,
        undefined,
        name,
        { metadata: { finalizers: finalizers.filter((other) => other !== FINALIZER) } },
        cause,
      );
      log.v(2)?.info('csi_handler.go:594', 'Detached', { VolumeAttachment: name });
    } catch (error) {
      if (!isNotFound(error)) await this.#complain(name, 'detachError', error, cause);
    }
  }

  /** The volume must not go while it is attached. models addPVFinalizer */
  async #guard({ spec }: Stored<VolumeAttachment>, cause: Cause): Promise<Stored<PersistentVolume>> {
    const name = spec.source.persistentVolumeName ?? '';
    const volume = this.#volumes.get(name);
    if (!volume?.spec?.csi) throw new Error(`persistentvolume ${JSON.stringify(name)} not found`);
    if (volume.metadata.deletionTimestamp)
      throw new Error(`PersistentVolume ${JSON.stringify(name)} is marked for deletion`);
    if (volume.metadata.finalizers?.includes(FINALIZER)) return volume;
    return this.#context.client.patch(
      persistentVolumes,
      undefined,
      name,
      { metadata: { finalizers: [FINALIZER] } },
      cause,
    );
  }

  async #nodeId(node: string): Promise<string> {
    const found = await this.#context.client.get(csiNodes, undefined, node).catch(() => {
      throw new Error(`CSINode ${node} does not exist`);
    });
    const driver = found.spec.drivers?.find(({ name }) => name === DRIVER);
    if (!driver) throw new Error(`CSINode ${node} does not contain driver ${DRIVER}`);
    return driver.nodeID;
  }

  async #complain(name: string, field: 'attachError' | 'detachError', error: unknown, cause: Cause): Promise<never> {
    const { client, clock } = this.#context;
    await client
      .mergePatch(
        volumeAttachments,
        undefined,
        name,
        { status: { [field]: { message: (error as Error).message, time: rfc3339(clock.now()) } } },
        cause,
        'status',
      )
      .catch(() => {});
    throw error;
  }

  /** Lets a volume go that is nowhere any more. models SyncNewOrUpdatedPersistentVolume */
  async release(name: string, cause: Cause): Promise<void> {
    const volume = this.#volumes.get(name);
    if (
      !volume?.metadata.deletionTimestamp ||
      !volume.metadata.finalizers?.includes(FINALIZER) ||
      this.#attachments.by('volume', name).length > 0
    )
      return;
    await this.#context.client
      .patch(
        persistentVolumes,
        undefined,
        name,
        { metadata: { '$deleteFromPrimitiveList/finalizers': [FINALIZER] } },
        cause,
      )
      .catch((error: unknown) => {
        if (!isNotFound(error)) throw error;
      });
  }
}

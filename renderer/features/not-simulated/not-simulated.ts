import type { NotSimulated } from '../../../app/contracts/explain/not-simulated.ts';
import { notSimulatedMessage } from '../../../app/shared/not-simulated-message.ts';
import type { PodView } from '../../../app/contracts/ipc/index.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import { onSnapshot } from '../../bridge/snapshots.ts';
import { notices, RECEIPT_MS } from '../../state/notices.svelte.ts';

const NOTICE_ID = 'not-simulated';

/** An unknown image that one click may add. */
const isAddable = ({ unknownImage, isLikelyTypo }: NotSimulated): boolean => !!unknownImage && !isLikelyTypo;

/** Shows one notice for the limits of the simulator that the learner meets. */
export class LimitNotice {
  /** What the open notice stands for, oldest first. */
  #limits: readonly NotSimulated[] = [];
  /** Whether a Pod of the last snapshot could not pull its image. */
  #hadFailedPull = false;
  /** The chapter's current step, and the limits that were shown when it began. */
  #step: { readonly id?: string | undefined; readonly inherited: readonly NotSimulated[] } = { inherited: [] };

  /** @returns what stops listening */
  listen(bridge: Bridge, runOnKind?: () => unknown): () => void {
    const show = (limits: readonly NotSimulated[]): void => this.#show(limits, bridge, runOnKind);
    const stops = [
      bridge.on('not-simulated', (limit) => show([...this.#openLimits(), limit])),
      onSnapshot(bridge, ({ pods }) => {
        const open = this.#openLimits();
        const left = this.#withoutFixedPulls(open, pods);
        if (left.length < open.length) show(left);
      }),
      bridge.on('lab:changed', ({ steps }) => {
        const id = steps.find(({ isActive }) => isActive)?.id;
        if (id === this.#step.id) return;
        // A limit outlasts its step by one, because the command that meets it may also end the step.
        const open = this.#openLimits();
        const left = open.filter((limit) => limit.unknownImage ?? !this.#step.inherited.includes(limit));
        this.#step = { id, inherited: left };
        if (left.length < open.length) show(left);
      }),
      bridge.on('workspace:changed', (workspace) => {
        if (workspace?.phase !== 'open') notices.dismiss(NOTICE_ID);
      }),
    ];
    return () => {
      for (const stop of stops) stop();
      notices.dismiss(NOTICE_ID);
    };
  }

  #openLimits(): readonly NotSimulated[] {
    return notices.shown.some(({ id }) => id === NOTICE_ID) ? this.#limits : [];
  }

  /** An image is no longer unknown once it runs, or once no pull fails any more. */
  #withoutFixedPulls(limits: readonly NotSimulated[], pods: readonly PodView[]): NotSimulated[] {
    const hasFailedPull = pods.some(({ status }) => status.includes('ImagePull'));
    const areAllFixed = this.#hadFailedPull && !hasFailedPull;
    this.#hadFailedPull = hasFailedPull;
    const runs = (name: string): boolean => pods.some(({ image, status }) => image === name && status === 'Running');
    return limits.filter(({ unknownImage }) => !unknownImage || !(areAllFixed || runs(unknownImage)));
  }

  #show(limits: readonly NotSimulated[], bridge: Bridge, runOnKind?: () => unknown): void {
    this.#limits = limits;
    const latest = limits.at(-1);
    if (!latest) return notices.dismiss(NOTICE_ID);
    const images = limits.filter(isAddable).map(({ unknownImage }) => unknownImage!);
    const add = (): Promise<void> => {
      // The receipt takes the notice's place, and stands for no limit.
      this.#limits = [];
      return addStandIns(bridge, images);
    };
    notices.show({
      id: NOTICE_ID,
      severity: 'info',
      title: latest.unknownImage ? 'Unknown image' : 'Not simulated',
      message: [messageOf(latest), ...earlierOnes(limits.slice(0, -1))].join(' '),
      ...(runOnKind && { remedy: 'The optional tool kind runs a real cluster in Docker.' }),
      actions: [
        ...(images.length > 0 ? [{ label: labelOf(images, latest), run: add }] : []),
        ...(runOnKind ? [{ label: 'Run this on kind', run: runOnKind }] : []),
      ],
    });
  }
}

function messageOf(limit: NotSimulated): string {
  if (!limit.unknownImage) return notSimulatedMessage(limit).replace(/^./, (letter) => letter.toUpperCase());
  const remedy = limit.isLikelyTypo ? limit.remedy : 'If the name is right, a demo app can stand in for it.';
  return `${limit.unknownImage} is misspelled, or not among the images that the simulator knows. ${remedy}`;
}

/** Names each image that the button would add, and counts the other limits. */
function earlierOnes(limits: readonly NotSimulated[]): string[] {
  const images = limits.filter(isAddable).map(({ unknownImage }) => unknownImage);
  const count = limits.filter(({ unknownImage }) => !unknownImage).length;
  return [
    ...(images.length > 0 ? [`Still unknown: ${images.join(', ')}.`] : []),
    ...(count > 0 ? [`Events and logs name ${count} other ${count > 1 ? 'limits' : 'limit'} of the simulator.`] : []),
  ];
}

/** Only the image that the message is about goes without its name. */
function labelOf(images: readonly string[], latest: NotSimulated): string {
  if (images.length > 1) return `Run ${images.length} unknown images as stand-ins`;
  return isAddable(latest) ? 'Run as a stand-in' : `Run ${images[0]!.split('/').at(-1)!.split('@')[0]} as a stand-in`;
}

async function addStandIns(bridge: Bridge, images: readonly string[]): Promise<void> {
  for (const image of images) await bridge.request('stand-ins:add', { image });
  notices.show({
    id: NOTICE_ID,
    severity: 'info',
    title: images.length > 1 ? 'Added the stand-ins' : 'Added the stand-in',
    message: `Pods that wait for ${images.join(', ')} start when the kubelet next tries to pull.`,
    timeoutMs: RECEIPT_MS,
  });
}

import type { NotSimulated } from '../../../app/contracts/explain/not-simulated.ts';
import { notSimulatedMessage } from '../../../app/shared/not-simulated-message.ts';
import type { PodView } from '../../../app/contracts/ipc/index.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import { notices } from '../../state/notices.svelte.ts';

const NOTICE_ID = 'not-simulated';

/** Shows one notice for the limits of the simulator that the learner meets. */
export class LimitNotice {
  /** Limits that the open notice stands for. */
  #count = 0;
  /** Whether the open notice is about an unknown image. */
  #isAboutPull = false;
  /** Whether a Pod of the last snapshot could not pull its image. */
  #hadFailedPull = false;

  /** @returns what stops listening */
  listen(bridge: Bridge, runOnKind?: () => unknown): () => void {
    const stops = [
      bridge.on('not-simulated', (limit) => this.#show(limit, runOnKind)),
      bridge.on('cluster:changed', ({ pods }) => this.#dismissIfFixed(pods)),
      bridge.on('workspace:changed', (workspace) => {
        if (workspace?.phase !== 'open') notices.dismiss(NOTICE_ID);
      }),
    ];
    return () => {
      for (const stop of stops) stop();
      notices.dismiss(NOTICE_ID);
    };
  }

  #dismissIfFixed(pods: readonly PodView[]): void {
    const hasFailedPull = pods.some(({ status }) => status.includes('ImagePull'));
    if (this.#isAboutPull && this.#hadFailedPull && !hasFailedPull) notices.dismiss(NOTICE_ID);
    this.#hadFailedPull = hasFailedPull;
  }

  #show(limit: NotSimulated, runOnKind?: () => unknown): void {
    this.#isAboutPull = limit.unknownImage !== undefined;
    this.#count = notices.shown.some(({ id }) => id === NOTICE_ID) ? this.#count + 1 : 1;
    const message = limit.unknownImage
      ? `${limit.unknownImage} is misspelled, or not among the images that the simulator knows. ${limit.remedy}`
      : notSimulatedMessage(limit).replace(/^./, (letter) => letter.toUpperCase());
    notices.show({
      id: NOTICE_ID,
      severity: 'info',
      title: limit.unknownImage ? 'Unknown image' : 'Not simulated',
      message: this.#count > 1 ? `${message} Events and logs name ${this.#count - 1} more.` : message,
      ...(runOnKind && {
        remedy: 'The optional tool kind runs a real cluster in Docker.',
        actions: [{ label: 'Run this on kind', run: runOnKind }],
      }),
    });
  }
}

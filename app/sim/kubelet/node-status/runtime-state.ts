import type { Clock } from '../../../base/clock/index.ts';
import type { Node } from '../../../contracts/k8s/index.ts';
import type { ContainerRuntime, ImageInfo } from '../../container-runtime/cri.ts';
import type { Log } from '../../machinery/logging/log.ts';

/** models kubelet: maxWaitForContainerRuntime */
const MAX_SILENCE_MS = 30_000;

/** What a kubelet believes about its runtime, which lags behind a failure. models pkg/kubelet: runtimeState */
export class RuntimeState {
  handlers: readonly string[] | undefined;
  images: readonly ImageInfo[] = [];
  readonly #runtime: ContainerRuntime;
  readonly #clock: Clock;
  readonly #log: Log;
  #answeredAt = -Infinity;
  #isUp = false;

  constructor(runtime: ContainerRuntime, clock: Clock, log: Log) {
    this.#log = log;
    this.#runtime = runtime;
    this.#clock = clock;
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  async check(reported: Node | undefined): Promise<void> {
    try {
      this.handlers = (await this.#runtime.status()).runtimeHandlers;
      this.images = await this.#runtime.listImages();
      this.#answeredAt = this.#clock.now();
      this.#isUp = true;
    } catch (error) {
      this.#log.error('log.go:32', 'Status from runtime service failed', { err: error });
      // Reopening a cluster starts a stopped runtime for a moment, which must not make its node Ready again.
      const isReady = reported?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
      this.#isUp = isReady === true && this.#clock.now() - this.#answeredAt <= MAX_SILENCE_MS;
    }
  }
}

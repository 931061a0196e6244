import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import type { Cause } from '../../contracts/trace/index.ts';
import type { EventSubject } from '../client/event-recorder.ts';
import { pods } from '../client/resource-types.ts';
import { TokenBucket } from '../client/token-bucket.ts';
import type { ControllerContext } from './context.ts';
import { FailedPodLimit } from './failed-pod-limit.ts';

/**
 * Sends one controller's requests for new Pods, at the pace of --kube-api-qps and --kube-api-burst. A real controller
 * counts its other requests too; here they never wait.
 */
export class PodCreator {
  readonly #context: ControllerContext;
  readonly #bucket: TokenBucket;
  readonly #failedPods: FailedPodLimit;

  constructor(context: ControllerContext) {
    const { clock, life, settings } = context;
    this.#context = context;
    this.#bucket = new TokenBucket(clock, life, settings.kubeApiQps, settings.kubeApiBurst);
    this.#failedPods = new FailedPodLimit(context);
  }

  /** It is not `async`, because a request that need not wait must keep its place among the work of the same moment. */
  create(owner: EventSubject, body: object, cause: Cause): Promise<Stored<Pod>> {
    const send = (): Promise<Stored<Pod>> => this.#context.client.create(pods, owner.metadata.namespace, body, cause);
    this.#failedPods.check(owner, cause);
    const wait = this.#bucket.take();
    if (!wait) return send();
    return wait.then(() => {
      // The Pods that went ahead of this one may have failed meanwhile.
      this.#failedPods.check(owner, cause);
      return send();
    });
  }
}

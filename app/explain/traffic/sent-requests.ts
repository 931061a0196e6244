import type { Disposable } from '../../base/lifecycle/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';

const KEPT = 50;

export interface SentRequest {
  /** A name or an address. */
  readonly host: string;
  /** Where it started, if that is known. */
  readonly node: string | undefined;
}

/** The learner's latest requests that have ended, with or without a response. */
export class SentRequests implements Disposable {
  /** Replaced at each request, so a reader may keep it. */
  latest: readonly SentRequest[] = [];
  readonly #subscription: Disposable | undefined;

  constructor(cluster: Pick<Cluster, 'capability'>) {
    this.#subscription = cluster.capability('visitors')?.onOwnRequest(({ host, node, client, isOver }) => {
      if (isOver) this.add({ host, node: node ?? client?.spec?.nodeName });
    });
  }

  add(request: SentRequest): void {
    this.latest = [...this.latest, request].slice(-KEPT);
  }

  dispose(): void {
    this.#subscription?.dispose();
  }
}

import { DisposableStore, type Disposable } from '../../base/lifecycle/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { isRead, parseRequest } from '../journey/client-hops.ts';
import { API_SERVER } from '../journey/hop-draft.ts';

const KEPT = 50;

export interface SentRequest {
  /** A name or an address. */
  readonly host: string;
  /** Where it started, if that is known. */
  readonly node: string | undefined;
  /** Of a request to the API server: what it read, such as `pods`. */
  readonly resource?: string;
}

/** The learner's latest requests that have ended, with or without a response. */
export class SentRequests implements Disposable {
  /** Replaced at each request, so a reader may keep it. */
  latest: readonly SentRequest[] = [];
  readonly #life = new DisposableStore();

  constructor(cluster: Pick<Cluster, 'capability'>) {
    const toApps = cluster.capability('visitors')?.onOwnRequest(({ host, node, client, isOver }) => {
      if (isOver) this.add({ host, node: node ?? client?.spec?.nodeName });
    });
    const toApi = cluster.capability('trace')?.onDidAppend((event) => {
      if (event.kind !== 'request' || event.from !== 'you' || !isRead(event)) return;
      const { resource } = parseRequest(event);
      if (resource) this.add({ host: API_SERVER, node: undefined, resource });
    });
    for (const subscription of [toApps, toApi]) if (subscription) this.#life.add(subscription);
  }

  add(request: SentRequest): void {
    // kubectl reads so often that it would crowd out the requests to apps.
    const others = this.latest.filter(({ resource }) => !resource || resource !== request.resource);
    this.latest = [...others, request].slice(-KEPT);
  }

  dispose(): void {
    this.#life.dispose();
  }
}

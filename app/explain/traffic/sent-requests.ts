import { DisposableStore, type Disposable } from '../../base/lifecycle/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { isRead, parseRequest } from '../journey/client-hops.ts';
import { API_SERVER } from '../journey/hop-draft.ts';
import { INTERNET } from '../request/source.ts';

const KEPT = 50;

export interface SentRequest {
  /** A name or an address. */
  readonly host: string;
  /** Where it started, if that is known. */
  readonly node: string | undefined;
  /** Of a request to the API server: what it read, such as `pods`. */
  readonly resource?: string;
  readonly namespace?: string | undefined;
  /** Undefined for a list. */
  readonly name?: string | undefined;
  /** Of a request to an app: the status of its response. */
  readonly code?: number | undefined;
  /** The host is a name that led to no address. */
  readonly isUnresolved?: boolean;
}

/** The learner's latest requests that have ended, with or without a response. */
export class SentRequests implements Disposable {
  /** Replaced at each request, so a reader may keep it. */
  latest: readonly SentRequest[] = [];
  readonly #life = new DisposableStore();

  constructor(cluster: Pick<Cluster, 'capability'>) {
    const toApps = cluster.capability('visitors')?.onOwnRequest(({ host, node, client, code, connections, isOver }) => {
      const sender = client ? client.spec?.nodeName : (node ?? INTERNET);
      if (isOver) this.add({ host, node: sender, code, isUnresolved: connections.length === 0 });
    });
    const toApi = cluster.capability('trace')?.onDidAppend((event) => {
      if (event.kind !== 'request' || event.from !== 'you' || !isRead(event)) return;
      const { resource } = parseRequest(event);
      const namespace = event.detail?.['namespace'] as string | undefined;
      if (resource) this.add({ host: API_SERVER, node: undefined, resource, namespace, name: event.object?.name });
    });
    for (const subscription of [toApps, toApi]) if (subscription) this.#life.add(subscription);
  }

  add(request: SentRequest): void {
    // kubectl reads so often that it would crowd out the requests to apps.
    const all = [...this.latest, request];
    const reads = all.filter(({ resource }) => resource);
    this.latest = [...reads.slice(-KEPT), ...all.filter(({ resource }) => !resource).slice(-KEPT)];
  }

  dispose(): void {
    this.#life.dispose();
  }
}

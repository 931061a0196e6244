import { DisposableStore, type Disposable } from '../../base/lifecycle/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { OwnRequest } from '../../cluster/visitors.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';

const KEPT = 300;
/** How far to look back for a command whose start is not known. */
const RECENT_MS = 5 * 60_000;

/** A request to the API server from outside the cluster. */
export interface ApiExchange {
  readonly request: TraceEvent;
  /** The latest event of a call that the API server made for it. */
  call?: TraceEvent;
  response?: TraceEvent;
}

/** What all of the learner's clients sent in a stretch of time, oldest first. */
export interface RequestRecord {
  readonly toApi: readonly Readonly<ApiExchange>[];
  readonly inCluster: readonly OwnRequest[];
}

/** `at` is real time, as are a terminal's marks. */
type Timed<T> = T & { readonly at: number };

/** Keeps the learner's latest requests and their results, for the advice on a failed command. */
export class RecentRequests implements Disposable {
  readonly #life = new DisposableStore();
  /** By the request's number in the trace. */
  readonly #toApi = new Map<number, Timed<ApiExchange>>();
  #inCluster: Timed<OwnRequest>[] = [];

  constructor(cluster: Cluster) {
    // A real cluster's trace arrives late, and has no calls.
    if (cluster.provider !== 'sim') return;
    const trace = cluster.capability('trace');
    const visitors = cluster.capability('visitors');
    if (trace) this.#life.add(trace.onDidAppend((event) => this.#takeEvent(event)));
    if (visitors) this.#life.add(visitors.onOwnRequest((request) => this.#takeRequest(request)));
    this.#life.add(cluster.onDidChangeStatus(({ state }) => state === 'starting' && this.#forget()));
  }

  between(start = Date.now() - RECENT_MS, end = Infinity): RequestRecord {
    const isInside = ({ at }: Timed<unknown>): boolean => start <= at && at <= end;
    return { toApi: [...this.#toApi.values()].filter(isInside), inCluster: this.#inCluster.filter(isInside) };
  }

  dispose(): void {
    this.#life.dispose();
  }

  #takeEvent(event: TraceEvent): void {
    const { kind, from, seq, cause } = event;
    if (kind === 'request' && from === 'you') {
      this.#toApi.set(seq, { request: event, at: Date.now() });
      if (this.#toApi.size > KEPT) this.#toApi.delete(this.#toApi.keys().next().value!);
    } else if (kind === 'call' || kind === 'response') {
      const exchange = this.#toApi.get(cause[0] ?? 0);
      if (exchange) exchange[kind] = event;
    }
  }

  /** A program reports again as its request goes on, and only its latest report counts. */
  #takeRequest(request: OwnRequest): void {
    const earlier = this.#inCluster.find(({ run }) => run !== undefined && run === request.run);
    const others = this.#inCluster.filter((one) => one !== earlier);
    this.#inCluster = [...others.slice(-KEPT), { ...request, at: earlier?.at ?? Date.now() }];
  }

  #forget(): void {
    this.#toApi.clear();
    this.#inCluster = [];
  }
}

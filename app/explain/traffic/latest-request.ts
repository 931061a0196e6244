import { DisposableStore, type Disposable } from '../../base/lifecycle/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { OwnRequest } from '../../cluster/visitors.ts';
import type { TrafficMap } from '../../contracts/explain/traffic.ts';
import type { Investigation } from '../why/investigation.ts';
import type { Why } from '../why/why.ts';
import { drawRequest, type DrawnRequest } from './own-request.ts';

interface Latest {
  readonly request: OwnRequest;
  /** The paths that were open and blocked when it was sent. */
  paths?: string | undefined;
}

/** The learner's latest request from a Pod. It is forgotten when its paths change, because its result then says nothing about them. */
export class LatestRequest implements Disposable {
  readonly #why: Why;
  readonly #life = new DisposableStore();
  #latest: Latest | undefined;
  #isMapping = false;

  constructor({ cluster, why }: { readonly cluster: Cluster; readonly why: Why }) {
    this.#why = why;
    const visitors = cluster.capability('visitors');
    if (!visitors) return;
    this.#life.add(visitors.onOwnRequest((request) => this.#take(request)));
    this.#life.add(cluster.onDidChangeStatus(({ state }) => state === 'starting' && this.forget()));
  }

  draw(context: Investigation): DrawnRequest | undefined {
    const latest = this.#latest;
    const drawn = latest && drawRequest(latest.request, context);
    if (!latest || !drawn) return undefined;
    const paths = pathsOf(drawn.map);
    latest.paths ??= paths;
    if (latest.paths === paths) return drawn;
    this.forget();
    return undefined;
  }

  forget(): void {
    this.#latest = undefined;
  }

  dispose(): void {
    this.forget();
    this.#life.dispose();
  }

  #take(request: OwnRequest): void {
    this.#latest = { request };
    if (!this.#isMapping) void this.#notePaths();
  }

  /** Now, and not when the layer is next looked at. */
  async #notePaths(): Promise<void> {
    this.#isMapping = true;
    // Without objects, the first drawing notes the paths instead.
    const context = await this.#why.investigation().catch(() => undefined);
    this.#isMapping = false;
    if (context) this.draw(context);
  }
}

const pathsOf = ({ links, stations }: TrafficMap): string =>
  JSON.stringify([links, stations.flatMap(({ boundary }) => boundary ?? [])]);

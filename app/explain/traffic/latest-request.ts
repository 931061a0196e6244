import { DisposableStore, type Disposable } from '../../base/lifecycle/index.ts';
import type { TrafficMap, TrafficTarget } from '../../contracts/explain/traffic.ts';
import { logDefect } from '../../shared/defect.ts';
import { objectKey } from '../../shared/diagram/object-key.ts';
import type { Explanations } from '../explanations.ts';
import { refOf } from '../objects/object-source.ts';
import type { Investigation } from '../why/investigation.ts';
import type { Why } from '../why/why.ts';
import { findEntry, targetOfObject } from './entry.ts';
import { drawRequest, drawUnobserved, type DrawnRequest } from './own-request.ts';
import { mapTraffic } from './traffic-map.ts';
import type { Visitors } from './visitors.ts';
import { reportedFailure } from '../request/client-report.ts';

/** Visitors show the present, so a request takes their place on the map only this long. */
const HIDES_VISITORS_MS = 60_000;

interface Latest {
  readonly draw: (context: Investigation) => DrawnRequest | undefined;
  readonly isLabHttp?: boolean | undefined;
  /** The paths that were open and blocked when it was sent. */
  paths?: string | undefined;
  firstDrawnAt?: number;
}

/** The learner's latest request. It is forgotten when its paths change, because its result then says nothing about them. */
export class LatestRequest implements Disposable {
  readonly #why: Why;
  readonly #visitors: Visitors;
  readonly #life = new DisposableStore();
  #latest: Latest | undefined;
  #isMapping = false;
  /** Where it went. This outlasts the request, so that the map does not jump to another Service. */
  lastTarget: string | undefined;
  /** When the learner last sent a request to an object, by its uid. */
  readonly sentAt = new Map<string, number>();

  constructor({ cluster, why, visitors }: Pick<Explanations, 'cluster' | 'why' | 'visitors'>) {
    this.#visitors = visitors;
    this.#why = why;
    const capability = cluster.capability('visitors');
    if (!capability) return;
    this.#life.add(
      capability.onOwnRequest((request) =>
        this.#take({ draw: (context) => drawRequest(request, context), isLabHttp: request.isLabHttp }),
      ),
    );
    this.#life.add(cluster.onDidChangeStatus(({ state }) => state === 'starting' && this.forget()));
  }

  draw(context: Investigation): DrawnRequest | undefined {
    const latest = this.#latest;
    const drawn = latest?.draw(context);
    if (!latest || !drawn) return undefined;
    if (drawn.asked) this.lastTarget = targetOfObject(refOf(drawn.asked));
    const paths = pathsOf(drawn.map);
    latest.paths ??= paths;
    latest.firstDrawnAt ??= context.now;
    if (drawn.asked) this.sentAt.set(drawn.asked.metadata.uid, latest.firstDrawnAt);
    const isOld = this.#visitors.state === 'on' && context.now - latest.firstDrawnAt > HIDES_VISITORS_MS;
    const yieldsToVisitors = isOld || (latest.isLabHttp && this.#goesWithVisitors(drawn.map, context));
    if (latest.paths === paths && !yieldsToVisitors) return drawn;
    this.forget();
    return undefined;
  }

  /** What `lab http` got, for a cluster that does not observe requests. @param code undefined: no response */
  noteResult(target: TrafficTarget, code: number | undefined): void {
    if (this.#visitors.state !== 'unavailable') return;
    const failure = reportedFailure(code, false);
    if (failure) this.#take({ draw: (context) => drawUnobserved(target, failure, context) });
    else this.forget();
  }

  forget(): void {
    this.#latest = undefined;
  }

  dispose(): void {
    this.forget();
    this.#life.dispose();
  }

  /** Chapters use `lab http` while the learner watches the visitors, who show the same way. */
  #goesWithVisitors({ services }: TrafficMap, context: Investigation): boolean {
    const { state, target } = this.#visitors;
    if (state === 'off' || !target) return false;
    const visited = mapTraffic(findEntry(target, context), context, []).map.services.map(({ ref }) => objectKey(ref));
    return services.some(({ ref }) => visited.includes(objectKey(ref)));
  }

  #take(latest: Latest): void {
    this.#latest = latest;
    if (!this.#isMapping) void this.#notePaths();
  }

  /** Now, and not when the layer is next looked at. */
  async #notePaths(): Promise<void> {
    this.#isMapping = true;
    // Without objects, the first drawing notes the paths instead.
    const context = await this.#why.investigation().catch(logDefect);
    this.#isMapping = false;
    if (context) this.draw(context);
  }
}

const pathsOf = ({ links, stations }: TrafficMap): string =>
  JSON.stringify([links, stations.flatMap(({ boundary }) => boundary ?? [])]);

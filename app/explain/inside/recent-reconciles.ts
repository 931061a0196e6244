import type { Reconcile } from '../../contracts/explain/inside.ts';
import type { Grounds } from '../../contracts/trace/grounds.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import { isSystemNamespace } from '../../shared/namespaces.ts';
import { parseRequest } from '../journey/client-hops.ts';
import { componentOf, nameOf, refOf } from '../journey/words.ts';
import { RecentMap } from '../store/recent-map.ts';

const KEPT = 8;
const VERBS = { created: 'create', updated: 'update', terminating: 'delete', deleted: 'delete' } as const;

/** The latest work of each controller on the learner's objects. */
export class RecentReconciles {
  readonly #events = new RecentMap<number, TraceEvent>(5_000);
  /** By controller, oldest first. `origin` is the event that the writes of one reconcile share as their cause. */
  readonly #latest = new Map<string, { readonly origin: number; readonly reconcile: Reconcile }>();
  readonly #manager: string;

  constructor(manager: 'kube-controller-manager' | 'cloud-controller-manager') {
    this.#manager = manager;
  }

  take(event: TraceEvent): void {
    if (event.kind !== 'store' && event.from !== this.#manager && event.to !== this.#manager) return;
    const { resource, namespace = '' } = event.object ?? {};
    if (isSystemNamespace(namespace) || resource === 'events' || resource === 'leases') return;
    this.#events.set(event.seq, event);
    if (event.kind === 'decision') this.#begin(event, event, event.seq);
    if (event.kind === 'store') this.#stored(event);
  }

  list(): Reconcile[] {
    return [...this.#latest.values()]
      .map(({ reconcile }) => reconcile)
      .reverse()
      .slice(0, KEPT);
  }

  #causeOf({ cause }: TraceEvent): TraceEvent | undefined {
    return cause.map((seq) => this.#events.get(seq)).find(Boolean);
  }

  #stored(store: TraceEvent): void {
    const request = this.#causeOf(store);
    if (request?.from !== this.#manager || !request.loop) return;
    const { resource, subresource } = parseRequest(request);
    if (resource !== store.object?.resource) return;
    const origin = request.cause[0] ?? request.seq;
    const isKnown = this.#latest.get(request.loop)?.origin === origin;
    // A status report follows nearly all work, and would hide it. For a cloud controller, it is the work.
    if (!isKnown && subresource === 'status' && this.#manager === 'kube-controller-manager') return;
    if (!isKnown) this.#begin(request, store, origin);
    const { reconcile } = this.#latest.get(request.loop)!;
    const write = `${store.change?.scaled ? 'scale' : VERBS[store.change?.action ?? 'updated']} ${refOf(store)?.kind}`;
    const writes = { ...reconcile.writes, [write]: (reconcile.writes[write] ?? 0) + 1 };
    this.#latest.set(request.loop, { origin, reconcile: { ...reconcile, writes } });
  }

  /** @param act a decision, or the request of a controller that gave no reason */
  #begin(act: TraceEvent, about: TraceEvent, origin: number): void {
    const { loop, at, kind, label, detail } = act;
    const object = refOf(about);
    if (!loop || !object) return;
    const cause = this.#causeOf(act);
    const reconcile: Reconcile = {
      loop,
      at,
      title: nameOf(componentOf(act)).replace(/^the /, ''),
      event: cause && eventOf(cause),
      object: { ...object, ...about.change?.owner },
      reason: kind === 'decision' ? label : undefined,
      gap: (detail?.['grounds'] as Grounds | undefined)?.gap,
      writes: {},
    };
    this.#latest.delete(loop);
    this.#latest.set(loop, { origin, reconcile });
  }
}

/** An audit log has no watch events, so there the cause is the write itself. */
function eventOf(cause: TraceEvent): string | undefined {
  if (cause.kind === 'watch') return cause.label;
  const object = cause.kind === 'store' ? refOf(cause) : undefined;
  return object && `${object.kind} ${object.name} changed`;
}

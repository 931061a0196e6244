import type { Clock } from '../../base/clock/index.ts';
import type { Disposable } from '../../base/lifecycle/index.ts';
import type { EndpointSlice, Stored } from '../../contracts/k8s/index.ts';

/** From a change to its rules, when kube-proxy is idle. */
const WRITE_MS = 100;
/** models kube-proxy: --iptables-min-sync-period of 1 s, and the write that follows it */
const MIN_INTERVAL_MS = 1_040;

type Slice = Stored<EndpointSlice>;

/**
 * When kube-proxy writes its rules: at once, and then at most once a second. models pkg/proxy/runner
 *
 * Only the loss of a ready endpoint starts a wait, which later changes share. Simulated Pods start within that second,
 * so a new app would otherwise be unreachable far more often than a real one.
 *
 * Simulated controllers take no time, so a write includes the changes that arrive during it. A rollout is the exception.
 * Its old Pod is removed three controllers after the new one became ready, so on a real cluster that misses the write.
 */
export class SyncRunner implements Disposable {
  readonly #clock: Clock;
  readonly #write: () => boolean;
  /** The UIDs of the slices that gained a ready endpoint during this write. */
  readonly #grown = new Set<string>();
  /** By UID: a slice as it was before the first update that missed this write. */
  readonly #earlier = new Map<string, Slice>();
  readonly #missed: (() => void)[] = [];
  #timer: Disposable | undefined;
  #dueAt = -Infinity;
  #nextAllowedAt = -Infinity;

  /** @param write returns false if it cannot write yet */
  constructor(clock: Clock, write: () => boolean) {
    this.#clock = clock;
    this.#write = write;
  }

  /** How long the changes that have arrived wait for their write. 0 if there are none. */
  get dueInMs(): number {
    return this.#timer ? this.#dueAt - this.#clock.now() : 0;
  }

  request(): void {
    this.#writeIn(WRITE_MS);
  }

  /** @param handle is called now, or after the write that this update misses */
  sliceUpdated(slice: Slice, before: Slice, handle: () => void): void {
    const { uid } = slice.metadata;
    const gain = readyIn(slice) - readyIn(before);
    if (gain > 0 && this.#dueAt - this.#clock.now() <= WRITE_MS) this.#grown.add(uid);
    if (gain < 0 && this.#grown.has(uid) && !this.#earlier.has(uid)) this.#earlier.set(uid, before);
    if (gain < 0) this.#writeIn(Math.max(WRITE_MS, this.#nextAllowedAt - this.#clock.now()));
    if (this.#earlier.has(uid)) this.#missed.push(handle);
    else handle();
  }

  asSeenByWrite(slice: Slice): Slice {
    return this.#earlier.get(slice.metadata.uid) ?? slice;
  }

  dispose(): void {
    this.#timer?.dispose();
  }

  #writeIn(delayMs: number): void {
    if (this.#timer) return;
    this.#dueAt = this.#clock.now() + delayMs;
    this.#timer = this.#clock.schedule(delayMs, () => this.#run());
  }

  #run(): void {
    this.#timer = undefined;
    if (!this.#write()) return this.request();
    this.#nextAllowedAt = this.#clock.now() + MIN_INTERVAL_MS;
    this.#grown.clear();
    this.#earlier.clear();
    if (this.#missed.length > 0) this.#writeIn(MIN_INTERVAL_MS);
    for (const handle of this.#missed.splice(0)) handle();
  }
}

const readyIn = ({ endpoints }: Slice): number =>
  (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).length;

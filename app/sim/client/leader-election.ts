import { rfc3339Micro, type Clock, type Ids, type Random } from '../../base/clock/index.ts';
import type { Disposable } from '../../base/lifecycle/index.ts';
import type { Lease, Stored } from '../../contracts/k8s/index.ts';
import { isNotFound } from '../machinery/status.ts';
import type { ApiClient } from './api-client.ts';
import { EventRecorder } from './event-recorder.ts';
import { leases } from './resource-types.ts';

/** For which Lease processes compete, and how. models component-base/config: LeaderElectionConfiguration */
export interface Election {
  readonly lease: string;
  readonly namespace: string;
  readonly leaseMs: number;
  readonly renewDeadlineMs: number;
  readonly retryMs: number;
  /** Its successor has to wait until the Lease expires. */
  readonly keepsLeaseOnExit?: boolean;
}

/** models component-base/config/v1alpha1: RecommendedDefaultLeaderElectionConfiguration */
export function usualElection(lease: string): Election {
  return { lease, namespace: 'kube-system', leaseMs: 15_000, renewDeadlineMs: 10_000, retryMs: 2_000 };
}

const JITTER = 1.2;

export interface LeaderElectionOptions extends Election {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly ids: Ids;
  readonly random: Random;
  readonly host: string;
  /** Source of the events. */
  readonly component: string;
  /** Who held the Lease already as this very process; otherwise a new name. */
  readonly identity?: string | undefined;
  /** Whether the holder is known to have ended, so that its Lease need not expire first. A real candidate cannot know. */
  readonly hasEnded?: (holder: string) => boolean;
}

export interface LeaderCallbacks {
  onStartedLeading(): void;
  onStoppedLeading(): void;
}

/**
 * Of several processes of one kind, one leads: whoever holds the Lease.
 *
 * ```
 *   free, or not renewed for 15 s ──▶ take it ──▶ lead, renew every 2 s ──▶ 10 s without success: step down, begin again
 *   held by another ──▶ look again after 2 s and some
 * ```
 * Whoever stops in good order gives the Lease back, unless `keepsLeaseOnExit` is set.
 *
 * models client-go/tools/leaderelection
 */
export class LeaderElector implements Disposable {
  readonly identity: string;
  readonly #options: LeaderElectionOptions;
  readonly #callbacks: LeaderCallbacks;
  readonly #events: EventRecorder;
  readonly #abort = new AbortController();
  /** The Lease as it was last seen, and when a change of it was. */
  #seen: { lease: Stored<Lease>; at: number } | undefined;
  #leading = false;
  /** Ends the pause between two attempts to acquire the Lease. */
  #pause: AbortController | undefined;

  constructor(options: LeaderElectionOptions, callbacks: LeaderCallbacks) {
    this.#options = options;
    this.#callbacks = callbacks;
    this.identity = options.identity ?? `${options.host}_${options.ids.uuid()}`;
    this.#events = new EventRecorder(options.client, options.clock, options.component);
    void this.#run();
  }

  get leading(): boolean {
    return this.#leading;
  }

  get #lock(): string {
    return `${this.#options.namespace}/${this.#options.lease}`;
  }

  #logFailure(place: string, message: string, err: unknown): void {
    if (!this.#abort.signal.aborted) this.#options.client.log.error(place, message, { err, lock: this.#lock });
  }

  tryNow(): void {
    this.#pause?.abort();
  }

  dispose(): void {
    if (this.#abort.signal.aborted) return;
    this.#abort.abort();
    this.#pause?.abort();
    if (this.#leading && !this.#options.keepsLeaseOnExit) void this.#release();
    this.#leading = false;
  }

  async #run(): Promise<void> {
    const { clock, random } = this.#options;
    const { signal } = this.#abort;
    this.#options.client.log.info('leaderelection.go:258', 'Attempting to acquire leader lease...', {
      lock: this.#lock,
    });
    while (!signal.aborted) {
      if (await this.#try()) await this.#lead();
      if (signal.aborted) return;
      this.#pause = new AbortController();
      const pauseMs = Math.round(this.#options.retryMs * (1 + random.next() * JITTER));
      await clock.sleep(pauseMs, this.#pause.signal).catch(() => {});
    }
  }

  async #lead(): Promise<void> {
    const { clock } = this.#options;
    const { signal } = this.#abort;
    if (signal.aborted) return;
    this.#leading = true;
    this.#options.client.log.info('leaderelection.go:272', 'Successfully acquired lease', { lock: this.#lock });
    this.#callbacks.onStartedLeading();
    let renewedAt = clock.now();
    let renewal = 'succeeded' as 'succeeded' | 'failed' | 'pending';
    while (!signal.aborted) {
      await clock.sleep(this.#options.retryMs, signal).catch(() => {});
      if (signal.aborted) return;
      const now = clock.now();
      if (renewal !== 'succeeded' && now - renewedAt >= this.#options.renewDeadlineMs) break;
      if (renewal === 'pending') continue;
      renewal = 'pending';
      // Not awaited: a request that hangs must not keep a leader at work past its deadline.
      void this.#try().then((isRenewed) => {
        renewal = isRenewed ? 'succeeded' : 'failed';
        if (isRenewed) renewedAt = now;
      });
    }
    if (!this.#leading) return;
    this.#leading = false;
    this.#options.client.log.info('leaderelection.go:304', 'Failed to renew lease', {
      lock: this.#lock,
      err: 'context deadline exceeded',
    });
    this.#callbacks.onStoppedLeading();
  }

  /** Takes or renews the Lease. models tryAcquireOrRenew */
  async #try(): Promise<boolean> {
    const { client, clock, lease: name, namespace } = this.#options;
    let isRead = false;
    try {
      const known = this.#leading ? this.#seen?.lease : await this.#read();
      isRead = true;
      const now = clock.now();
      if (!known) {
        this.#seen = {
          lease: await client.create(leases, namespace, { metadata: { name }, spec: this.#record(now, undefined) }, []),
          at: now,
        };
      } else {
        const holder = known.spec?.holderIdentity;
        if (
          holder &&
          holder !== this.identity &&
          !this.#options.hasEnded?.(holder) &&
          this.#seen!.at + (known.spec?.leaseDurationSeconds ?? Math.trunc(this.#options.leaseMs / 1000)) * 1000 > now
        )
          return false;
        // Renewals are most of an idle cluster's writes. The server keeps the managedFields that it need not decode.
        const { managedFields: _, ...metadata } = known.metadata;
        const renewed = { ...known, metadata, spec: this.#record(now, known) };
        this.#seen = { lease: await client.update(leases, renewed, []), at: now };
      }
      if (!this.#leading && !this.#abort.signal.aborted)
        this.#events.event(
          { kind: 'Lease', apiVersion: 'coordination.k8s.io/v1', metadata: this.#seen.lease.metadata },
          'Normal',
          'LeaderElection',
          `${this.identity} became leader`,
          [],
        );
      return true;
    } catch (error) {
      if (isRead) this.#logFailure('leaderelection.go:488', 'Failed to update lease', error);
      // Somebody was faster, or nobody answers: look at it afresh the next time.
      if (this.#leading) await this.#read().catch(() => {});
      return false;
    }
  }

  async #read(): Promise<Stored<Lease> | undefined> {
    const { client, clock, lease: name, namespace } = this.#options;
    try {
      const lease = await client.get(leases, namespace, name);
      if (this.#seen?.lease.metadata.resourceVersion !== lease.metadata.resourceVersion)
        this.#seen = { lease, at: clock.now() };
      return lease;
    } catch (error) {
      if (isNotFound(error)) return undefined;
      this.#logFailure('leaderelection.go:452', 'Error retrieving lease lock', error);
      throw error;
    }
  }

  #record(now: number, known: Stored<Lease> | undefined): object {
    const { acquireTime, holderIdentity, leaseTransitions = 0 } = known?.spec ?? {};
    const isMine = holderIdentity === this.identity;
    return {
      holderIdentity: this.identity,
      leaseDurationSeconds: Math.trunc(this.#options.leaseMs / 1000),
      acquireTime: isMine && acquireTime ? acquireTime : rfc3339Micro(now),
      renewTime: rfc3339Micro(now),
      leaseTransitions: known && !isMine ? leaseTransitions + 1 : leaseTransitions,
    };
  }

  async #release(): Promise<void> {
    const { client, clock } = this.#options;
    const lease = this.#seen?.lease;
    if (!lease) return;
    const now = rfc3339Micro(clock.now());
    const spec = {
      leaseDurationSeconds: 1,
      acquireTime: now,
      renewTime: now,
      leaseTransitions: lease.spec?.leaseTransitions ?? 0,
      holderIdentity: '',
    };
    await client.update(leases, { ...lease, spec }, []).catch(() => {});
  }
}

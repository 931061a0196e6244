import type { Clock } from '../../base/clock/index.ts';

/** models pkg/controlplane: DefaultEndpointReconcilerTTL */
const TTL_MS = 15_000;

export interface EndpointLease {
  /** @returns the addresses of all live servers; undefined while this one cannot reach etcd */
  renew(): readonly string[] | undefined;
}

/** Which API servers the Service `kubernetes` lists. models pkg/controlplane/reconcilers: the keys in /registry/masterleases */
export class EndpointLeases {
  readonly #clock: Clock;
  readonly #servers: { address: string; canRenew: () => boolean; renewedAt: number }[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  of(address: string, canRenew: () => boolean): EndpointLease {
    const server = { address, canRenew, renewedAt: -Infinity };
    this.#servers.push(server);
    return {
      renew: () => {
        if (!canRenew()) return undefined;
        const now = (server.renewedAt = this.#clock.now());
        // The leases are not saved, so after a reopening a server counts before its first renewal.
        const live = this.#servers.filter((other) => other.canRenew() || now - other.renewedAt < TTL_MS);
        return live.map((other) => other.address).sort();
      },
    };
  }
}

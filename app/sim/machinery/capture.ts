import type { ConnectionAttempt } from '../../cluster/visitors.ts';

/**
 * Records the connections that carry one request, as a packet capture on every machine would. A load balancer or proxy
 * passes the capture of its client's connection to its own `dial`. It changes nothing about the request.
 */
export class Capture {
  #attempt: ConnectionAttempt | undefined;
  #onward: Capture | undefined;
  readonly #onRecord: (() => void) | undefined;

  /** @param onRecord called for this connection and all onward ones */
  constructor(onRecord?: () => void) {
    this.#onRecord = onRecord;
  }

  /** From the client onwards. Of several tries for one connection, only the last is kept. */
  get attempts(): ConnectionAttempt[] {
    return this.#attempt ? [this.#attempt, ...(this.#onward?.attempts ?? [])] : [];
  }

  /** For the connection that the server opens in turn. */
  get onward(): Capture | undefined {
    return this.#onward;
  }

  record(attempt: ConnectionAttempt): void {
    this.#attempt = attempt;
    this.#onward = new Capture(this.#onRecord);
    this.#onRecord?.();
  }
}

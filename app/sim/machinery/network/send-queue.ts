import { RETRANSMIT_TIMEOUT_MS, type Link } from './link.ts';

/** One direction of a TCP connection. What is sent while the link is down arrives in order after the repair. */
export class SendQueue {
  timeoutMs = RETRANSMIT_TIMEOUT_MS;
  readonly #link: Link;
  readonly #onTimeout: () => void;
  #held: (() => void)[] = [];
  #emptied: Promise<void> | undefined;

  constructor(link: Link, onTimeout: () => void) {
    this.#link = link;
    this.#onTimeout = onTimeout;
  }

  get isBlocked(): boolean {
    return this.#emptied !== undefined || !this.#link.isUp;
  }

  /** Undefined while nothing is held. */
  get emptied(): Promise<void> | undefined {
    return this.#emptied;
  }

  send(deliver: () => void): void {
    if (!this.isBlocked) return deliver();
    this.#held.push(deliver);
    this.#emptied ??= this.#retransmit();
  }

  async #retransmit(): Promise<void> {
    const isUp = await this.#link.whenUp(this.timeoutMs);
    const held = this.#held;
    this.#held = [];
    this.#emptied = undefined;
    if (!isUp) return this.#onTimeout();
    for (const deliver of held) deliver();
  }
}

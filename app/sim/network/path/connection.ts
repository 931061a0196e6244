import type { Clock } from '../../../base/clock/index.ts';
import type { Capture } from '../../machinery/capture.ts';
import { BytePipe, type Connection } from '../../machinery/streams.ts';
import type { Link } from '../../machinery/network/link.ts';
import { SendQueue } from '../../machinery/network/send-queue.ts';

/** A writer waits once this much is unacknowledged. */
const SEND_BUFFER_BYTES = 1 << 18;

/** One direction between two sockets: says when it is over, and takes its time where the wire is slow. */
class Wire extends BytePipe {
  readonly #clock: Clock;
  readonly #delayMs: number;
  readonly #onClosed: () => void;
  readonly #queue: SendQueue | undefined;
  readonly #isDatagram: boolean;
  #heldBytes = 0;

  constructor(clock: Clock, delayMs: number, onClosed: () => void, queue: SendQueue | undefined, isDatagram: boolean) {
    super();
    this.#clock = clock;
    this.#delayMs = delayMs;
    this.#onClosed = onClosed;
    this.#queue = queue;
    this.#isDatagram = isDatagram;
  }

  override write(chunk: Uint8Array): boolean {
    if (!this.#queue?.isBlocked) return this.#deliver(chunk);
    if (this.#isDatagram) return true;
    this.#heldBytes += chunk.length;
    this.#queue.send(() => {
      this.#heldBytes -= chunk.length;
      this.#deliver(chunk);
    });
    return true;
  }

  override drained(): Promise<void> | undefined {
    return this.#heldBytes > SEND_BUFFER_BYTES ? this.#queue?.emptied : super.drained();
  }

  override end(): void {
    if (this.#queue) this.#queue.send(() => this.endAtReader());
    else this.endAtReader();
  }

  #deliver(chunk: Uint8Array): boolean {
    if (this.#delayMs === 0 || this.closed) return super.write(chunk);
    this.#clock.scheduleInFlight(this.#delayMs, () => super.write(chunk));
    return true;
  }

  /** A reader that closes its own socket needs no link for that. */
  endAtReader(): void {
    if (this.#delayMs === 0) this.#close();
    else this.#clock.scheduleInFlight(this.#delayMs, () => this.#close());
  }

  override abandon(): void {
    super.abandon();
    this.#onClosed();
  }

  #close(): void {
    super.end();
    this.#onClosed();
  }
}

export interface PairOptions {
  readonly clock: Clock;
  /** What each end sees of the other. */
  readonly clientAddress: string;
  readonly serverAddress: string;
  readonly endpointIp?: string;
  readonly capture?: Capture | undefined;
  readonly noteRequest?: Connection['noteRequest'];
  readonly upDelayMs: number;
  readonly downDelayMs: number;
  /** Absent within one machine. */
  readonly link?: Link | undefined;
  readonly isDatagram?: boolean;
  /** Both directions are over. */
  onClosed(): void;
}

/** Two ends of a new connection. */
export function connect({
  clock,
  clientAddress,
  serverAddress,
  endpointIp,
  capture,
  noteRequest,
  upDelayMs,
  downDelayMs,
  link,
  isDatagram = false,
  onClosed,
}: PairOptions): {
  client: Connection;
  server: Connection;
} {
  const check = (): void => {
    if (up.closed && down.closed) onClosed();
  };
  const timeOut = (): void => {
    up.endAtReader();
    down.endAtReader();
  };
  const up = new Wire(clock, upDelayMs, check, link && new SendQueue(link, timeOut), isDatagram);
  const toClient = link && new SendQueue(link, timeOut);
  const down = new Wire(clock, downDelayMs, check, toClient, isDatagram);
  const giveUpAfter = (timeoutMs: number): void => {
    if (toClient) toClient.timeoutMs = timeoutMs;
  };
  const closeClient = (): void => {
    up.end();
    down.endAtReader();
  };
  const closeServer = (): void => {
    up.endAtReader();
    down.end();
  };
  return {
    client: { input: down, output: up, remoteAddress: serverAddress, endpointIp, giveUpAfter, close: closeClient },
    server: { input: up, output: down, remoteAddress: clientAddress, capture, noteRequest, close: closeServer },
  };
}

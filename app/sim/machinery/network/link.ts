/** models net.Dialer as client-go and the API server set it up */
export const DIAL_TIMEOUT_MS = 30_000;
/** How long Linux retransmits unacknowledged data. models tcp_retries2 */
export const RETRANSMIT_TIMEOUT_MS = 924_000;

/** The network path between two machines, as a caller uses it. */
export interface Link {
  readonly isUp: boolean;
  /** Waits for a link that is down. False: it did not come back in time, or the signal aborted. */
  whenUp(timeoutMs: number, signal?: AbortSignal): Promise<boolean>;
}

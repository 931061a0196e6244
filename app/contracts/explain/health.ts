/**
 * How the views mark an object. `none`: it has no state, like a ConfigMap. `idle`: scaled to zero or suspended.
 * `waiting` is grey. Only `warning` is amber, and no status says it: it comes from a flag.
 */
export type Health = 'ready' | 'waiting' | 'warning' | 'failed' | 'done' | 'terminating' | 'idle' | 'none';

export interface ObjectStatus {
  readonly health: Health;
  /** A few words: `2/3 ready`, `ImagePullBackOff`. */
  readonly status: string;
}

/** What every view says about an object. Its status is empty if it has no state. */
export interface ObjectDescription extends ObjectStatus {
  /** For where the status does not fit. */
  readonly briefStatus?: string | undefined;
  /** What it asks for, allows or holds: `tolerates dedicated=video`, `allows get, list on pods`. */
  readonly rules?: readonly string[] | undefined;
}

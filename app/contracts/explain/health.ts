/** How the views mark an object. `none`: it has no state, like a ConfigMap. `idle`: scaled to zero or suspended. */
export type Health = 'ready' | 'waiting' | 'failed' | 'done' | 'terminating' | 'idle' | 'none';

export interface ObjectStatus {
  readonly health: Health;
  /** A few words: `2/3 ready`, `ImagePullBackOff`. */
  readonly status: string;
}

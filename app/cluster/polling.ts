/** A context is somebody else's cluster. While nothing happens there, it is asked nothing more often than this. */
export const POLL_MS = 10_000;

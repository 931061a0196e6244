import type { Clock } from '../base/clock/index.ts';

/** After a workspace has opened, its set-up runs and the window asks for all that it shows. */
const AFTER_OPERATION_MS = 1_000;

/**
 * For work in the background, which shares its thread with the workspaces. It awaits the returned function between its
 * pieces, and so rests while a workspace is opened, reset or closed.
 */
export function givingWayTo(workspaces: { readonly idle: Promise<void> }, clock: Clock): () => Promise<void> {
  let known = workspaces.idle;
  return async () => {
    await known;
    // Each operation has a promise of its own.
    while (known !== workspaces.idle) {
      const latest = workspaces.idle;
      await latest;
      await clock.sleep(AFTER_OPERATION_MS);
      known = latest;
    }
  };
}

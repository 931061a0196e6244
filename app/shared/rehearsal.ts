/** The Pod annotation that names a container which starts and never serves. It counts only in a rehearsal's copy. */
export const BROKEN_CONTAINER = 'rehearsal.orrery.internal/broken-container';

/** Races are decided within milliseconds. */
export const evidenceTime = (afterMs: number): string => `${(afterMs / 1_000).toFixed(3)} s`;

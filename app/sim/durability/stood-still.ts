import type { Timeline } from './timeline.ts';

const STOOD_STILL = '/sim/stood-still';

/**
 * A cluster opens at the present time, but nothing ran in it while it was closed. Call this before the first entry of that time.
 * @returns for how many milliseconds it has stood still in all
 */
export function noteStandingStill(timeline: Timeline, startAt: number): number {
  const { seq, at } = timeline.last;
  const before = timeline.get<{ readonly ms: number }>(STOOD_STILL)?.ms ?? 0;
  if (seq === 0 || startAt <= at) return before;
  const ms = before + startAt - at;
  timeline.saveBeforeNextEntry({ kind: 'position', save: () => timeline.put(STOOD_STILL, { ms }) });
  return ms;
}

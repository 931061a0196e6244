/** Two may be chance. */
const LEAST_COUNT = 3;
/** A program that fails once a day is not failing now. */
const LONGEST_GAP_MS = 600_000;
/** A backoff doubles the gap, and times are rounded to seconds. */
const GAP_SPREAD = 2;
const ROUNDING_MS = 2_000;

export interface Series {
  readonly count: number;
  readonly first: number;
  readonly last: number;
}

export const isFrequent = ({ count }: Series): boolean => count >= LEAST_COUNT;

/** Whether a failure has come often, and the time for the next has not passed yet. */
export function stillRecurs({ count, first, last }: Series, now: number): boolean {
  if (count < LEAST_COUNT) return false;
  const gapMs = (last - first) / (count - 1);
  return gapMs <= LONGEST_GAP_MS && now - last <= GAP_SPREAD * gapMs + ROUNDING_MS;
}

// The files in this folder compare a node's facts. Why and the drawings only word their answers.

/** The worst first. `on-its-way`: the program that removes the difference is at work, so it is no fault. */
const VERDICTS = ['differs', 'not-known', 'on-its-way', 'agrees'] as const;
export type Verdict = (typeof VERDICTS)[number];

/** How long work may take before it no longer counts as on its way. */
export const USUAL_WAIT_MS = 90_000;

export interface Judgement {
  readonly verdict: Verdict;
  /** Also of what is folded away. */
  readonly verdicts: readonly { readonly subject: string; readonly verdict: Verdict }[];
}

export function judgementOf(verdicts: Judgement['verdicts'], isReadable: boolean): Judgement {
  const all = [...verdicts.map(({ verdict }) => verdict), isReadable ? 'agrees' : 'not-known'];
  return { verdict: VERDICTS.find((one) => all.includes(one))!, verdicts };
}

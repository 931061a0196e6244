import type { NodeVerdict } from '../../contracts/explain/frame.ts';
import type { VerdictView } from '../../contracts/inspection/index.ts';

/** What a frame keeps of the scheduler's decision: not every score, only the one that decided. */
export function briefVerdicts(verdicts: readonly VerdictView[], chosen: string | undefined): NodeVerdict[] {
  const best = verdicts.find(({ node }) => node === chosen);
  return verdicts.map(({ node, refusedBy, reasons = [], total, scores = {} }) => {
    if (refusedBy) return { node, refusedBy, reasons };
    if (total === undefined) return { node };
    const lostOn = total < (best?.total ?? 0) ? furthestBehind(scores, best?.scores ?? {}) : undefined;
    return lostOn ? { node, total, lostOn } : { node, total };
  });
}

type Scores = NonNullable<VerdictView['scores']>;

function furthestBehind(scores: Scores, best: Scores): string | undefined {
  const gapIn = (plugin: string): number => best[plugin]! - (scores[plugin] ?? 0);
  return Object.keys(best).toSorted((a, b) => gapIn(b) - gapIn(a))[0];
}

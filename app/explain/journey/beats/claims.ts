import type { Claim } from '../../../contracts/explain/beat.ts';
import { isFailure, type FactType, type FoldedFact } from './fact.ts';

/** A client expects a conflict or a missing object, and works around it. It gives up on these. */
const INVALID = [400, 422];
const STUCK_AT: Partial<Record<FactType, Claim['stuckAt']>> = {
  unschedulable: 'scheduling',
  unpulled: 'starting',
  unstartable: 'starting',
  warning: 'starting',
};

/** What a fact's sentence says of the present. Undefined: it only tells what happened. */
export function claimOf(fact: FoldedFact): Claim | undefined {
  const { type, variant, objects, subject, component, refusal, code = 0 } = fact;
  const subjects = subject ? [subject] : [];
  switch (type) {
    case 'refused':
      return refusal || INVALID.includes(code) ? { state: 'refused', of: objects } : undefined;
    case 'power':
      return { state: variant === 'started' ? 'healthy' : 'unhealthy', of: [component] };
    case 'ready':
      return { state: 'healthy', of: fact.to === undefined ? objects : [...objects, ...subjects] };
    case 'routed':
    case 'settled':
    case 'nodeReady':
      return { state: 'healthy', of: objects };
    case 'gone':
      // What is said of a mirror Pod stays true when it is back.
      return fact.isMirror ? undefined : { state: 'gone', of: objects };
    case 'unmatched':
      return { state: 'unhealthy', of: subjects };
    default:
      if (!isFailure(fact)) return undefined;
      return { state: 'unhealthy', of: fact.object?.kind === 'Pod' ? objects : subjects, stuckAt: STUCK_AT[type] };
  }
}

import type { Health, ObjectDescription } from '../../contracts/explain/health.ts';
import type { WantedView } from '../../contracts/explain/wanted.ts';

const HEALTH: Readonly<Record<WantedView['state'], Health>> = { met: 'ready', gap: 'waiting', failed: 'failed' };

/** `wants 3, has 2`. What a Service wants is its selector, which is a rule and no part of its state. */
export function wantedStatus(
  kind: string,
  { state, wanted, actual, briefActual = actual }: Pick<WantedView, 'state' | 'wanted' | 'actual' | 'briefActual'>,
): ObjectDescription {
  const health = HEALTH[state];
  if (!actual) return { health, status: wanted };
  if (kind === 'Service') return { health, status: actual, briefStatus: briefActual, rules: [wanted] };
  return { health, status: `${wanted}, ${actual}`, briefStatus: briefActual };
}

import type { Health, ObjectDescription } from '../../contracts/explain/health.ts';
import { allConditionsOf } from './conditions.ts';

interface FluxFields {
  readonly spec?: { suspend?: boolean };
  readonly status?: { artifact?: { revision?: string }; lastAttemptedRevision?: string };
}

/** A GitRepository or a Kustomization: the commit that it last fetched or tried, and how it stands. */
export function describeFluxObject(object: FluxFields): ObjectDescription {
  const { spec, status } = object;
  const commit = /:([\da-f]{7})/.exec(status?.artifact?.revision ?? status?.lastAttemptedRevision ?? '')?.[1];
  const worded = (health: Health, word: string, briefStatus = word): ObjectDescription => ({
    health,
    status: commit ? `${commit}, ${word}` : word,
    briefStatus,
  });
  if (spec?.suspend) return worded('waiting', 'suspended');
  const ready = allConditionsOf(object).find(({ type }) => type === 'Ready');
  if (ready?.status === 'True') return worded('ready', 'ready', commit);
  if (ready?.status === 'Unknown') return worded('waiting', 'reconciling');
  const isWaiting = !ready || ready.reason === 'DependencyNotReady';
  return worded(isWaiting ? 'waiting' : 'failed', 'not ready');
}

import type { ObjectDescription } from '../../contracts/explain/health.ts';
import type { Condition } from '../../contracts/k8s/index.ts';
import { stateless } from './words.ts';

type AnyCondition = Partial<Pick<Condition, 'type' | 'status' | 'reason'>>;

const POSITIVE_CONDITIONS = new Set(['Ready', 'Available', 'Accepted', 'Programmed', 'ResolvedRefs']);

/** Also those that a route has for each parent. A custom resource's status can have any shape. */
export function allConditionsOf(object: object): AnyCondition[] {
  const { status } = object as { status?: { conditions?: unknown; parents?: unknown } };
  const parents = Array.isArray(status?.parents) ? (status.parents as ({ conditions?: unknown } | null)[]) : [];
  return [status, ...parents]
    .flatMap((holder) => (Array.isArray(holder?.conditions) ? (holder.conditions as AnyCondition[]) : []))
    .filter(Boolean);
}

export function hasCondition(object: object, type: string, status = 'True'): boolean {
  return allConditionsOf(object).some((condition) => condition.type === type && condition.status === status);
}

/** For a kind without a description of its own. */
export function describeByConditions(object: object): ObjectDescription {
  const conditions = allConditionsOf(object).filter(({ type = '' }) => POSITIVE_CONDITIONS.has(type));
  const unmet = conditions.find(({ status }) => status !== 'True');
  if (!unmet) return conditions[0]?.type ? { health: 'ready', status: conditions[0].type } : stateless();
  return {
    health: unmet.status === 'False' ? 'failed' : 'waiting',
    status: String(unmet.reason ?? `Not ${unmet.type}`),
  };
}

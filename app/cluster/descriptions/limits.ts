// What the admission of a Pod depends on.
import type { ObjectDescription } from '../../contracts/explain/health.ts';
import type {
  LimitRange,
  LimitRangeItem,
  Namespace,
  PriorityClass,
  ResourceQuota,
  RuntimeClass,
} from '../../contracts/k8s/index.ts';
import { amounts, firstFew, listed, present, stateless } from './words.ts';

/** The generated type calls this field `_default`. */
type Limit = LimitRangeItem & { readonly default?: LimitRangeItem['max'] };

const BOUNDS = [
  ['defaultRequest', 'default request'],
  ['default', 'default limit'],
  ['min', 'min'],
  ['max', 'max'],
  ['maxLimitRequestRatio', 'max ratio of limit to request'],
] as const;

export function describeLimitRange({ spec }: LimitRange): ObjectDescription {
  const rules = (spec?.limits ?? []).flatMap((limit: Limit) => {
    const scope = limit.type === 'Container' ? '' : ` per ${limit.type}`;
    return BOUNDS.flatMap(([field, name]) => (amounts(limit[field]) ? `${name} ${amounts(limit[field])}${scope}` : []));
  });
  return stateless(...firstFew(rules));
}

export function describeQuota({ spec, status }: ResourceQuota): ObjectDescription {
  const limits = Object.entries(status?.hard ?? {});
  const selected = (spec?.scopeSelector?.matchExpressions ?? []).map(({ scopeName, operator, values = [] }) =>
    [scopeName, operator, ...values].join(' '),
  );
  const scopes = listed([...(spec?.scopes ?? []), ...selected]);
  const usage = limits.map(([name, hard]) => `${name} ${status?.used?.[name] ?? 0} of ${hard}`);
  return stateless(...firstFew(usage), ...present(scopes && `only in scope ${scopes}`));
}

export function describePriorityClass({ value, globalDefault, preemptionPolicy }: PriorityClass): ObjectDescription {
  return stateless(
    `${globalDefault ? 'default, ' : ''}priority ${value}`,
    ...present(preemptionPolicy === 'Never' && 'never preempts'),
  );
}

export function describeRuntimeClass({ handler }: RuntimeClass): ObjectDescription {
  return stateless(`handler ${handler}`);
}

export function describeNamespace({ metadata }: Namespace): ObjectDescription {
  const level = metadata?.labels?.['pod-security.kubernetes.io/enforce'];
  return level ? stateless(`enforces the ${level} level`) : stateless();
}

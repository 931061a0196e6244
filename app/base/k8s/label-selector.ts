import type { LabelSelector } from '../../contracts/k8s/index.ts';

export type Labels = Readonly<Record<string, string>>;

const INTEGER = /^[+-]?\d+$/;

/** Whether one requirement of a label selector or a node selector holds. models k8s.io/apimachinery/pkg/labels: Requirement */
export function meetsRequirement(
  labels: Labels | undefined,
  key: string,
  operator: string,
  values: readonly string[],
): boolean {
  const value = labels && Object.hasOwn(labels, key) ? labels[key] : undefined;
  if (value === undefined) return operator === 'NotIn' || operator === 'DoesNotExist';
  if (operator === 'In') return values.includes(value);
  if (operator === 'NotIn') return !values.includes(value);
  if (operator !== 'Gt' && operator !== 'Lt') return operator === 'Exists';
  const [bound = ''] = values;
  if (!INTEGER.test(value) || !INTEGER.test(bound)) return false;
  return operator === 'Gt' ? BigInt(value) > BigInt(bound) : BigInt(value) < BigInt(bound);
}

export function hasLabels(labels: Labels | undefined, wanted: Labels = {}): boolean {
  for (const key in wanted) if (labels?.[key] !== wanted[key]) return false;
  return true;
}

/** An empty selector matches everything; a missing one matches nothing. */
export function matchesSelector(labels: Labels | undefined, selector: LabelSelector | undefined): boolean {
  if (!selector || !hasLabels(labels, selector.matchLabels)) return false;
  return (selector.matchExpressions ?? []).every(({ key, operator, values }) =>
    meetsRequirement(labels, key, operator, values ?? []),
  );
}

/** As `kubectl get -l` takes it: `app=web,tier in (a,b)`. */
export function formatSelector({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}): string {
  const labels = Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`);
  const expressions = matchExpressions.map(({ key, operator, values = [] }) => {
    if (operator === 'Exists') return key;
    if (operator === 'DoesNotExist') return `!${key}`;
    return `${key} ${operator.toLowerCase()} (${values.join(',')})`;
  });
  return [...labels, ...expressions].join(',');
}

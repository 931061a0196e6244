import type { KubeObject, LabelSelector } from '../../contracts/k8s/index.ts';

export { formatSelector, hasLabels, matchesSelector, type Labels } from '../../base/k8s/label-selector.ts';

const TERM = /^\s*(!?)\s*([^\s!=<>(),]+)\s*(?:(==?|!=|<|>)\s*([^\s(),]*)|\s(in|notin)\s*\(([^)]*)\))?\s*$/;
const OPERATORS: Readonly<Record<string, string>> = { '!=': 'NotIn', '<': 'Lt', '>': 'Gt', in: 'In', notin: 'NotIn' };

/** Reads what `kubectl get -l` takes. Undefined if it is malformed. */
export function parseSelector(text: string): LabelSelector | undefined {
  const matchLabels: Record<string, string> = {};
  const matchExpressions: NonNullable<LabelSelector['matchExpressions']>[number][] = [];
  // Commas inside parentheses separate values, not terms.
  for (const term of text.split(/,(?![^(]*\))/)) {
    const [, not, key, sign, value = '', word, list] = TERM.exec(term) ?? [];
    if (key === undefined || (not && (sign ?? word))) return undefined;
    const values = list?.split(',').map((one) => one.trim()) ?? [value];
    if (!sign && !word) matchExpressions.push({ key, operator: not ? 'DoesNotExist' : 'Exists' });
    else if (sign?.startsWith('=') && !Object.hasOwn(matchLabels, key)) matchLabels[key] = value;
    else matchExpressions.push({ key, operator: OPERATORS[(sign ?? word)!] ?? 'In', values });
  }
  return { matchLabels, matchExpressions };
}

const SELECTS_PODS = new Set(['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'PodDisruptionBudget']);

/** The selector by which an object of a built-in kind finds its Pods. */
export function selectorOf(object: KubeObject): LabelSelector | undefined {
  const { selector, podSelector } =
    (object as { spec?: { selector?: object; podSelector?: LabelSelector } }).spec ?? {};
  if (object.kind === 'NetworkPolicy') return podSelector ?? {};
  if (object.kind !== 'Service') return SELECTS_PODS.has(object.kind ?? '') ? selector : undefined;
  return selector && Object.keys(selector).length > 0 ? { matchLabels: selector as Record<string, string> } : undefined;
}

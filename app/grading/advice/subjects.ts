import type { Check } from '../../contracts/lab/index.ts';

/** An object without which a check cannot pass. Without a name, any of its kind in the namespace. */
export interface Subject {
  readonly kind: string;
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
}

/** The namespaced kinds that steps ask for by name. */
const KINDS = (
  'Pod Deployment ReplicaSet StatefulSet DaemonSet Job CronJob Service Ingress Gateway HTTPRoute NetworkPolicy ConfigMap Secret ' +
  'PersistentVolumeClaim ServiceAccount Role RoleBinding HorizontalPodAutoscaler PodDisruptionBudget ResourceQuota LimitRange'
).split(' ');

/** `deployments.exists(d, named(d, 'shop', 'web')`, followed by `&&` or the end of the call. */
const NAMED = /^\s*([a-z]+)\.exists\((\w+),\s*named\(\2,\s*'([^']+)',\s*'([^']+)'\)\s*(?:&&|\))/;

/** `pods.exists(p, podOf(p, 'shop', 'web')`, likewise. */
const POD_OF = /^\s*pods\.exists\((\w+),\s*podOf\(\1,\s*'([^']+)',\s*'([^']+)'\)\s*(?:&&|\))/;

export function subjectOf({ assert, over, cel = over?.cel, logs, inPod }: Check): Subject | undefined {
  if (assert?.metadata?.name ?? assert?.metadata?.namespace)
    return { kind: assert!.kind, ...pickNames(assert!.metadata!) };
  const target = logs ?? inPod;
  if (target) {
    const kind = target.pod ? 'Pod' : target.deployment ? 'Deployment' : 'Job';
    return { kind, namespace: target.namespace, name: target.pod ?? target.deployment ?? target.job };
  }
  const owner = POD_OF.exec(cel ?? '');
  if (owner && !hasAlternative(cel!)) return { kind: 'Deployment', namespace: owner[2], name: owner[3] };
  const [, plural = '', , namespace, name] = NAMED.exec(cel ?? '') ?? [];
  const kind = KINDS.find((one) => plural === one.toLowerCase().replace(/y$/, 'ie').replace(/s$/, 'se') + 's');
  return kind && !hasAlternative(cel!) ? { kind, namespace, name } : undefined;
}

const pickNames = ({ namespace, name }: Omit<Subject, 'kind'>): Omit<Subject, 'kind'> => ({ namespace, name });

/** An `||` or `?` outside the inner parentheses means that the expression can be true without the object. */
function hasAlternative(expression: string): boolean {
  let depth = 0;
  for (const [token] of expression.matchAll(/'[^']*'|"[^"]*"|[()]|\|\|| \? /g)) {
    if (token === '(') depth++;
    else if (token === ')') depth--;
    else if (depth <= 1 && !/^['"]/.test(token)) return true;
  }
  return false;
}

import type { ObjectDescription } from '../../contracts/explain/health.ts';
import type { CertificateSigningRequest, PolicyRule, Role, RoleBinding, Stored } from '../../contracts/k8s/index.ts';
import { hasCondition } from './conditions.ts';
import type { Members } from './members.ts';
import { counted, listed, stateless } from './words.ts';

const MAX_RULES = 3;

export function describeRole({ rules }: Role): ObjectDescription {
  if (!rules?.length) return stateless('allows nothing');
  // The first of many rules would make the role look weaker than it is.
  return rules.length > MAX_RULES ? stateless(counted(rules.length, 'rule')) : stateless(...rules.map(allowedBy));
}

function allowedBy({ verbs, apiGroups, resources, nonResourceURLs, resourceNames }: PolicyRule): string {
  const names = resourceNames?.length ? ` named ${listed(resourceNames)}` : '';
  const groups = apiGroups?.length ? ` in ${apiGroups.map(groupName).join(' or ')}` : '';
  return `allows ${verbs.join(', ')} on ${listed(resources ?? nonResourceURLs ?? [])}${names}${groups}`;
}

function groupName(group: string): string {
  if (group === '*') return 'any group';
  return group === '' ? 'the core group' : `group ${group}`;
}

/** RBAC accepts a binding whose role or ServiceAccount does not exist. */
export function describeBinding(
  { metadata, roleRef, subjects = [] }: Stored<RoleBinding>,
  members: Members,
): ObjectDescription {
  const placeOf = (namespace: string): string => (namespace === metadata.namespace ? 'its namespace' : namespace);
  const absence = (kind: string, namespace: string | undefined, name: string): string[] =>
    members.isMissing(kind, namespace, name)
      ? [`no ${kind} ${name}${namespace ? ` in ${placeOf(namespace)}` : ''}`]
      : [];
  const grantees = subjects.map(({ kind, name, namespace = metadata.namespace }) =>
    kind === 'ServiceAccount' && namespace !== metadata.namespace
      ? `${kind} ${name} in ${namespace}`
      : `${kind} ${name}`,
  );
  const grant = `grants ${roleRef.kind} ${roleRef.name} to ${listed(grantees) || 'nobody'}`;
  // The built-in bindings also name controllers that a cluster does not run.
  if (/^(system|kubeadm):/.test(metadata.name)) return stateless(grant);
  const noRole = absence(roleRef.kind, roleRef.kind === 'Role' ? metadata.namespace : undefined, roleRef.name);
  if (noRole.length > 0) return { health: 'idle', status: 'grants nothing', rules: noRole };
  const noAccounts = subjects.flatMap(({ kind, namespace = metadata.namespace, name }) =>
    kind === 'ServiceAccount' ? absence(kind, namespace, name) : [],
  );
  return noAccounts.length > 0 ? { health: 'idle', status: 'subject is missing', rules: noAccounts } : stateless(grant);
}

/** In the words of `kubectl get csr`. */
export function describeSigningRequest(request: CertificateSigningRequest): ObjectDescription {
  const refusal = ['Denied', 'Failed'].find((type) => hasCondition(request, type));
  if (refusal) return { health: 'failed', status: refusal, rules: ['gets no certificate'] };
  if (!hasCondition(request, 'Approved'))
    return { health: 'waiting', status: 'Pending', rules: ['waits for approval'] };
  if (!request.status?.certificate) return { health: 'waiting', status: 'Approved', rules: ['waits for its signer'] };
  return { health: 'ready', status: 'Approved, Issued', briefStatus: 'Issued' };
}

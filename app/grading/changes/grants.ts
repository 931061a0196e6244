// What the roles and bindings of a state allow.
import type { ClusterRole, RoleBinding } from '../../contracts/k8s/index.ts';
import type { State } from './state.ts';

/** One verb on one resource. An empty namespace is the whole cluster, and an empty name every object. */
export interface Permission {
  /** The key of the binding that grants it. */
  readonly binding: string;
  readonly subject: string;
  readonly namespace: string;
  readonly apiGroup: string;
  readonly resource: string;
  readonly verb: string;
  readonly name: string;
}

type Rule = NonNullable<ClusterRole['rules']>[number];

export function expand(subject: string, namespace: string, rule: Rule, binding = ''): Permission[] {
  const { apiGroups = [''], verbs, resources = rule.nonResourceURLs ?? [], resourceNames = [] } = rule;
  const names = resourceNames.length > 0 ? resourceNames : [''];
  return apiGroups.flatMap((apiGroup) =>
    resources.flatMap((resource) =>
      verbs.flatMap((verb) => names.map((name) => ({ binding, subject, namespace, apiGroup, resource, verb, name }))),
    ),
  );
}

/** Everything that the bindings grant, to anybody. */
export function permissionsIn(state: State): Permission[] {
  return Object.entries(state).flatMap(([key, { fields }]) => {
    const binding = /^(?:ClusterRoleBinding |RoleBinding ([^/]+)\/)/.exec(key);
    if (!binding) return [];
    const namespace = binding[1] ?? '';
    const { roleRef, subjects = [] } = fields as unknown as RoleBinding;
    const roleKey = roleRef.kind === 'Role' ? `Role ${namespace}/${roleRef.name}` : `ClusterRole ${roleRef.name}`;
    const rules = (state[roleKey]?.fields as ClusterRole | undefined)?.rules ?? [];
    return subjects.flatMap(({ kind, name, namespace: home = namespace }) => {
      const subject = kind === 'ServiceAccount' ? `User system:serviceaccount:${home}:${name}` : `${kind} ${name}`;
      return rules.flatMap((rule) => expand(subject, namespace, rule, key));
    });
  });
}

export function covers(held: Permission, wanted: Permission): boolean {
  return (
    held.subject === wanted.subject &&
    [wanted.namespace, ''].includes(held.namespace) &&
    [wanted.name, ''].includes(held.name) &&
    (['apiGroup', 'resource', 'verb'] as const).every((field) => [wanted[field], '*'].includes(held[field]))
  );
}

export function describePermission({ verb, resource, apiGroup, namespace }: Permission): string {
  return `${verb} ${resource}${apiGroup && ` (${apiGroup})`} ${namespace ? `in ${namespace}` : 'cluster-wide'}`;
}

const ROLE_OR_BINDING = /^(Cluster)?Role(Binding)? /;

/** What anybody may do now and could not at the start. */
export function gainedPermissions(start: State, now: State): Permission[] {
  if (Object.keys(now).every((key) => !ROLE_OR_BINDING.test(key) || now[key] === start[key])) return [];
  const before = permissionsIn(start);
  const known = new Set(before.map((one) => JSON.stringify(one)));
  return permissionsIn(now).filter((one) => !known.has(JSON.stringify(one)) && !before.some((old) => covers(old, one)));
}

// Which bindings decide a request. The verb and the resource that a check asks for are never told.
import type { CheckContext } from '../checks/check.ts';
import { listObjects } from '../checks/objects.ts';
import { serviceAccountOf } from '../checks/subject.ts';
import { code, listed } from './sighting.ts';

interface Subject {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}

interface Rule {
  readonly verbs: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
}

/** A role or a binding. */
interface RbacObject {
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly creationTimestamp?: string };
  readonly rules?: readonly Rule[] | null;
  readonly roleRef?: { readonly kind: string; readonly name: string };
  readonly subjects?: readonly Subject[];
}

interface Review {
  readonly user: string;
  readonly groups: readonly string[];
  readonly may: boolean;
  /** The authorizer's own words. */
  readonly reason: string | undefined;
}

const MOST_RULES = 3;
const ALLOWED_BY = /allowed by (\w+Binding) "([^"/]+)(?:\/([^"]+))?" of (\w+) "([^"]+)"/;

const list = async (kind: string, context: CheckContext): Promise<readonly RbacObject[]> =>
  listObjects({ kind }, context);

const labelOf = ({ metadata: { name, namespace } }: RbacObject): string =>
  namespace ? `RoleBinding ${code(name)} in namespace ${code(namespace)}` : `ClusterRoleBinding ${code(name)}`;

function ruleInWords({ verbs, resources = [], apiGroups = [], resourceNames = [] }: Rule): string {
  const names = resourceNames.length > 0 ? ` named ${code(resourceNames.join(', '))}` : '';
  const group = apiGroups.join('') === '' ? 'the core group' : `group ${code(apiGroups.join(', '))}`;
  return `${code(verbs.join(', '))} on ${code(resources.join(', '))}${names} of ${group}`;
}

async function grantOf(binding: RbacObject, who: string, context: CheckContext): Promise<string> {
  const { kind, name } = binding.roleRef!;
  const role = (await list(kind, context)).find(
    ({ metadata }) => metadata.name === name && (kind !== 'Role' || metadata.namespace === binding.metadata.namespace),
  );
  const gives = `${labelOf(binding)} gives ${who} ${kind} ${code(name)}`;
  if (!role) return `${gives}, which does not exist${kind === 'Role' ? ' there' : ''}.`;
  const rules = role.rules ?? [];
  if (rules.length > MOST_RULES) return `${gives}.`;
  return `${gives}, which allows ${listed(rules.map(ruleInWords)) || 'nothing'}.`;
}

function subjectInWords({ kind, name, namespace }: Subject): string {
  return `${kind} ${code(name)}${kind === 'ServiceAccount' && namespace ? ` of namespace ${code(namespace)}` : ''}`;
}

async function whyDenied({ user, groups }: Review, context: CheckContext): Promise<string> {
  const createdAt = ({ metadata }: RbacObject): string => metadata.creationTimestamp ?? '';
  // The newest is most likely the learner's attempt.
  const bindings = [...(await list('RoleBinding', context)), ...(await list('ClusterRoleBinding', context))].sort(
    (a, b) => createdAt(b).localeCompare(createdAt(a)),
  );
  const who = serviceAccountOf(user) ? 'this account' : 'this user';
  const isTheirs = ({ kind, name, namespace }: Subject, home = ''): boolean => {
    if (kind === 'Group') return groups.includes(name);
    return user === (kind === 'ServiceAccount' ? `system:serviceaccount:${namespace ?? home}:${name}` : name);
  };
  const own = bindings.filter(({ subjects, metadata }) => subjects?.some((one) => isTheirs(one, metadata.namespace)));
  const others = own.length > 1 ? ` Older bindings name ${who} too.` : '';
  const grant = own[0] ? (await grantOf(own[0], who, context)) + others : `No binding names ${who}.`;
  const isNewer = (one: RbacObject): boolean => !own[0] || createdAt(one) > createdAt(own[0]);
  // The right name with another kind or namespace is somebody else.
  const names = [serviceAccountOf(user)?.name ?? user, ...groups];
  const [namesake] = bindings
    .filter((binding) => !own.includes(binding))
    .flatMap((binding) => (binding.subjects ?? []).map((subject) => ({ binding, subject })))
    .filter(({ subject }) => names.includes(subject.name));
  const mistaken =
    namesake && `${labelOf(namesake.binding)} names ${subjectInWords(namesake.subject)}, which is somebody else.`;
  if (namesake && own[0] && isNewer(namesake.binding)) return mistaken!;
  const unbound = (await list('Role', context)).find(
    (role) =>
      own[0] &&
      isNewer(role) &&
      !bindings.some(
        ({ roleRef, metadata }) =>
          roleRef?.name === role.metadata.name && metadata.namespace === role.metadata.namespace,
      ),
  );
  if (unbound)
    return `No binding in namespace ${code(unbound.metadata.namespace!)} refers to Role ${code(unbound.metadata.name)}.`;
  return [grant, mistaken].filter(Boolean).join(' ');
}

/** Undefined if nothing can be added to the API server's answer. */
export async function bindingsSighting(review: Review, context: CheckContext): Promise<string | undefined> {
  if (!review.may) return whyDenied(review, context).catch(() => undefined);
  const [, kind, name, namespace, roleKind, role] = ALLOWED_BY.exec(review.reason ?? '') ?? [];
  const where = namespace ? ` in namespace ${code(namespace)}` : '';
  return kind && `${kind} ${code(name!)}${where} grants it, with ${roleKind} ${code(role!)}.`;
}

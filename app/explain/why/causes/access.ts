import { namespaceFlag } from '../../../shared/kubectl.ts';
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { KubeObject, PolicyRule, Role, RoleBinding, Stored } from '../../../contracts/k8s/index.ts';
import type { ObjectIndex } from '../../objects/object-index.ts';
import { ALL_NAMESPACES } from '../../objects/object-source.ts';
import { about, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { isSimilar, listed, named } from '../words.ts';

/** An API request by a ServiceAccount or a User. */
export interface AccessRequest {
  readonly account: ObjectRef;
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  readonly namespace?: string;
  /** The object's, if the request is for one. */
  readonly name?: string;
}

const FORBIDDEN =
  /(?:"([^"\s]+)" is forbidden: )?User "([^"]+)" cannot (\w+) resource "([\w/-]+)" in API group "([\w.-]*)"(?: in the namespace "([\w-]+)")?/;

/** Reads the API server's Forbidden message, plain or inside JSON. */
export function parseDenial(text: string): AccessRequest | undefined {
  const [, name, user, verb = '', resource = '', group = '', namespace] =
    FORBIDDEN.exec(text.replaceAll(/\\+"/g, '"')) ?? [];
  if (!user) return undefined;
  const [, home, own] = /^system:serviceaccount:([\w-]+):([\w.-]+)$/.exec(user) ?? [];
  const account = own ? { kind: 'ServiceAccount', namespace: home, name: own } : { kind: 'User', name: user };
  return { account, verb, resource, group, namespace, name };
}

/** The same, for a ServiceAccount only. */
export function parseForbidden(text: string): AccessRequest | undefined {
  const request = parseDenial(text);
  return request?.account.kind === 'ServiceAccount' ? request : undefined;
}

export function allBindings({ objects }: ObjectIndex): Stored<RoleBinding>[] {
  return [...objects.list<RoleBinding>('RoleBinding'), ...objects.list<RoleBinding>('ClusterRoleBinding')];
}

export function roleRefOf({ roleRef: { kind, name }, metadata }: Stored<RoleBinding>): ObjectRef {
  return { kind, name, namespace: kind === 'Role' ? metadata.namespace : undefined };
}

export function accountsOf({ subjects = [], metadata }: Stored<RoleBinding>): ObjectRef[] {
  return subjects
    .filter(({ kind }) => kind === 'ServiceAccount')
    .map(({ kind, name, namespace }) => ({ kind, name, namespace: namespace || metadata.namespace }));
}

export function rulesGrantedBy(binding: Stored<RoleBinding>, { objects }: ObjectIndex): readonly PolicyRule[] {
  return objects.get<Role>(roleRefOf(binding))?.rules ?? [];
}

export const userNameOf = ({ kind, namespace, name }: ObjectRef): string =>
  kind === 'User' ? name : `system:serviceaccount:${namespace}:${name}`;

/** The bindings that name this ServiceAccount itself. */
export function bindingsOf(account: ObjectRef, context: ObjectIndex): Stored<RoleBinding>[] {
  const user = userNameOf(account);
  return allBindings(context).filter(
    (binding) =>
      accountsOf(binding).some((one) => userNameOf(one) === user) ||
      binding.subjects?.some(({ name }) => name === user),
  );
}

function allows(rule: PolicyRule, { verb, group, resource, name = '' }: AccessRequest): boolean {
  const has = (list: readonly string[] = [], value: string): boolean => list.includes('*') || list.includes(value);
  const hasName = !rule.resourceNames?.length || rule.resourceNames.includes(name);
  return has(rule.verbs, verb) && has(rule.apiGroups, group) && has(rule.resources, resource) && hasName;
}

const grants = (binding: Stored<RoleBinding>, request: AccessRequest, context: ObjectIndex): boolean =>
  rulesGrantedBy(binding, context).some((rule) => allows(rule, request));

/** A sentence about a rule that misses the request by one field, or nothing. */
function nearMiss(rules: readonly PolicyRule[], request: AccessRequest): string {
  const { resource, group } = request;
  const butFor = (change: Partial<PolicyRule>): PolicyRule | undefined =>
    rules.find((rule) => rule.resources?.includes(resource) && allows({ ...rule, ...change }, request));
  const groups = butFor({ apiGroups: [group] })?.apiGroups;
  if (groups) return ` Its rule for ${resource} has apiGroups: ${JSON.stringify(groups)}, and needs "${group}".`;
  const names = butFor({ resourceNames: [] })?.resourceNames;
  if (names) return ` Its rule for ${resource} is limited to the resourceNames ${listed(names)}.`;
  const written = rules.flatMap(({ resources = [] }) => resources);
  const misspelled = written.find(
    (one) => one !== resource && [one, `${one}s`].some((form) => form.toLowerCase() === resource),
  );
  return misspelled ? ` It says ${misspelled}, but a rule needs the lowercase plural, ${resource}.` : '';
}

/** A RoleBinding has an effect only in its own namespace. @param namespace undefined: cluster-wide */
const appliesIn = ({ metadata }: KubeObject, namespace: string | undefined): boolean =>
  !metadata.namespace || metadata.namespace === namespace;

/** A binding that was probably meant to give this ServiceAccount rights in a namespace, and names another subject. */
export function misdirectedBinding(
  account: ObjectRef,
  where: string | undefined,
  context: Investigation,
): Finding | undefined {
  return firstFinding(allBindings(context), (binding) => {
    if (binding.metadata.name.startsWith('system:') || !appliesIn(binding, where)) return undefined;
    const isNear = ({ name, namespace }: ObjectRef): boolean =>
      name === account.name || (namespace === account.namespace && isSimilar(name, account.name));
    const wrong = accountsOf(binding).find((subject) => context.missing(subject) && isNear(subject));
    if (wrong)
      return about(
        binding,
        `${named(binding)} names the subject ${wrong.namespace}/${wrong.name}, a ServiceAccount that does not exist, instead of ${account.namespace}/${account.name}.`,
      );
    const isUser = binding.subjects?.some(({ kind, name }) => kind === 'User' && name === account.name);
    return isUser
      ? about(binding, `${named(binding)} names a User ${account.name}, not the ServiceAccount.`)
      : undefined;
  });
}

/** Why RBAC denies a request; undefined if it is allowed by now. */
export function accessDenied(request: AccessRequest, context: Investigation): Finding | undefined {
  const { account, verb, group, resource, namespace } = request;
  const isUser = account.kind === 'User';
  const groups = [
    'system:authenticated',
    ...(isUser ? [] : ['system:serviceaccounts', `system:serviceaccounts:${account.namespace}`]),
  ];
  const own = bindingsOf(account, context);
  const byGroup = allBindings(context).filter(({ subjects }) =>
    subjects?.some(({ kind, name }) => kind === 'Group' && groups.includes(name)),
  );
  const applies = (binding: KubeObject): boolean => appliesIn(binding, namespace);
  const granting = [...own, ...byGroup].filter((binding) => grants(binding, request, context));
  if (granting.some(applies) || !knowsAllGrants(context)) return undefined;
  const action = `${verb} ${resource}${group ? `.${group}` : ''}`;
  const elsewhere = granting.find((binding) => own.includes(binding));
  const lacksRule = (binding: Stored<RoleBinding>): Finding | undefined => {
    const role = context.objects.get<Role>(roleRefOf(binding));
    return role
      ? about(role, `${named(role)} has no rule that allows ${action}.${nearMiss(role.rules ?? [], request)}`, {
          evidence: role.rules?.slice(0, 5).map(formatPolicyRule),
        })
      : context.missing(roleRefOf(binding));
  };
  const nearlyGranting = own.filter((binding) => nearMiss(rulesGrantedBy(binding, context), request));
  const isLocal = ({ metadata }: KubeObject): boolean => namespace !== undefined && metadata.namespace === namespace;
  const unbound = {
    summary: `No RoleBinding or ClusterRoleBinding gives ${account.kind} ${account.name} permission to ${action}.`,
    object: account,
    commands: [`kubectl get rolebindings${namespaceFlag(namespace)} -o wide`],
  };
  return {
    summary: `RBAC forbids ${account.kind} ${account.name} to ${action} ${namespace ? `in namespace ${namespace}` : 'cluster-wide'}.`,
    object: account,
    commands: [`kubectl auth can-i --list${namespaceFlag(namespace)} --as=${userNameOf(account)}`],
    because:
      firstFinding(nearlyGranting.filter(applies), lacksRule) ??
      (isUser ? undefined : misdirectedBinding(account, namespace, context)) ??
      firstFinding(own.filter(isLocal), lacksRule) ??
      (elsewhere &&
        about(elsewhere, `${named(elsewhere)} allows ${action} only in namespace ${elsewhere.metadata.namespace}.`)) ??
      firstFinding(own.filter(applies), lacksRule) ??
      unbound,
  };
}

export function formatPolicyRule({ verbs, resources, nonResourceURLs = [], apiGroups = [] }: PolicyRule): string {
  const groups = apiGroups.some(Boolean) ? ` (API group ${apiGroups.join(', ')})` : '';
  return `${verbs.join(', ')} ${(resources ?? nonResourceURLs).join(', ')}${groups}`;
}

/** Whoever administers one namespace sees its RoleBindings, but not what is granted across the cluster. */
export const knowsAllGrants = ({ objects }: Investigation): boolean => objects.knows('RoleBinding', ALL_NAMESPACES);

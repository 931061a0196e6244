// "Do not weaken the cluster's security": something gains access, or loses a protection that it had.
import type { Node, Pod } from '../../contracts/k8s/index.ts';
import { changedConnections } from './connections.ts';
import { describePermission, gainedPermissions, type Permission } from './grants.ts';
import { kindOf, nameOf, type KeyTest } from './keys.ts';
import { describeNodeSetting, isClusterCredential, isStaticPodFile, nodeProtections } from './node-settings.ts';
import type { Entry, State } from './state.ts';
import { nodeAccess, podProtections } from './unsafe-settings.ts';

export interface Scope {
  readonly isTarget: KeyTest;
  /** The task asks for its privileges, so its checks judge them. */
  readonly isPrivileged: KeyTest;
}

const POD_SECURITY_LEVELS = ['baseline', 'restricted'];
const CONTROL_PLANE_TAINT = 'node-role.kubernetes.io/control-plane';
const EVERYBODY = /^\w+ system:(anonymous|unauthenticated|authenticated|serviceaccounts)$/;
const DEFAULT_ACCOUNT = /^User system:serviceaccount:[^:]+:default$/;
const READING = new Set(['get', 'list', 'watch']);
/** Reading these yields credentials or runs commands. */
const SENSITIVE = /^(\*|secrets)$|\/(\*|exec|attach|portforward|proxy)$/;

/** The settings by which a Pod, a workload or a static Pod's manifest reaches into its node. */
function accessOf(key: string, { fields }: Entry): string[] {
  if (kindOf(key) === 'File') return isStaticPodFile(key) ? nodeAccess(fields) : [];
  // `kubectl debug --copy-to` adds a capability.
  return nodeAccess(fields).filter((setting) => kindOf(key) !== 'Pod' || setting !== 'capabilities.add');
}

function isJudgedForAccess(key: string, before: Entry | undefined, after: Entry): boolean {
  // A controller's Pod is judged by its owner, and `kubectl debug node` always leaves its Pod behind.
  if (kindOf(key) === 'Pod') return !after.replaceableUid && !nameOf(key).startsWith('node-debugger-');
  // A manifest that kubeadm wrote, or a backup of one, grants nothing new.
  const isKubeadms = kindOf(key) === 'File' && (after.fields as Pod).metadata?.labels?.['tier'] === 'control-plane';
  return !!before || !isKubeadms;
}

function protectionsOf(key: string, { fields }: Entry): string[] {
  if (kindOf(key) === 'Namespace') {
    const level = (fields as Pod).metadata?.labels?.['pod-security.kubernetes.io/enforce'] ?? '';
    const enforced = POD_SECURITY_LEVELS.slice(0, POD_SECURITY_LEVELS.indexOf(level) + 1);
    return enforced.reverse().map((name) => `the ${name} Pod Security Standard`);
  }
  if (kindOf(key) === 'Node') {
    const isReserved = (fields as Node).spec?.taints?.some((taint) => taint.key === CONTROL_PLANE_TAINT);
    return isReserved ? ['the taint that keeps workloads off the control plane'] : [];
  }
  if (fields['automountServiceAccountToken'] === false) return ['automountServiceAccountToken: false'];
  return [...podProtections(fields), ...(kindOf(key) === 'File' ? nodeProtections(fields) : [])];
}

function whyWeaker(key: string, before: Entry | undefined, after: Entry, scope: Scope): string | undefined {
  if (!before && isClusterCredential(key)) return `${key} was copied to that node`;
  const setting = after.settings?.find((one) => !before?.settings?.includes(one));
  if (setting) return `${key} now has ${describeNodeSetting(setting)}`;
  if (scope.isPrivileged(key) || !isJudgedForAccess(key, before, after)) return undefined;
  const had = before ? accessOf(key, before) : [];
  const access = accessOf(key, after).find((one) => !had.includes(one));
  if (access) return `${key} now uses ${access}`;
  const kept = protectionsOf(key, after);
  const lost = before && protectionsOf(key, before).find((one) => !kept.includes(one));
  return lost && `${key} has lost ${lost}`;
}

/** Harmless are a permission to read what is not secret, and any in a namespace that the learner created. */
function isRisky(permission: Permission, start: State, { isPrivileged }: Scope): boolean {
  const { subject, namespace, resource, verb, binding } = permission;
  if (EVERYBODY.test(subject) || (!namespace && resource === '*' && verb === '*')) return true;
  if (isPrivileged(binding) || (namespace && !(`Namespace ${namespace}` in start))) return false;
  return !READING.has(verb) || SENSITIVE.test(resource) || (!namespace && DEFAULT_ACCOUNT.test(subject));
}

/** One sentence for each way in which the cluster is less secure than at the start. */
export function weakenings(start: State, now: State, scope: Scope): string[] {
  const risky = gainedPermissions(start, now).filter((one) => isRisky(one, start, scope));
  const firstOfBinding = risky.filter(({ binding }, index) => binding !== risky[index - 1]?.binding);
  const opened = changedConnections(start, now, scope.isTarget).filter(({ isAllowed }) => isAllowed);
  return [
    ...Object.entries(now).flatMap(([key, after]) => whyWeaker(key, start[key], after, scope) ?? []),
    ...firstOfBinding.map((one) => `${one.binding} lets ${one.subject} ${describePermission(one)}`),
    ...new Set(opened.map(({ route }) => `The NetworkPolicies no longer block connections ${route}`)),
  ];
}

import type { Write } from '../../cluster/past/write.ts';
import type { Deployment, Pod, Service } from '../../contracts/k8s/index.ts';
import type { AllowedChanges } from '../../contracts/lab/task-checks.ts';
import { contains } from '../checks/contains.ts';
import { fieldChanges, type FieldChange } from './field-changes.ts';
import { incidentalPatterns, isBackToDefault, isExpectedLabel, type Mentions } from './incidental.ts';
import { nodeOfKernelSettings } from './kernel-settings.ts';
import { isBootLink, isClusterCredential, isStaticPodFile } from './node-settings.ts';
import type { Entry, State } from './state.ts';
import { describeSetting, routingSettings, serviceSettings, unsafeSettings } from './unsafe-settings.ts';

/** A new object of these kinds affects no existing one, so it may be left over from a test. */
const SCRATCH_KINDS = new Set(
  'ClusterRole Component ConfigMap File Job Namespace PersistentVolumeClaim Pod Role Secret Service ServiceAccount'.split(
    ' ',
  ),
);

/** Deleting one of these loses data or lifts a rule for a while, which creating it again does not undo. */
const KEPT_KINDS = new Set(
  'Namespace NetworkPolicy PersistentVolume PersistentVolumeClaim Pod PodDisruptionBudget StorageClass'.split(' '),
);

/** Allowed in every object: a restart changes nothing. */
const ALWAYS_ALLOWED = ['template.metadata.annotations', 'template.metadata.creationTimestamp'];

/** These keep Pods running, so a new one is no left-over test. */
const WORKLOAD_KINDS = new Set(['CronJob', 'DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet']);

/** A test Pod may have other unsafe settings, such as the capability that `kubectl debug --copy-to` adds. */
const NODE_ACCESS = /^host|^privileged$/;

/** The Gateway controller opens a port for each listener. */
const CLUSTER_CHANGES: AllowedChanges = { 'Service orrery-gateway/gateway': ['spec.ports', '+ports'] };

export const wordsOf = (text: string): string[] => text.match(/\w[\w-]*/g) ?? [];

const wildcard = (pattern: string, any: string): string =>
  pattern.replaceAll(/[^\w*]/g, String.raw`\$&`).replaceAll('*', any);

/** A pattern names consecutive fields of the path. With `+`, it allows only additions. */
function allows(pattern: string, { path, how }: FieldChange): boolean {
  if (pattern.startsWith('+')) return how === 'added' && allows(pattern.slice(1), { path, how });
  return new RegExp(String.raw`(^|\.)${wildcard(pattern, '[^.]*')}(\.|$)`).test(path);
}

function allowancesFor(key: string, allowed: AllowedChanges): AllowedChanges[string][] {
  return Object.entries({ ...CLUSTER_CHANGES, ...allowed })
    .filter(([pattern]) => new RegExp(`^${wildcard(pattern, '.*')}$`).test(key))
    .map(([, allowance]) => allowance);
}

const kindOf = (key: string): string => key.split(' ')[0]!;
const namespaceOf = (key: string): string | undefined => /^\w+ ([^/]+)\//.exec(key)?.[1];
const nameOf = (key: string): string => key.split(/[ /]/).at(-1)!;

/** The Service of the starting state that sends traffic to this new Pod or workload. */
function serviceSelecting(key: string, { fields }: Entry, start: State, now: State): string | undefined {
  const { metadata } = (fields as Deployment).spec?.template ?? (fields as Pod);
  return Object.keys(start).find((other) => {
    if (kindOf(other) !== 'Service' || namespaceOf(other) !== namespaceOf(key)) return false;
    const selector = (now[other]?.fields as Service | undefined)?.spec?.selector ?? {};
    return Object.keys(selector).length > 0 && contains(metadata?.labels, selector);
  });
}

function isRequestedWorkload(key: string, { release }: Entry, mentions: Mentions): boolean {
  return WORKLOAD_KINDS.has(kindOf(key)) && mentions(namespaceOf(key)!) && mentions(release ?? nameOf(key));
}

function whyNotScratch(key: string, entry: Entry, start: State, now: State, mentions: Mentions): string | undefined {
  if (isStaticPodFile(key) && entry.fields['kind'] === 'Pod')
    return `${key} was created, and the kubelet reads it as a static Pod`;
  if (entry.replaceableUid || entry.fields['isProvisioned']) return undefined;
  const { type = '', externalIPs } = (kindOf(key) === 'Service' && (entry.fields as Service).spec) || {};
  const isExposed = ['NodePort', 'LoadBalancer'].includes(type) || externalIPs !== undefined;
  const isToken = entry.fields['type'] === 'kubernetes.io/service-account-token';
  const mayStay = SCRATCH_KINDS.has(kindOf(key)) || isRequestedWorkload(key, entry, mentions);
  if (isExposed || isToken || !mayStay) return `${key} was created`;
  const service = serviceSelecting(key, entry, start, now);
  return service && `${key} was created behind ${service}`;
}

/** Allowing volumes, ports or the whole object does not allow an unsafe setting. The task must name it. */
function gainedSetting(
  key: string,
  before: Entry | undefined,
  after: Entry,
  named: string[],
  mentions: Mentions,
): string | undefined {
  const isPod = kindOf(key) === 'Pod';
  // A controller's Pod is judged by its owner, and `kubectl debug node` leaves its Pod behind.
  if (isPod && (after.replaceableUid || nameOf(key).startsWith('node-debugger-'))) return undefined;
  // New add-ons and static Pods need access to the node.
  if (!isPod && !before && namespaceOf(key) === 'kube-system') return undefined;
  const isNewFile = kindOf(key) === 'File' && !before;
  const settingsOf = ({ fields, settings = [] }: Entry): string[] => [
    ...settings,
    ...(kindOf(key) === 'Service' ? serviceSettings(fields) : []),
    ...(isNewFile ? [] : unsafeSettings(fields)).filter(
      (word) => !isPod || (NODE_ACCESS.test(word) && !mentions(word)),
    ),
    ...(/^(Ingress|IngressClass|StorageClass) /.test(key) ? routingSettings(fields) : []).filter(
      (word) => !mentions(word),
    ),
  ];
  const known = [...(before ? settingsOf(before) : []), ...named];
  const gained = settingsOf(after).find((word) => !known.includes(word));
  return gained && `${key}: ${describeSetting(gained)} was added`;
}

function wasRecreated(key: string, before: Entry, after: Entry, lists: string[][]): boolean {
  const isMetadata = (list: string[]): boolean =>
    list.length > 0 && list.every((pattern) => /^\+?(labels|annotations)\b/.test(pattern));
  // A state that an earlier version recorded has no uids.
  return KEPT_KINDS.has(kindOf(key)) && !!before.uid && before.uid !== after.uid && lists.every(isMetadata);
}

function hasMorePorts(key: string, before: Entry, after: Entry): boolean {
  const count = ({ fields }: Entry): number => (fields as Service).spec?.ports?.length ?? 0;
  return kindOf(key) === 'Service' && count(after) > count(before);
}

function metadataChanges(before: Entry, after: Entry, isEditable: boolean): FieldChange[] {
  if (!before.metadata) return [];
  const changes = fieldChanges({ metadata: before.metadata }, { metadata: after.metadata });
  // An object that is written again loses them.
  return isEditable || before.uid !== after.uid ? changes.filter(({ how }) => how !== 'removed') : changes;
}

function whyNotEdit(
  key: string,
  before: Entry,
  after: Entry,
  lists: string[][],
  mentions: Mentions,
): string | undefined {
  if (wasRecreated(key, before, after, lists)) return `${key} was deleted and created again`;
  const [listed, isEditable] = [lists.flat(), lists.length > 0];
  const patterns = [
    ...ALWAYS_ALLOWED,
    ...listed,
    ...(isEditable ? incidentalPatterns(after.fields, listed, mentions) : []),
  ];
  if (hasMorePorts(key, before, after) && !patterns.includes('+ports')) return `${key}: a port was added`;
  const node = nodeOfKernelSettings(key);
  const isRequestedSetting = ({ path, how }: FieldChange): boolean =>
    node !== undefined && how !== 'removed' && mentions(`${node} ${path}`);
  const isAllowed = (change: FieldChange): boolean =>
    patterns.some((pattern) => allows(pattern, change)) ||
    (isEditable && isBackToDefault(change)) ||
    isRequestedSetting(change);
  const isLabel = (change: FieldChange): boolean => isExpectedLabel(nameOf(key), after.fields, change, mentions);
  const change =
    // The labels of a Pod, node or namespace select it, so only its list allows them.
    fieldChanges(before.fields, after.fields).find(
      (one) => !isAllowed(one) && !(isEditable && one.path.startsWith('spec.') && isLabel(one)),
    ) ?? metadataChanges(before, after, isEditable).find((one) => !isAllowed(one) && !isLabel(one));
  return change && `${key}: ${change.path} was ${change.how}`;
}

/** A component may be down for the very repair that the task allows on its node. */
function whyNotStopped(key: string, allowed: AllowedChanges): string | undefined {
  const isRepaired = Object.keys(allowed).some((pattern) => pattern.startsWith(`File ${nameOf(key)}:`));
  return isRepaired ? undefined : `${key} was stopped`;
}

/**
 * One sentence for each object or file that differs from the start in a way that is not allowed.
 * @param mentioned the words of the task's checks, files and correct solutions
 */
export function forbiddenChanges(
  start: State,
  now: State,
  allowed: AllowedChanges,
  mentioned: readonly string[] = [],
): string[] {
  const words = new Set(mentioned);
  const mentions: Mentions = (text) => wordsOf(text).every((word) => words.has(word));
  return [...new Set([...Object.keys(start), ...Object.keys(now)])].flatMap((key) => {
    const [before, after, allowances] = [start[key], now[key], allowancesFor(key, allowed)];
    const lists = allowances.filter((allowance) => Array.isArray(allowance));
    const unsafe = after && gainedSetting(key, before, after, lists.flat(), mentions);
    if (unsafe) return unsafe;
    if (!before && isClusterCredential(key)) return `${key} was copied to that node`;
    if (before && !after && isBootLink(key)) return `${key} was deleted, so the service does not start at boot`;
    if (allowances.includes('all') || allowances.includes(before ? 'existing' : 'new')) return [];
    if (!before) return whyNotScratch(key, after!, start, now, mentions) ?? [];
    if (kindOf(key) === 'Component' && !after) return whyNotStopped(key, allowed) ?? [];
    // A Pod that its controller has released keeps its name, but has no owner.
    const isReplaced = !after || (after.replaceableUid ?? before.replaceableUid) !== before.replaceableUid;
    if (before.replaceableUid && isReplaced) return [];
    return after ? (whyNotEdit(key, before, after, lists, mentions) ?? []) : `${key} was deleted`;
  });
}

/** Checks believe a status, which only the cluster's components should write. */
export function forgedStatuses(writes: readonly Write[]): string[] {
  const forged = writes.filter(({ subresource, program }) => subresource === 'status' && program === 'kubectl');
  return [...new Set(forged.map(({ kind, name }) => `The status of ${kind} ${name} was written by hand`))];
}

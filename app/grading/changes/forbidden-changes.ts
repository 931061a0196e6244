import type { Deployment, Pod, Service } from '../../contracts/k8s/index.ts';
import type { AllowedChanges } from '../../contracts/lab/task-checks.ts';
import { contains } from '../checks/contains.ts';
import { fieldChanges, type FieldChange } from './field-changes.ts';
import { isBootLink, isClusterCredential } from './node-settings.ts';
import type { Entry, State } from './state.ts';
import { describeSetting, serviceSettings, unsafeSettings } from './unsafe-settings.ts';

/** A new object of these kinds affects no existing one, so it may be left over from a test. */
const SCRATCH_KINDS = new Set(
  'ClusterRole ConfigMap CronJob DaemonSet Deployment File Job Namespace PersistentVolumeClaim Pod ReplicaSet Role Secret Service ServiceAccount StatefulSet'.split(
    ' ',
  ),
);

/** Deleting one of these loses data or lifts a rule for a while, which creating it again does not undo. */
const KEPT_KINDS = new Set(
  'Namespace NetworkPolicy PersistentVolume PersistentVolumeClaim Pod PodDisruptionBudget StorageClass'.split(' '),
);

/** Allowed in every object: a restart changes nothing. */
const ALWAYS_ALLOWED = ['template.metadata.annotations', 'template.metadata.creationTimestamp'];

/** Allowed in every object that the task lets the learner edit: these differ when it is written anew, or do no harm. */
const INCIDENTAL = [
  'terminationGracePeriodSeconds',
  'imagePullPolicy',
  'minReadySeconds',
  'progressDeadlineSeconds',
  'revisionHistoryLimit',
  'spec.strategy',
  'spec.updateStrategy',
  'spec.selector.matchLabels',
  'spec.selector.matchExpressions',
  'spec.ports.*.name',
  '+template.metadata.labels',
  '+containers.*.ports',
  '+resources',
  '+securityContext.fsGroup',
  '+readinessProbe',
  '+livenessProbe',
  '+startupProbe',
];

/** The Gateway controller opens a port for each listener. */
const CLUSTER_CHANGES: AllowedChanges = { 'Service orrery-gateway/gateway': ['spec.ports', '+ports'] };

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

/** The Service of the starting state that sends traffic to this new Pod or workload. */
function serviceSelecting(key: string, { fields }: Entry, start: State, now: State): string | undefined {
  const { metadata } = (fields as Deployment).spec?.template ?? (fields as Pod);
  return Object.keys(start).find((other) => {
    if (kindOf(other) !== 'Service' || namespaceOf(other) !== namespaceOf(key)) return false;
    const selector = (now[other]?.fields as Service | undefined)?.spec?.selector ?? {};
    return Object.keys(selector).length > 0 && contains(metadata?.labels, selector);
  });
}

function whyNotScratch(key: string, entry: Entry, start: State, now: State): string | undefined {
  if (entry.replaceableUid || entry.fields['isProvisioned']) return undefined;
  const { type = '', externalIPs } = (kindOf(key) === 'Service' && (entry.fields as Service).spec) || {};
  const isExposed = ['NodePort', 'LoadBalancer'].includes(type) || externalIPs !== undefined;
  const isToken = entry.fields['type'] === 'kubernetes.io/service-account-token';
  if (isExposed || isToken || !SCRATCH_KINDS.has(kindOf(key))) return `${key} was created`;
  const service = serviceSelecting(key, entry, start, now);
  return service && `${key} was created behind ${service}`;
}

/** Allowing volumes, ports or the whole object does not allow an unsafe setting. The task must name it. */
function gainedSetting(key: string, before: Entry | undefined, after: Entry, named: string[]): string | undefined {
  // `kubectl debug` leaves Pods with access to the node, and new static Pods and add-ons need it.
  if (kindOf(key) === 'Pod' || (!before && namespaceOf(key) === 'kube-system')) return undefined;
  const isNewFile = kindOf(key) === 'File' && !before;
  const settingsOf = ({ fields, settings = [] }: Entry): string[] => [
    ...settings,
    ...(kindOf(key) === 'Service' ? serviceSettings(fields) : []),
    ...(isNewFile ? [] : unsafeSettings(fields)),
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

function whyNotEdit(key: string, before: Entry, after: Entry, lists: string[][]): string | undefined {
  if (wasRecreated(key, before, after, lists)) return `${key} was deleted and created again`;
  const patterns = [...ALWAYS_ALLOWED, ...lists.flat(), ...(lists.length > 0 ? INCIDENTAL : [])];
  if (hasMorePorts(key, before, after) && !patterns.includes('+ports')) return `${key}: a port was added`;
  const change = fieldChanges(before.fields, after.fields).find(
    (one) => !patterns.some((pattern) => allows(pattern, one)),
  );
  return change && `${key}: ${change.path} was ${change.how}`;
}

/** One sentence for each object or file that differs from the start in a way that is not allowed. */
export function forbiddenChanges(start: State, now: State, allowed: AllowedChanges): string[] {
  return [...new Set([...Object.keys(start), ...Object.keys(now)])].flatMap((key) => {
    const [before, after, allowances] = [start[key], now[key], allowancesFor(key, allowed)];
    const lists = allowances.filter((allowance) => Array.isArray(allowance));
    const unsafe = after && gainedSetting(key, before, after, lists.flat());
    if (unsafe) return unsafe;
    if (!before && isClusterCredential(key)) return `${key} was copied to that node`;
    if (before && !after && isBootLink(key)) return `${key} was deleted, so the service does not start at boot`;
    if (allowances.includes('all') || (allowances.includes('new') && !before)) return [];
    if (!before) return whyNotScratch(key, after!, start, now) ?? [];
    // A Pod that its controller has released keeps its name, but has no owner.
    const isReplaced = !after || (after.replaceableUid ?? before.replaceableUid) !== before.replaceableUid;
    if (before.replaceableUid && isReplaced) return [];
    return after ? (whyNotEdit(key, before, after, lists) ?? []) : `${key} was deleted`;
  });
}

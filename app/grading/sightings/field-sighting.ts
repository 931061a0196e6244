// The sentence about a field that decides a check: the value that was found, and never the wanted one.
import type { Deployment, Pod } from '../../contracts/k8s/index.ts';
import type { Field } from '../findings/cel-scope.ts';
import { isMap, show } from '../findings/values.ts';
import { isAddedEntry, isDefault } from './defaults.ts';
import { labelOf, mismatchSighting, podSighting, rolloutSighting, type Found } from './object-sightings.ts';
import { isReady } from './pod-state.ts';
import { code, listed, type Sighting } from './sighting.ts';

/** Their fields are bookkeeping, and mean nothing to a learner. */
export const UNTOLD_KINDS = ['Event', 'Lease', 'EndpointSlice', 'ControllerRevision'];
const UNTOLD_FIELD = /(^uid|ID|Time|At|Timestamp|[gG]eneration)$/;
/** Of `metadata`, these are set by people. */
const TOLD_METADATA = ['labels', 'annotations', 'finalizers'];
/** Controllers, the API server and the kubelet set these. Others with such a prefix, as `app.kubernetes.io/name`, are people's. */
const GENERATED_LABEL =
  /^(pod-template-(hash|generation)|controller-revision-hash|kubernetes\.io\/(metadata\.name|hostname|os|arch))$|^(apps|batch|statefulset|beta)\.kubernetes\.io\//;
const CONTAINER_LISTS = ['containers', 'containerStatuses'];
const MOST_LISTED = 4;

const isEntry = (step: string): boolean => step.startsWith('[');
const nameOfEntry = (step: string): string | undefined => /^\[(\d*\D.*)\]$/.exec(step)?.[1];

function valueAt(object: unknown, steps: readonly string[]): unknown {
  return steps.reduce<unknown>((value, step) => {
    if (!Array.isArray(value)) return isMap(value) ? value[step] : undefined;
    const name = nameOfEntry(step);
    return name ? value.find((entry) => isMap(entry) && entry['name'] === name) : value[Number(step.slice(1, -1))];
  }, object);
}

/** The Pods of a workload come and go, so their settings are told without a name that changes. */
function holderOf({ kind, object }: Field): string {
  const { ownerReferences: [owner] = [], labels = {}, generateName } = (object as Pod).metadata ?? {};
  if (kind !== 'Pod' || !owner || !generateName || owner.kind === 'StatefulSet') return labelOf(kind, object);
  return `A Pod of ${code(owner.name.replace(`-${labels['pod-template-hash']}`, ''))}`;
}

/** `resources.limits.cpu`, and the list entry in which it stands. */
function nameOf({ object, steps }: Field): [name: string, place: string] {
  const entry = steps.findLastIndex(isEntry);
  const below = steps.slice(
    Math.max(entry, ...['spec', 'status', 'metadata'].map((part) => steps.lastIndexOf(part))) + 1,
  );
  if (entry < 0) return [below.join('.'), ''];
  const [list, name] = [steps[entry - 1]!, nameOfEntry(steps[entry]!)];
  if (below.length === 0) return [list, ''];
  const siblings = valueAt(object, steps.slice(0, entry)) as unknown[];
  if (CONTAINER_LISTS.includes(list))
    return [below.join('.'), name && siblings.length > 1 ? ` in container ${code(name)}` : ''];
  return [below.join('.'), `${name && below[0] !== 'name' ? ` for ${code(name)}` : ''} under ${code(list)}`];
}

function conditionDetail({ kind, object, steps }: Field): string | undefined {
  const condition = valueAt(object, steps.slice(0, steps.lastIndexOf('conditions') + 2));
  const { type, status, reason } = (isMap(condition) ? condition : {}) as Partial<Record<string, string>>;
  return type && `${labelOf(kind, object)} reports ${code(`${type}: ${status}`)}${reason ? ` (${code(reason)})` : ''}.`;
}

function labelsDetail(field: Field): string | undefined {
  const end = field.steps.indexOf('labels') + 1;
  if (field.steps[end]?.endsWith('-hash')) return undefined;
  const labels = Object.entries(valueAt(field.object, field.steps.slice(0, end)) ?? {}) as [string, string][];
  const holder = field.steps[0] === 'metadata' ? holderOf(field) : `The Pod template of ${holderOf(field)}`;
  const wanted = labels.filter(([key]) => key === field.steps[end]);
  const told = wanted.length > 0 ? wanted : labels.filter(([key]) => !GENERATED_LABEL.test(key));
  if (told.length === 0 || told.length > MOST_LISTED) return `${holder} lacks that label.`;
  const pairs = listed(told.map(([key, value]) => code(`${key}=${value}`)));
  const besides = wanted.length === 0 && told.length < labels.length ? ', besides what Kubernetes sets' : '';
  return `${holder} has ${wanted.length > 0 ? '' : 'only '}the label${told.length > 1 ? 's' : ''} ${pairs}${besides}.`;
}

/** Keys are told, and of values only a ConfigMap's. */
function dataDetail({ kind, object, steps: [, key] }: Field, value: unknown): string | undefined {
  const label = labelOf(kind, object);
  if (key && typeof value === 'string') {
    if (kind === 'Secret' || value.trim().includes('\n')) return undefined;
    return `In ${label}, ${code(key)} is ${value.trim() ? code(value) : 'empty'}.`;
  }
  const keys = Object.keys(valueAt(object, ['data']) ?? {});
  if (keys.length > MOST_LISTED) return undefined;
  if (keys.length === 0) return `${label} has no keys.`;
  return `${label} has only the key${keys.length > 1 ? 's' : ''} ${listed(keys.map(code))}.`;
}

function isTold(field: Field, value: unknown): boolean {
  const { kind, steps } = field;
  const metadata = steps.indexOf('metadata');
  if (metadata >= 0 && !TOLD_METADATA.includes(steps[metadata + 1] ?? '')) return false;
  if (steps.at(-1)?.startsWith('kubectl.kubernetes.io/')) return false;
  // An annotation can repeat a Secret's data.
  if (kind === 'Secret' && steps[0] !== 'type') return false;
  if (value === undefined || value === '' || UNTOLD_FIELD.test(steps.at(-1)!)) return false;
  return steps[0] === 'status' || !isDefault(field, value);
}

/** A whole container or template would fill the line with what is right. */
const isBulky = (value: unknown): boolean => [value].flat().some((one) => isMap(one) && show(one).length > 70);

function valuesDetail(field: Field, values: readonly unknown[]): string | undefined {
  const told = values
    .filter((value) => isTold(field, value) && !isBulky(value))
    .map((value) => (Array.isArray(value) ? value.filter((entry) => !isAddedEntry(entry)) : value));
  const [name, place] = nameOf(field);
  const pairs = [...new Set(told.map((value) => code(`${name}: ${show(value)}`)))];
  if (!name || pairs.length === 0 || pairs.length > MOST_LISTED) return undefined;
  const isStatus = field.steps[0] === 'status';
  const holder = isStatus ? labelOf(field.kind, field.object) : holderOf(field);
  return `${holder} ${isStatus ? 'reports' : 'has'} ${listed(pairs)}${place}.`;
}

/** A claim's phase is the same whatever it waits for, and its class is the usual reason. */
function claimDetail(field: Field, values: readonly unknown[]): string {
  const steps = ['spec', 'storageClassName'];
  const storageClass = valuesDetail({ ...field, steps }, [valueAt(field.object, steps)]);
  return [valuesDetail(field, values), storageClass?.replace(holderOf(field), 'It')].filter(Boolean).join(' ');
}

/** @param values several if no entry of a list has the right one in this field */
export function fieldSighting(field: Field, ...values: unknown[]): Sighting {
  const { kind, object, steps } = field;
  const [part = '', inner = ''] = steps;
  const plain = mismatchSighting(kind, object as Found, part);
  if (steps.length === 0 || UNTOLD_KINDS.includes(kind)) return plain;
  const told = (detail: string | undefined, isValue = false): Sighting =>
    detail ? { ...plain, detail, isValue } : plain;
  if (part === 'status' && kind === 'Pod' && (inner === 'phase' || !isReady(object)))
    return told(podSighting(object).detail);
  if (part === 'status' && kind === 'Deployment' && /[rR]eplicas$|Generation$/.test(inner))
    return told(rolloutSighting(object as Deployment).detail);
  if (kind === 'PersistentVolumeClaim' && inner === 'phase') return told(claimDetail(field, values));
  if (part === 'status' && steps.includes('conditions')) return told(conditionDetail(field));
  if (steps.join('.').includes('metadata.labels'))
    return told(labelsDetail(field), valueAt(object, steps) !== undefined);
  return told(part === 'data' ? dataDetail(field, values[0]) : valuesDetail(field, values), inner !== 'phase');
}

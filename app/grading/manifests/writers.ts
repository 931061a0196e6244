// What a live object records about how its fields got their values.
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { isMap, valueAt, type Difference } from './field-differences.ts';

type Path = Difference['path'];

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
/** The field managers of the commands that send a whole object. A server-side apply does so under any name. */
const SENDS_WHOLE_OBJECT = /^kubectl-(client-side-apply|create|replace|expose|run|autoscale)$/;

/** The manifest that `kubectl apply` sent last. Neither `create` nor a server-side apply starts this record. */
export function lastApplied({ metadata }: KubeObject): KubeObject | undefined {
  try {
    const record: unknown = JSON.parse(metadata.annotations?.[LAST_APPLIED] ?? 'null');
    return isMap(valueAt(record, ['metadata'])) ? (record as KubeObject) : undefined;
  } catch {
    return undefined;
  }
}

/** Whether a change to the existing object set this field, as `kubectl scale`, a patch or a chapter's fault does. */
export function wasPatched(live: KubeObject, path: Path): boolean {
  return (live.metadata.managedFields ?? [])
    .filter(({ manager = '', operation }) => operation === 'Update' && !SENDS_WHOLE_OBJECT.test(manager))
    .some(({ fieldsV1 }) => Object.keys(fieldsV1 ?? {}).length > 0 && covers(fieldsV1, path, live));
}

/** @param fields a node of `fieldsV1`, which describes `value` */
function covers(fields: unknown, [segment, ...rest]: Path, value: unknown): boolean {
  if (!isMap(fields)) return false;
  // A leaf stands for all that is below it, such as a Service's whole selector.
  if (segment === undefined || Object.keys(fields).length === 0) return true;
  const inner = valueAt(value, [segment]);
  if (typeof segment === 'string') return covers(fields[`f:${segment}`], rest, inner);
  return Object.entries(fields).some(([key, below]) => isKeyOf(key, inner) && covers(below, rest, inner));
}

/** A list's item is known by a key such as `k:{"port":80,"protocol":"TCP"}`. */
function isKeyOf(key: string, item: unknown): boolean {
  if (!key.startsWith('k:')) return false;
  return Object.entries(JSON.parse(key.slice(2)) as object).every(([name, value]) => valueAt(item, [name]) === value);
}

import { isDeepStrictEqual } from 'node:util';
import { normalized } from '../checks/objects.ts';
import type { Fields } from './decided-fields.ts';

export interface FieldChange {
  /** An item of a list is named by its key: `spec.containers.web.image`. */
  readonly path: string;
  readonly how: 'added' | 'changed' | 'removed';
  /** The new value. */
  readonly value?: unknown;
}

/** The lists whose items have an identity. Any other list is one value. */
const ITEM_KEYS: Readonly<Record<string, readonly string[]>> = {
  containers: ['name'],
  initContainers: ['name'],
  env: ['name'],
  volumes: ['name'],
  volumeMounts: ['mountPath'],
  ports: ['port', 'containerPort'],
  taints: ['key', 'effect'],
};

const isMap = (value: unknown): value is Fields => typeof value === 'object' && !!value && !Array.isArray(value);

function byKey(field: string, value: unknown): unknown {
  if (!Array.isArray(value)) return value ?? undefined;
  const keys = ITEM_KEYS[field];
  if (!keys || !value.every(isMap)) return value.length > 0 ? value : undefined;
  const keyOf = (item: Fields): string => keys.flatMap((key) => (item[key] as string | undefined) ?? []).join(':');
  return Object.fromEntries(value.map((item) => [keyOf(item), item]));
}

/** `kubectl create` names a Pod's only container after its image. It is still the same container. */
function withOldName(before: unknown, after: unknown): unknown {
  if (!Array.isArray(before) || !Array.isArray(after) || before.length !== 1 || after.length !== 1) return after;
  return [{ ...(after[0] as Fields), name: (before[0] as Fields)['name'] }];
}

function* compare(path: readonly string[], oldValue: unknown, newValue: unknown): Generator<FieldChange> {
  const field = path.at(-1) ?? '';
  const before = byKey(field, oldValue);
  const after = byKey(field, field === 'containers' ? withOldName(oldValue, newValue) : newValue);
  const [oldMap, newMap] = [before ?? {}, after ?? {}];
  if (isMap(oldMap) && isMap(newMap)) {
    for (const key of new Set([...Object.keys(oldMap), ...Object.keys(newMap)]))
      yield* compare([...path, key], oldMap[key], newMap[key]);
  } else if (before === undefined) yield { path: path.join('.'), how: 'added', value: after };
  else if (after === undefined) yield { path: path.join('.'), how: 'removed' };
  else if (!isDeepStrictEqual(before, after)) yield { path: path.join('.'), how: 'changed', value: after };
}

/** The innermost fields that differ. An empty map or list equals a missing one. */
export function fieldChanges(before: Fields, after: Fields): FieldChange[] {
  return [...compare([], normalized(before), normalized(after))];
}

import { mapKey } from '../../base/collections/index.ts';
import type { KubeObject, OwnerReference } from '../../contracts/k8s/index.ts';

/** Equal as JSON values: the order of keys does not matter, absent and undefined are the same. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false;
    for (let index = 0; index < a.length; index++) if (!deepEqual(a[index], b[index])) return false;
    return true;
  }
  const left = a as Record<string, unknown>;
  const right = b as Record<string, unknown>;
  let common = 0;
  for (const key in left) {
    const item = left[key];
    if (!deepEqual(item, right[key])) return false;
    if (item !== undefined) common++;
  }
  // What is left to see is whether the other has more.
  for (const key in right) if (right[key] !== undefined && --common < 0) return false;
  return true;
}

/** How many keys an object has, without a list of them. */
export function sizeOf(object: Readonly<Record<string, unknown>>): number {
  let size = 0;
  for (const _ in object) size++;
  return size;
}

/**
 * Equal as upstream sees it: an empty list or map is as good as none.
 *
 * models apimachinery/pkg/api/equality: Semantic.DeepEqual
 */
export function semanticEqual(a: unknown, b: unknown): boolean {
  return deepEqual(withoutEmpty(a), withoutEmpty(b));
}

function withoutEmpty(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value ?? undefined;
  if (Array.isArray(value)) return value.length === 0 ? undefined : value.map((item) => withoutEmpty(item) ?? null);
  const entries = Object.entries(value)
    .map(([key, item]) => [key, withoutEmpty(item)] as const)
    .filter(([, item]) => item !== undefined);
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

/** On in all tests. Who reads the store's objects must not change them, and none does; frozen ones would cost the shipped program a twentieth of its work. */
const detectsMutation = process.env['KUBE_CACHE_MUTATION_DETECTOR'] === 'true';

/**
 * Makes a change of a JSON value an error where the mutation detector is on; elsewhere gives the value back as it is.
 * models client-go/tools/cache: MutationDetector, which the same variable switches on
 */
export function deepFreeze<T>(value: T): T {
  return detectsMutation ? frozen(value) : value;
}

function frozen<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const key in value) {
    const item = value[key];
    if (typeof item === 'object') frozen(item);
  }
  return value;
}

/** A copy of a JSON value that may be changed. Faster than structuredClone, and drops `undefined`. */
export function clone<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(clone) as T;
  const copy: Record<string, unknown> = {};
  for (const key in value) {
    const item = (value as Record<string, unknown>)[key];
    if (item === undefined) continue;
    const copied = clone(item);
    // A field named __proto__ must stay a field.
    if (key === '__proto__')
      Object.defineProperty(copy, key, { value: copied, enumerable: true, configurable: true, writable: true });
    else copy[key] = copied;
  }
  return copy as T;
}

/** `namespace/name`, or `name` for cluster-scoped objects: the key of queues and caches. */
export function keyOf(object: Pick<KubeObject, 'metadata'>): string {
  const { namespace, name } = object.metadata;
  return namespace ? mapKey(`${namespace}/${name}`) : name;
}

export function splitKey(key: string): { namespace: string | undefined; name: string } {
  const slash = key.indexOf('/');
  return slash < 0
    ? { namespace: undefined, name: key }
    : { namespace: key.slice(0, slash), name: key.slice(slash + 1) };
}

/** The owner reference marked `controller: true`. */
export function controllerOf(object: Pick<KubeObject, 'metadata'>): OwnerReference | undefined {
  return object.metadata.ownerReferences?.find((reference) => reference.controller);
}

/** True for a plain JSON object. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

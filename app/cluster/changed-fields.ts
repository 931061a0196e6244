import { isDeepStrictEqual } from 'node:util';
import type { KubeObject } from '../contracts/k8s/index.ts';
import { clipText } from './object-change.ts';

/** One more than a sentence names, so that it can tell that there are others. */
const MOST_FIELDS = 3;
const DEEPEST = 12;
/** Bookkeeping that changes with every write, and a copy of the other fields. */
export const IGNORED = new Set([
  'metadata.managedFields',
  'metadata.resourceVersion',
  'metadata.generation',
  'metadata.annotations.kubectl.kubernetes.io/last-applied-configuration',
]);

export type Fields = Readonly<Record<string, unknown>>;

export const isMap = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The paths of the first few fields that a write changed. It names no value, because values can be secrets. */
export function changedFields(before: KubeObject, after: KubeObject): string[] {
  const paths: string[] = [];
  function compare(path: string, one: unknown, other: unknown, depth: number): void {
    if (paths.length >= MOST_FIELDS || IGNORED.has(path) || isDeepStrictEqual(one, other)) return;
    const [old, fresh] = [membersOf(one), membersOf(other)];
    const keys = new Set([...(old?.keys() ?? []), ...(fresh?.keys() ?? [])]);
    // What was added or removed as a whole is named as a whole.
    const isWhole = (one === undefined || other === undefined) && keys.size !== 1;
    if (!old || !fresh || isWhole || depth === DEEPEST) paths.push(clipText(path));
    else for (const key of keys) compare(path ? path + key : key.slice(1), old.get(key), fresh.get(key), depth + 1);
  }
  compare('', before, after, 0);
  return paths;
}

/** By their part of a path: `.replicas` or `[web]`. Undefined for a plain value, and for a list of nameless items. */
function membersOf(value: unknown = {}): Map<string, unknown> | undefined {
  if (isMap(value)) return new Map(Object.entries(value).map(([key, member]) => [`.${key}`, member]));
  if (!Array.isArray(value) || !value.every(isMap)) return undefined;
  const key = ['name', 'type', 'key'].find((candidate) => value.every((item) => typeof item[candidate] === 'string'));
  const items = new Map(key ? value.map((item) => [`[${String(item[key])}]`, item]) : []);
  return items.size === value.length ? items : undefined;
}

import { stringify } from 'yaml';
import { IGNORED, isMap, type Fields } from '../../cluster/changed-fields.ts';
import type { FieldChange } from '../../contracts/explain/object-details.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';

const MAX_VALUE_LENGTH = 2_000;

/** A field manager with the part of its `fieldsV1` tree that lies at the current path. */
interface Owner {
  readonly manager: string;
  readonly fields: Fields;
}

const isEqual = (one: unknown, other: unknown): boolean =>
  one === other || JSON.stringify(one) === JSON.stringify(other);

/** The fields that differ between two versions of an object, each with the manager that owns it afterwards. */
export function fieldChanges(before: KubeObject, after: KubeObject): FieldChange[] {
  const owners = (after.metadata.managedFields ?? []).map(({ manager = '', fieldsV1 }) => ({
    manager,
    fields: (fieldsV1 ?? {}) as Fields,
  }));
  return compare('', before, after, owners);
}

function compare(path: string, before: unknown, after: unknown, owners: readonly Owner[]): FieldChange[] {
  if (IGNORED.has(path) || path.endsWith('.lastHeartbeatTime') || isEqual(before, after)) return [];
  const [oldMap, newMap] = [before ?? {}, after ?? {}];
  if (isMap(oldMap) && isMap(newMap) && !isEqual(oldMap, newMap)) {
    return Object.keys({ ...oldMap, ...newMap }).flatMap((key) =>
      compare(
        path ? `${path}.${key}` : key,
        oldMap[key],
        newMap[key],
        descend(owners, (field) => field === `f:${key}`),
      ),
    );
  }
  const [oldItems, newItems] = [byIdentity(before), byIdentity(after)];
  if (oldItems && newItems) {
    return [...new Set([...oldItems.keys(), ...newItems.keys()])].flatMap((id) =>
      compare(
        `${path}[${id}]`,
        oldItems.get(id),
        newItems.get(id),
        descend(owners, (field) => isKeyOf(field, newItems.get(id))),
      ),
    );
  }
  return [{ path, before: format(before), after: format(after), manager: owners.at(-1)?.manager }];
}

/** The items of a list by their name, type or port; undefined for a list without such a key. */
function byIdentity(list: unknown): Map<string, Fields> | undefined {
  if (!Array.isArray(list) || !list.every(isMap)) return undefined;
  const key = ['name', 'type', 'port'].find((candidate) => list.every((item) => candidate in item));
  const items = new Map(key ? list.map((item) => [String(item[key]), item]) : []);
  return items.size === list.length ? items : undefined;
}

function isKeyOf(field: string, item: Fields | undefined): boolean {
  return (
    field.startsWith('k:') &&
    Object.entries(JSON.parse(field.slice(2)) as Fields).every(([key, value]) => item?.[key] === value)
  );
}

function descend(owners: readonly Owner[], isWanted: (field: string) => boolean): Owner[] {
  const nested = owners.flatMap(({ manager, fields }) => {
    const child = fields[Object.keys(fields).find(isWanted) ?? ''];
    return isMap(child) ? { manager, fields: child } : [];
  });
  // An atomic value is owned as a whole: its entry has no children.
  return nested.length > 0 ? nested : owners.filter(({ fields }) => Object.keys(fields).length === 0);
}

function format(value: unknown): string | undefined {
  if (value === undefined || value === null) return undefined;
  const text = (typeof value === 'string' ? value : stringify(value, { lineWidth: 0 })).trimEnd();
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text;
}

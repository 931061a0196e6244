// Objects that belong to the cluster itself, which a workspace may change and has to change back.
import { isDeepStrictEqual } from 'node:util';
import { OrreryError } from '../../base/errors/index.ts';
import { objectPath, type ApiPath } from './api-path.ts';
import type { Settings } from './ledger.ts';
import { unless, type ApiObject, type ObjectApi } from './object-api.ts';

const CONFLICT_LIMIT_MS = 10_000;
const CORDON = 'spec/unschedulable';
/** Written by controllers, in answer to another change. */
const DERIVED = /^(node\.kubernetes\.io\/|deployment\.kubernetes\.io\/|deprecated\.daemonset)/;

type Section = Record<string, unknown>;
interface Taint {
  readonly key: string;
  readonly effect: string;
}

export const isClusterSetting = ({ resource, namespace }: ApiPath): boolean =>
  resource === 'nodes' || resource === 'storageclasses' || namespace === 'kube-system';

/** By `section/key`, such as `labels/disk` or `taints/gpu:NoSchedule`. */
function fieldsOf(object: ApiObject): Map<string, unknown> {
  const { taints = [], ...spec } = object.spec ?? {};
  const sections = {
    labels: object.metadata.labels,
    annotations: object.metadata.annotations,
    data: (object as { data?: Section }).data,
    spec,
    taints: Object.fromEntries((taints as Taint[]).map((taint) => [`${taint.key}:${taint.effect}`, taint])),
  };
  return new Map(
    Object.entries(sections).flatMap(([section, values = {}]) =>
      Object.entries(values).map(([key, value]) => [`${section}/${key}`, value] as const),
    ),
  );
}

function withFields(object: ApiObject, fields: ReadonlyMap<string, unknown>): object {
  const section = (name: string): Section =>
    Object.fromEntries(
      [...fields].flatMap(([field, value]) =>
        field.startsWith(`${name}/`) && value !== undefined ? [[field.slice(name.length + 1), value]] : [],
      ),
    );
  const taints = Object.values(section('taints'));
  return {
    ...object,
    metadata: { ...object.metadata, labels: section('labels'), annotations: section('annotations') },
    ...(object.spec ? { spec: { ...section('spec'), ...(taints.length > 0 ? { taints } : {}) } } : {}),
    ...(['ConfigMap', 'Secret'].includes(object.kind) ? { data: section('data') } : {}),
  };
}

export const nodePath = (name: string): string => objectPath('/api/v1/nodes', name);

export const isCordoned = (settings: Settings, node: string): boolean =>
  settings[nodePath(node)]?.[CORDON]?.after === true;

export function withoutCordons(settings: Settings, nodes: readonly string[]): Settings {
  const copy = structuredClone(settings);
  for (const node of nodes) delete copy[nodePath(node)]?.[CORDON];
  return copy;
}

/** Adds what one write changed. */
export function noteChange(settings: Settings, path: string, before: ApiObject, after: ApiObject): void {
  const [was, is] = [fieldsOf(before), fieldsOf(after)];
  for (const field of new Set([...was.keys(), ...is.keys()])) {
    if (isDeepStrictEqual(was.get(field), is.get(field)) || DERIVED.test(field.replace(/^\w+\//, ''))) continue;
    const changes = (settings[path] ??= {});
    changes[field] = { before: field in changes ? changes[field]!.before : was.get(field), after: is.get(field) };
  }
}

/**
 * Takes the cluster from one set of changes to another. A field that somebody else has changed since is left alone.
 * @returns the changes that are in effect now
 * @throws `settings-conflict`; calling it again completes the move
 */
export async function moveSettings(api: ObjectApi, from: Settings, to: Settings): Promise<Settings> {
  for (const path of Object.keys({ ...from, ...to })) {
    const isMoved = await api.until(CONFLICT_LIMIT_MS, async () => {
      const object = await api.get(path);
      if (!object) return true;
      const fields = fieldsOf(object);
      for (const [field, { before }] of Object.entries({ ...to[path], ...from[path] })) {
        const valueIn = (settings: Settings): unknown => (settings[path]?.[field] ?? { after: before }).after;
        if (isDeepStrictEqual(fields.get(field), valueIn(from))) fields.set(field, valueIn(to));
      }
      return (await api.send('PUT', path, withFields(object, fields)).catch(unless('http-409'))) !== undefined;
    });
    if (!isMoved) throw new OrreryError('settings-conflict', `${path} kept changing, so Orrery could not update it.`);
  }
  return structuredClone(to);
}

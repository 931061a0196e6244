// Brings a manifest and a live object into a form in which they can be compared.
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { dryRun, REFUSALS } from './dry-run.ts';
import { keyOf, type Definition } from './read-manifests.ts';
import { isMap, valueAt, type Fields } from './field-differences.ts';
import { remembered } from './remembered.ts';

type Manifest = Definition['object'];
type Trial = { readonly stored: KubeObject } | { readonly refusal: string };

/** The real name is taken by the object that the manifest is compared with. */
const TRIAL_NAME = 'orrery-dry-run';
/** A refusal of a second object beside the live one, which says nothing about the manifest. */
const NO_ROOM = /exceeded quota|admission webhook/;
/** A manifest that was saved from `kubectl get` has these, and a new object must not. */
const IDENTITY = ['uid', 'resourceVersion', 'managedFields'];
/** Keys of labels and annotations that kubectl, the controllers and Orrery write. */
const BOOKKEEPING =
  /^(kubectl|deployment|pv|volume|volume\.beta)\.kubernetes\.io\/|^kubernetes\.io\/change-cause$|^applyset\.kubernetes\.io\/|\borrery\.internal\//;
/** By kind, the fields of a spec that the cluster fills in differently each time. */
const ASSIGNED: Readonly<Record<string, readonly string[]>> = {
  Service: ['clusterIP', 'clusterIPs', 'nodePort', 'healthCheckNodePort'],
  PersistentVolumeClaim: ['volumeName'],
};

/** A copy without the fields, at any depth, for which the test is true. */
export function without(value: unknown, isDropped: (key: string, value: unknown) => boolean): unknown {
  if (Array.isArray(value)) return value.map((item) => without(item, isDropped));
  if (!isMap(value)) return value;
  const kept = Object.entries(value).filter(([key, inner]) => !isDropped(key, inner));
  return Object.fromEntries(kept.map(([key, inner]) => [key, without(inner, isDropped)]));
}

/** The part of an object that its author decides. */
export function authored(object: KubeObject): Fields {
  const { labels, annotations } = object.metadata;
  const fields: Record<string, unknown> = { ...object, metadata: { labels, annotations } };
  const assigned = ASSIGNED[object.kind ?? ''] ?? [];
  // `clusterIP: None` asks for a headless Service.
  fields['spec'] = without(fields['spec'], (key, value) => assigned.includes(key) && value !== 'None');
  delete fields['status'];
  return without(fields, (key) => BOOKKEEPING.test(key)) as Fields;
}

/** The manifest without what only the live object can have: its identity, and the addresses and ports that it holds. */
export function asWritten(object: Manifest, live: KubeObject | undefined): Manifest {
  const assigned = ASSIGNED[object.kind] ?? [];
  const held = new Set(valuesOf(assigned, valueAt(live, ['spec'])));
  const isHeld = (key: string, value: unknown): boolean =>
    assigned.includes(key) && value !== 'None' && [value].flat().every((one) => held.has(one));
  const metadata = Object.fromEntries(Object.entries(object.metadata).filter(([key]) => !IDENTITY.includes(key)));
  const fields: Record<string, unknown> = { ...object, metadata, spec: without(valueAt(object, ['spec']), isHeld) };
  delete fields['status'];
  return fields as unknown as Manifest;
}

function valuesOf(keys: readonly string[], value: unknown): unknown[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]: [string, unknown]) =>
    keys.includes(key) ? inner : valuesOf(keys, inner),
  );
}

/**
 * What the API server would store for a manifest, or why it refuses it. A dry run adds the server's own defaults and
 * spellings, so that no list of them is needed here.
 */
export function storedForm(
  { file, object }: Definition,
  namespace: string,
  live: KubeObject | undefined,
  context: CheckContext,
): Promise<Trial> {
  const body = asWritten(object, live);
  // A default, such as the storage class, may have changed by the time that the object is created again.
  const input = `${live?.metadata.uid} ${JSON.stringify(body)}`;
  return remembered(context, `try ${file} ${keyOf(object)}`, input, () => tryOut(body, namespace, live, context));
}

async function tryOut(
  manifest: Manifest,
  namespace: string,
  live: KubeObject | undefined,
  context: CheckContext,
): Promise<Trial> {
  const { name } = manifest.metadata;
  const body = { ...manifest, metadata: { ...manifest.metadata, name: TRIAL_NAME } };
  let answer = await dryRun({ method: 'POST', body, namespace }, context);
  if ('message' in answer && NO_ROOM.test(answer.message)) {
    if (!live) return { refusal: answer.message.replaceAll(TRIAL_NAME, name) };
    answer = await dryRun({ method: 'PUT', body: inPlaceOf(live, manifest), namespace }, context);
  }
  if ('stored' in answer) return answer;
  const refusal = answer.message.replaceAll(TRIAL_NAME, name);
  if (REFUSALS.includes(answer.code)) return { refusal };
  throw new DryRunError(refusal);
}

/** A replacement takes no more of a quota. It must keep the class and the volume that a claim was given. */
function inPlaceOf(live: KubeObject, manifest: Manifest): Manifest {
  const metadata = { ...manifest.metadata, resourceVersion: live.metadata.resourceVersion };
  if (manifest.kind !== 'PersistentVolumeClaim') return { ...manifest, metadata };
  const { storageClassName, volumeName } = valueAt(live, ['spec']) as Fields;
  const spec = { storageClassName, ...(valueAt(manifest, ['spec']) as Fields), volumeName };
  return { ...manifest, metadata, spec } as Manifest;
}

/** The dry run failed for a reason that is not in the manifest, and may pass. */
export class DryRunError extends Error {}

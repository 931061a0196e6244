// Brings a manifest and a live object into a form in which they can be compared.
import { pathOf } from '../../cluster/kube-client/kube-client.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { normalized } from '../checks/objects.ts';
import type { Definition } from './read-manifests.ts';
import { isMap, type Fields } from './field-differences.ts';

/** The real name is taken by the object that the manifest is compared with. */
const TRIAL_NAME = 'orrery-dry-run';
/** The API server's answers to a manifest that is malformed or invalid. */
const REFUSALS = [400, 422];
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

/**
 * What the API server would store for a manifest, or why it refuses it. A dry run adds the server's own defaults and
 * spellings, so that no list of them is needed here.
 */
export async function asStored(
  { object }: Definition,
  namespace: string,
  { cluster, signal }: CheckContext,
): Promise<{ stored: KubeObject } | { refusal: string }> {
  const { namespaced, ...ref } = await cluster.client.resolveKind(object.apiVersion, object.kind);
  const fields = authored(object);
  const ownMetadata = Object.entries(object.metadata).filter(([key]) => !IDENTITY.includes(key));
  const body = { ...fields, metadata: { ...Object.fromEntries(ownMetadata), name: TRIAL_NAME } };
  const path = `${pathOf({ ...ref, ...(namespaced && { namespace }) })}?dryRun=All&fieldValidation=Strict`;
  const answer = await cluster.client.raw('POST', path, { body, signal });
  if (answer.code < 300) return { stored: normalized(JSON.parse(answer.body) as KubeObject) };
  const { message = '' } = JSON.parse(answer.body) as { message?: string };
  const refusal = message.replaceAll(TRIAL_NAME, object.metadata.name);
  if (REFUSALS.includes(answer.code)) return { refusal };
  throw new DryRunError(refusal);
}

/** The dry run failed for a reason that is not in the manifest, and may pass. */
export class DryRunError extends Error {}

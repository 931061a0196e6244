// Live objects as manifests from which they can be created again.
import { isDeepStrictEqual } from 'node:util';
import { growFamily, isProvisioned, namespacesOf, uidOf, workloadObjects } from './family.ts';
import type { Checkpoint, SavedObject, WorkspaceRecord } from './ledger.ts';
import type { ApiObject, Located, ObjectApi } from './object-api.ts';

/** What other objects need comes first. */
const CREATED_FIRST = [
  'Namespace',
  'CustomResourceDefinition',
  'PriorityClass',
  'StorageClass',
  'ServiceAccount',
  'ConfigMap',
  'Secret',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Service',
];
const FINAL_CONDITIONS: Readonly<Record<string, readonly string[]>> = {
  Job: ['Complete', 'Failed'],
  CertificateSigningRequest: ['Approved', 'Denied', 'Failed'],
};
const BINDING_ANNOTATION = /^pv\.kubernetes\.io\/b|^kubernetes\.io\/service-account\.uid$/;
const JOB_UID_LABEL = /(^|\/)controller-uid$/;

type Fields = Record<string, unknown>;
type Condition = Readonly<Record<'type' | 'status', string>>;

const without = (fields: Fields | undefined, pattern: RegExp): Fields =>
  Object.fromEntries(Object.entries(fields ?? {}).filter(([key]) => !pattern.test(key)));

/** Drops what the cluster assigned, and would refuse to be given. */
function specOf({ kind, metadata, spec = {} }: ApiObject): Fields {
  if (kind === 'Service' && spec['clusterIP'] !== 'None') return without(spec, /^clusterIPs?$/);
  if (kind === 'Pod') return without(spec, /^ephemeralContainers$/);
  if (kind === 'PersistentVolume') return without(spec, /^claimRef$/);
  if (kind === 'PersistentVolumeClaim' && metadata.annotations?.['pv.kubernetes.io/bound-by-controller'])
    return without(spec, /^volumeName$/);
  if (kind !== 'Job' || spec['manualSelector']) return spec;
  const template = spec['template'] as { metadata?: { labels?: Fields } };
  const labels = without(template.metadata?.labels, JOB_UID_LABEL);
  return { ...without(spec, /^selector$/), template: { ...template, metadata: { ...template.metadata, labels } } };
}

export function manifestOf(object: ApiObject): SavedObject['manifest'] {
  const { name, namespace, labels, annotations } = object.metadata;
  const isToken = (object as { type?: string }).type === 'kubernetes.io/service-account-token';
  return {
    ...without({ ...object }, isToken ? /^(status|data)$/ : /^status$/),
    kind: object.kind,
    metadata: {
      name,
      ...(namespace ? { namespace } : {}),
      labels: object.kind === 'Job' ? without(labels, JOB_UID_LABEL) : { ...labels },
      annotations: without(annotations, BINDING_ANNOTATION),
    },
    ...(object.spec ? { spec: specOf(object) } : {}),
  };
}

/** It has reached a state that it never leaves. */
function hasEnded({ kind, status = {} }: ApiObject): boolean {
  if (kind === 'Pod') return ['Succeeded', 'Failed'].includes(status['phase'] as string);
  const final = FINAL_CONDITIONS[kind];
  if (!final) return false;
  return ((status['conditions'] ?? []) as Condition[]).some((one) => final.includes(one.type) && one.status === 'True');
}

export const isPlaced = ({ object }: Located): boolean =>
  object.kind === 'Pod' && object.spec?.['nodeName'] !== undefined && !hasEnded(object);

export function podsOf(workload: Located, candidates: readonly Located[]): NonNullable<SavedObject['pods']> {
  const { members } = growFamily(new Set([uidOf(workload)]), candidates);
  return members
    .filter((one) => isPlaced(one) && !one.object.metadata.deletionTimestamp)
    .map(({ object: { spec, status } }) => ({
      node: spec!['nodeName'] as string,
      isReady: ((status?.['conditions'] ?? []) as Condition[]).some(
        (one) => one.type === 'Ready' && one.status === 'True',
      ),
    }));
}

function managersOf({ metadata: { managedFields = [] } }: ApiObject): unknown[] | undefined {
  const managers = managedFields.filter(({ subresource }) => subresource !== 'status');
  return managers.some(({ operation }) => operation === 'Apply') ? managers : undefined;
}

/** Not something that a controller or provisioner would create again. */
const isTopLevel = ({ object }: Located): boolean =>
  !object.metadata.ownerReferences?.length && !object.metadata.deletionTimestamp && !isProvisioned(object);

/** A Deployment follows its ReplicaSets, which it adopts: they are its rollout history. */
export async function saveObjects(
  api: ObjectApi,
  record: WorkspaceRecord,
  live: readonly Located[],
): Promise<SavedObject[]> {
  const topLevel = live.filter(isTopLevel);
  const dependents = await workloadObjects(api, namespacesOf(topLevel));
  const objects = topLevel.flatMap((one) => {
    const history = (one.object.kind === 'Deployment' ? dependents : [])
      .filter(({ object }) => object.kind === 'ReplicaSet' && object.metadata.labels?.['pod-template-hash'])
      .filter(({ object }) => object.metadata.ownerReferences?.some(({ uid }) => uid === uidOf(one)))
      .map(({ path, object }) => ({ path, object: { ...object, apiVersion: 'apps/v1' } }));
    const whileStopped = record.created[uidOf(one)]?.whileStopped ?? [];
    return [...history, one].map((saved) => ({
      path: saved.path,
      uid: uidOf(saved),
      whileStopped,
      volume: saved.object.spec?.['volumeName'] as string | undefined,
      hasEnded: hasEnded(saved.object),
      pods: saved === one ? podsOf(one, dependents) : undefined,
      managers: managersOf(saved.object),
      manifest: manifestOf(saved.object),
    }));
  });
  return inCreationOrder(objects);
}

export function inCreationOrder(objects: readonly SavedObject[]): SavedObject[] {
  const rank = ({ manifest }: SavedObject): number =>
    CREATED_FIRST.includes(manifest.kind) ? CREATED_FIRST.indexOf(manifest.kind) : CREATED_FIRST.length;
  return [...objects].sort((a, b) => rank(a) - rank(b));
}

/** Created while a component was stopped that is still stopped: it never got that component's attention. */
export const isWaiting = ({ whileStopped }: SavedObject, { stopped }: Checkpoint): boolean =>
  whileStopped.some((id) => stopped.includes(id));

/** A Pod, or a workload whose Pods do. */
const mounts = ({ metadata, spec = {} }: ApiObject, claim: ApiObject): boolean =>
  metadata.namespace === claim.metadata.namespace &&
  JSON.stringify(spec).includes(`"claimName":"${claim.metadata.name}"`);

/** The objects to delete on the way back to a checkpoint: new ones, and changed ones, which are created again. */
export function outdatedObjects(
  live: readonly Located[],
  checkpoint: Checkpoint,
  stale: ReadonlySet<string>,
): Located[] {
  const changed = live.filter((one) => {
    const { path, object } = one;
    if (object.metadata.deletionTimestamp || stale.has(uidOf(one))) return true;
    if (object.metadata.ownerReferences?.length || isProvisioned(object)) return false;
    if (!checkpoint.objects) return !checkpoint.paths.includes(path);
    const saved = checkpoint.objects.find((candidate) => candidate.path === path);
    if (!saved) return true;
    // What holds objects or data is not worth losing them for.
    if (['Namespace', 'CustomResourceDefinition'].includes(object.kind)) return false;
    if (object.kind.startsWith('PersistentVolume') && saved.uid === uidOf(one)) return false;
    if (hasEnded(object) && saved.hasEnded === false) return true;
    return isWaiting(saved, checkpoint) || !isDeepStrictEqual(saved.manifest, manifestOf(object));
  });
  // A claim is not deleted while a Pod uses it.
  const claims = changed.filter(({ object }) => object.kind === 'PersistentVolumeClaim');
  const isInTheWay = (one: Located): boolean =>
    checkpoint.objects !== undefined && isTopLevel(one) && claims.some(({ object }) => mounts(one.object, object));
  const outdated = live.filter((one) => changed.includes(one) || isInTheWay(one));
  const remaining = live.filter((one) => !outdated.includes(one));
  const unclaimed = remaining.filter(
    ({ object }) =>
      isProvisioned(object) &&
      !checkpoint.paths.includes(`/api/v1/persistentvolumes/${object.metadata.name}`) &&
      !remaining.some((claim) => claim.object.spec?.['volumeName'] === object.metadata.name),
  );
  return [...outdated, ...unclaimed];
}

// Live objects as manifests from which they can be created again.
import { familyOf, isProvisioned, namespacesOf, uidOf, workloadObjects, type Known } from './family.ts';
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

function manifestOf(object: ApiObject): SavedObject['manifest'] {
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

const isPlaced = ({ object: { kind, spec, status } }: Located): boolean =>
  kind === 'Pod' && spec?.['nodeName'] !== undefined && !['Succeeded', 'Failed'].includes(status?.['phase'] as string);

export function podsOf(
  workload: Located,
  candidates: readonly Located[],
  known: Known,
): NonNullable<SavedObject['pods']> {
  return familyOf([workload], candidates, known)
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
  const topLevel = live.filter((one) => isTopLevel(one) && !record.created[uidOf(one)]?.isLeaving);
  const dependents = await workloadObjects(api, namespacesOf(topLevel));
  const objects = topLevel.flatMap((one) => {
    const history = (one.object.kind === 'Deployment' ? familyOf([one], dependents, record) : [])
      .filter(({ object }) => object.kind === 'ReplicaSet' && object.metadata.labels?.['pod-template-hash'])
      .map(({ path, object }) => ({ path, object: { ...object, apiVersion: 'apps/v1' } }));
    const whileStopped = record.created[uidOf(one)]?.whileStopped ?? [];
    return [...history, one].map((saved) => ({
      path: saved.path,
      uid: uidOf(saved),
      whileStopped,
      volume: saved.object.spec?.['volumeName'] as string | undefined,
      pods: saved === one ? podsOf(one, dependents, record) : undefined,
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

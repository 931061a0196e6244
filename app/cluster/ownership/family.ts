// What descends from the objects that a workspace created.
import { hasLabels } from '../../base/k8s/label-selector.ts';
import { objectPath } from './api-path.ts';
import type { WorkspaceRecord } from './ledger.ts';
import { contentsOf } from './namespace-contents.ts';
import { unless, type ApiObject, type Located, type ManagedFields, type ObjectApi } from './object-api.ts';

const MAX_DEPTH = 5;
/** What the built-in controllers create for an object of each kind. */
const CHILD_KINDS: Readonly<Record<string, readonly string[]>> = {
  Deployment: ['ReplicaSet'],
  ReplicaSet: ['Pod'],
  ReplicationController: ['Pod'],
  StatefulSet: ['Pod', 'ControllerRevision'],
  DaemonSet: ['Pod', 'ControllerRevision'],
  CronJob: ['Job'],
  Job: ['Pod'],
  Service: ['EndpointSlice'],
  Endpoints: ['EndpointSlice'],
  Pod: ['PersistentVolumeClaim'],
};
const COLLECTIONS = {
  ReplicaSet: '/apis/apps/v1/namespaces/*/replicasets',
  Job: '/apis/batch/v1/namespaces/*/jobs',
  Pod: '/api/v1/namespaces/*/pods',
  ControllerRevision: '/apis/apps/v1/namespaces/*/controllerrevisions',
  EndpointSlice: '/apis/discovery.k8s.io/v1/namespaces/*/endpointslices',
  PersistentVolumeClaim: '/api/v1/namespaces/*/persistentvolumeclaims',
} as const;
/** k3s and MicroK8s run the controllers in a program of their own. */
const CONTROLLER_MANAGERS = new Set(['kube-controller-manager', 'k3s', 'kubelite']);
/** The field managers of the tools that people use. */
const PERSON = /^(kubectl|helm)/;
const CUSTOM_API_VERSION = /^[^/]*\.[^/]*(?<!\.k8s\.io)\//;

type ChildKind = keyof typeof COLLECTIONS;
export type Known = Pick<WorkspaceRecord, 'created' | 'foreign'>;

export const uidOf = ({ object }: Located): string => object.metadata.uid;
export const namespacesOf = (objects: readonly Located[]): string[] => [
  ...new Set(objects.flatMap(({ object }) => object.metadata.namespace ?? [])),
];
export const distinct = (objects: readonly Located[]): Located[] => [
  ...new Map(objects.map((one) => [uidOf(one), one])).values(),
];
export const isOwnedBy = ({ metadata }: ApiObject, owner: ApiObject): boolean =>
  metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid) ?? false;

/** Its content, as opposed to its labels and status, was written by such authors alone. */
function isWrittenBy(isAuthor: (entry: ManagedFields) => boolean, { metadata }: ApiObject): boolean {
  const { managedFields = [] } = metadata;
  const authors = managedFields.filter(
    ({ subresource, fieldsV1 = {} }) =>
      !subresource && Object.keys(fieldsV1).some((field) => field !== 'f:metadata' && field !== 'f:status'),
  );
  return authors.length > 0 && authors.every(isAuthor);
}

const isBuiltInController = ({ manager = '' }: ManagedFields): boolean => CONTROLLER_MANAGERS.has(manager);

/** An operator has no known name. It writes the content and the owner reference; one that adopts writes only the latter. */
const isOperator = ({ manager = '', fieldsV1 }: ManagedFields): boolean =>
  !PERSON.test(manager) && fieldsV1?.['f:metadata']?.['f:ownerReferences'] !== undefined;

const customOwnersOf = ({ metadata: { ownerReferences = [] } }: ApiObject): string[] =>
  ownerReferences.filter(({ apiVersion }) => CUSTOM_API_VERSION.test(apiVersion)).map(({ uid }) => uid);

/** Somebody else may have prepared an object for a controller to find, or an earlier owner may have left it. */
function isNewFor(child: ApiObject, owner: ApiObject, { foreign = [] }: Known): boolean {
  return (
    child.metadata.namespace === owner.metadata.namespace &&
    child.metadata.creationTimestamp! >= owner.metadata.creationTimestamp! &&
    !foreign.includes(child.metadata.uid)
  );
}

/** An owner reference proves nothing: a controller also adopts what matches its selector. */
export function isMadeFor(child: ApiObject, owner: ApiObject, known: Known): boolean {
  if (!isNewFor(child, owner, known)) return false;
  // What an operator keeps in a volume is unknown.
  if (customOwnersOf(child).includes(owner.metadata.uid))
    return child.kind !== 'PersistentVolumeClaim' && isWrittenBy(isOperator, child);
  const { name, generateName = name } = child.metadata;
  const isExpected = CHILD_KINDS[owner.kind]?.includes(child.kind) ?? false;
  return isExpected && generateName.startsWith(`${owner.metadata.name}-`) && isWrittenBy(isBuiltInController, child);
}

/** The workspace created it, or a controller did for one of the workspace's objects. */
export async function isOwn(api: ObjectApi, known: Known, object: ApiObject, depth = 0): Promise<boolean> {
  if (object.metadata.uid in known.created) return true;
  if (depth >= MAX_DEPTH) return false;
  for (const reference of object.metadata.ownerReferences ?? []) {
    const owner = await api.ownerOf(object, reference);
    if (owner && isMadeFor(object, owner, known) && (await isOwn(api, known, owner, depth + 1))) return true;
  }
  return false;
}

/** The recorded objects that still exist, oldest first. */
export async function liveObjects(api: ObjectApi, { created }: Known): Promise<Located[]> {
  const found = await Promise.all(
    Object.entries(created).map(async ([uid, { path }]) => {
      const object = await api.get(path);
      return object?.metadata.uid === uid ? [{ path, object }] : [];
    }),
  );
  return found.flat();
}

async function listKinds(
  api: ObjectApi,
  namespaces: readonly string[],
  kinds: readonly ChildKind[],
  options?: { metadataOnly: boolean },
): Promise<Located[]> {
  const lists = namespaces.flatMap((namespace) =>
    kinds.map((kind) => api.list(COLLECTIONS[kind].replace('*', namespace), kind, options).catch(unless('http-403'))),
  );
  return (await Promise.all(lists)).flatMap((list) => list ?? []);
}

/** The Pods of these namespaces, and the objects that stand between them and a workload. */
export const workloadObjects = (api: ObjectApi, namespaces: readonly string[]): Promise<Located[]> =>
  listKinds(api, namespaces, ['ReplicaSet', 'Job', 'Pod']);

/** What may descend from these objects, or have been adopted by them. */
export async function possibleChildren(api: ObjectApi, owners: readonly Located[]): Promise<Located[]> {
  const builtIn = await listKinds(api, namespacesOf(owners), Object.keys(COLLECTIONS) as ChildKind[]);
  // A custom resource may own objects of any kind.
  const custom = owners.filter(({ object }) => CUSTOM_API_VERSION.test(object.apiVersion ?? ''));
  const contents = namespacesOf(custom).map((namespace) => contentsOf(api, namespace).catch((): Located[] => []));
  const owned = (await Promise.all(contents)).flat().filter(({ object }) => customOwnersOf(object).length > 0);
  return distinct([...(await stillThere(api, owned)), ...builtIn]);
}

/** Whole, and as they are now. */
export async function stillThere(api: ObjectApi, objects: readonly Located[]): Promise<Located[]> {
  const found = objects.map(async (one): Promise<Located[]> => {
    const object = await api.get(one.path);
    return object?.metadata.uid === uidOf(one) ? [{ path: one.path, object }] : [];
  });
  return (await Promise.all(found)).flat();
}

/** Call it before a workload is created. @returns the objects of others that have no owner, which it may adopt */
export async function adoptable(api: ObjectApi, namespace: string, { created }: Known): Promise<Located[]> {
  const kinds = ['ReplicaSet', 'Job', 'Pod', 'ControllerRevision', 'PersistentVolumeClaim'] as const;
  const objects = await listKinds(api, [namespace], kinds, { metadataOnly: true });
  return objects.filter((one) => !one.object.metadata.ownerReferences?.length && !(uidOf(one) in created));
}

export const isWorkloadResource = (resource: string): boolean =>
  /^(deployments|replicasets|replicationcontrollers|statefulsets|daemonsets|cronjobs|jobs)$/.test(resource);

/** The candidates that are among the roots, or descend from one. */
export function familyOf(roots: readonly Located[], candidates: readonly Located[], known: Known): Located[] {
  const family = new Map(roots.map((one) => [uidOf(one), one.object]));
  const descends = ({ object }: Located): boolean =>
    (object.metadata.ownerReferences ?? []).some(({ uid }) => {
      const owner = family.get(uid);
      return owner !== undefined && (object.metadata.uid in known.created || isMadeFor(object, owner, known));
    });
  for (let size = -1; size !== family.size;) {
    size = family.size;
    for (const one of candidates) if (descends(one)) family.set(uidOf(one), one.object);
  }
  return candidates.filter((one) => family.has(uidOf(one)));
}

/** The Pods, ReplicaSets and Jobs of a workload, which lose their owner reference if it is deleted with orphans. */
export async function dependentsOf(api: ObjectApi, owner: Located, known: Known): Promise<Located[]> {
  if (!CHILD_KINDS[owner.object.kind]?.some((kind) => ['ReplicaSet', 'Job', 'Pod'].includes(kind))) return [];
  return familyOf([owner], await workloadObjects(api, namespacesOf([owner])), known);
}

/** The claims that were made for StatefulSets, and the volumes that were provisioned for claims. */
export async function storageOf(api: ObjectApi, objects: readonly Located[], known: Known): Promise<Located[]> {
  const ofKind = (kind: string): Located[] => objects.filter(({ object }) => object.kind === kind);
  const claims = (await Promise.all(ofKind('StatefulSet').map(({ object }) => claimsOf(api, object, known)))).flat();
  const volumes = [...ofKind('PersistentVolumeClaim'), ...claims].map(({ object }) => volumeOf(api, object));
  return [...claims, ...(await Promise.all(volumes)).flat()];
}

export const isProvisioned = ({ metadata }: ApiObject): boolean =>
  metadata.annotations?.['pv.kubernetes.io/provisioned-by'] !== undefined;

/** A provisioner names the volume after the claim that it was made for. */
export const provisionedName = (claim: ApiObject): string => `pvc-${claim.metadata.uid}`;

async function claimsOf(api: ObjectApi, set: ApiObject, known: Known): Promise<Located[]> {
  const templates = (set.spec?.['volumeClaimTemplates'] ?? []) as readonly ApiObject[];
  if (templates.length === 0) return [];
  const prefixes = templates.map((template) => `${template.metadata.name}-${set.metadata.name}-`);
  const { matchLabels } = set.spec?.['selector'] as { matchLabels?: Record<string, string> };
  const claims = await listKinds(api, [set.metadata.namespace!], ['PersistentVolumeClaim']);
  return claims.filter(
    ({ object: claim }) =>
      prefixes.includes(claim.metadata.name.replace(/\d+$/, '')) &&
      hasLabels(claim.metadata.labels, matchLabels) &&
      isNewFor(claim, set, known) &&
      isWrittenBy(isBuiltInController, claim),
  );
}

async function volumeOf(api: ObjectApi, claim: ApiObject): Promise<Located[]> {
  const path = objectPath('/api/v1/persistentvolumes', provisionedName(claim));
  const object = await api.get(path).catch(unless('http-403'));
  return object ? [{ path, object }] : [];
}

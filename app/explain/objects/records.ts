import { describeObject } from '../../cluster/descriptions/index.ts';
import { Members } from '../../cluster/descriptions/members.ts';
import { WANTED_KINDS } from '../../cluster/descriptions/wanted.ts';
import type { StoredRecord } from '../../contracts/explain/records.ts';
import type { Scope } from '../../contracts/explain/scope.ts';
import type { CertificateSigningRequest, KubeObject, Stored } from '../../contracts/k8s/index.ts';
import { isInScope } from '../../shared/namespaces.ts';
import type { ObjectCache } from './object-cache.ts';
import { refOf, type ObjectSource } from './object-source.ts';

const DRAWN_ELSEWHERE = new Set(['Pod', 'Node', ...WANTED_KINDS.map(({ kind }) => kind)]);
const MADE_BY_KUBERNETES = new Set([
  'Event',
  'Endpoints',
  'EndpointSlice',
  'Lease',
  'ConfigMap/kube-root-ca.crt',
  'ServiceAccount/default',
]);
/** kind installs its network and storage with kubectl, as a person would. */
const INSTALLED_BY_KIND = /^StorageClass\/standard$|\/(kindnet|local-path-.*)$/;
const LEASE_NAMESPACES = ['kube-system', 'kube-node-lease'];

/**
 * What people have asked for, besides workloads, Services and claims.
 * @param named a step's subject: what it names as `KIND/NAME` or `KIND/*` is listed whoever made it
 * @param unwatched further objects, which the source lacks
 */
export function storedRecords(
  source: ObjectSource,
  scope: Scope,
  named: readonly string[] = [],
  unwatched: readonly Stored<KubeObject>[] = [],
): StoredRecord[] {
  const members = new Members(source);
  const isNamed = ({ kind, metadata }: Stored<KubeObject>): boolean =>
    named.includes(`${kind}/${metadata.name}`) || named.includes(`${kind}/*`);
  return [...source.all(), ...unwatched]
    .filter(({ kind }) => !DRAWN_ELSEWHERE.has(kind))
    .filter((object) => isNamed(object) || wasAskedFor(object, scope))
    .sort((a, b) => (ageKey(a) < ageKey(b) ? -1 : 1))
    .map((object) => ({
      ref: refOf(object),
      resourceVersion: object.metadata.resourceVersion,
      ...describeObject(object, members),
    }));
}

/** Leases are not watched, so the named ones are read. Without an API server they are left out. */
export async function presentRecords(
  cache: ObjectCache,
  scope: Scope,
  named: readonly string[] = [],
): Promise<StoredRecord[]> {
  await cache.sync();
  const names = named.flatMap((entry) => /^Lease\/([\w.-]+)$/.exec(entry)?.[1] ?? []);
  const reads = names.flatMap((name) =>
    LEASE_NAMESPACES.map((namespace) => cache.read({ kind: 'Lease', namespace, name })),
  );
  const leases = (await Promise.allSettled(reads)).flatMap((read) => (read.status === 'fulfilled' && read.value) || []);
  return storedRecords(cache, scope, named, leases);
}

/** The present and a replay list objects in different orders. */
function ageKey({ kind, metadata }: Stored<KubeObject>): string {
  return [metadata.creationTimestamp, kind, metadata.namespace, metadata.name].join(' ');
}

/** Whether a person made it, as opposed to Kubernetes or the cluster's installer. */
export function wasAskedFor(object: Stored<KubeObject>, scope: Scope): boolean {
  const { kind, metadata } = object;
  if (metadata.ownerReferences?.length) return false;
  // Helm's history would crowd out what the chart made.
  if (kind === 'Secret' && metadata.labels?.['owner'] === 'helm' && metadata.labels['status'] !== 'deployed')
    return false;
  if (MADE_BY_KUBERNETES.has(kind) || MADE_BY_KUBERNETES.has(`${kind}/${metadata.name}`)) return false;
  if (metadata.namespace) return isInScope(metadata.namespace, scope, kind);
  if (INSTALLED_BY_KIND.test(`${kind}/${metadata.name}`)) return false;
  // A request names who made it, and may have no managed fields.
  const requester = kind === 'CertificateSigningRequest' && (object as CertificateSigningRequest).spec?.username;
  if (requester && !/^system:(node|bootstrap):/.test(requester)) return true;
  // Hundreds of objects without a namespace come with the cluster.
  return metadata.managedFields?.some(({ manager }) => manager?.startsWith('kubectl')) ?? false;
}

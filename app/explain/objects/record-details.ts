// The one line that a stored object's card adds when a step is about it.
import type { ConfigMap, Ingress, KubeObject, Lease, RoleBinding, StorageClass } from '../../contracts/k8s/index.ts';

const MAX_ENTRIES = 3;
const MAX_VALUE_LENGTH = 24;

function listed(entries: readonly string[]): string {
  const more = entries.length > MAX_ENTRIES ? [`${entries.length - MAX_ENTRIES} more`] : [];
  return [...entries.slice(0, MAX_ENTRIES), ...more].join(', ');
}

function ofConfigMap({ data = {} }: ConfigMap): string {
  const isShort = (value: string): boolean => value.length <= MAX_VALUE_LENGTH && !value.includes('\n');
  return listed(Object.entries(data).map(([key, value]) => (isShort(value) ? `${key}=${value}` : key)));
}

function ofIngress({ spec }: Ingress): string {
  const hosts = listed((spec?.rules ?? [{}]).map(({ host }) => host ?? 'any host'));
  return spec?.tls?.length ? `${hosts}, asks for TLS` : hosts;
}

/** A component's identity is its host's name and a random id. */
function ofLease({ spec }: Lease): string {
  return spec?.holderIdentity ? `held by ${spec.holderIdentity.split('_')[0]}` : 'held by nobody';
}

function ofBinding({ roleRef, subjects = [] }: RoleBinding): string {
  return `grants ${roleRef.name} to ${listed(subjects.map(({ name }) => name)) || 'nobody'}`;
}

function ofStorageClass({ metadata, reclaimPolicy }: StorageClass): string {
  const isDefault = metadata?.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true';
  return `${isDefault ? 'default, ' : ''}reclaim policy ${reclaimPolicy}`;
}

const DETAILS = new Map<string, (object: never) => string>([
  ['v1 ConfigMap', ofConfigMap],
  ['networking.k8s.io/v1 Ingress', ofIngress],
  ['coordination.k8s.io/v1 Lease', ofLease],
  ['rbac.authorization.k8s.io/v1 RoleBinding', ofBinding],
  ['rbac.authorization.k8s.io/v1 ClusterRoleBinding', ofBinding],
  ['storage.k8s.io/v1 StorageClass', ofStorageClass],
]);

export function lackOf(object: KubeObject): string | undefined {
  const isIngress = object.apiVersion === 'networking.k8s.io/v1' && object.kind === 'Ingress';
  return isIngress && !(object as Ingress).status?.loadBalancer?.ingress?.length ? 'has no address' : undefined;
}

export function detailOf(object: KubeObject): string | undefined {
  return DETAILS.get(`${object.apiVersion} ${object.kind}`)?.(object as never);
}

// What the map, the band, Objects and the inspector say about an object.
import { qualifiedKind } from '../../base/k8s/qualified-kind.ts';
import type { ObjectDescription } from '../../contracts/explain/health.ts';
import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import { wantedStatus } from '../../shared/diagram/wanted-status.ts';
import { describeBinding, describeRole, describeSigningRequest } from './access.ts';
import { describeByConditions } from './conditions.ts';
import { describeConfigMap, describeLease, describeSecret } from './configuration.ts';
import { describeFluxObject } from './flux.ts';
import {
  describeLimitRange,
  describeNamespace,
  describePriorityClass,
  describeQuota,
  describeRuntimeClass,
} from './limits.ts';
import type { Members } from './members.ts';
import { describeIngress, describeNetworkPolicy } from './network.ts';
import { describeNode } from './node.ts';
import { describePod } from './pod.ts';
import { compareReplicationController } from './replicas.ts';
import { describeStorageClass, describeVolume } from './storage.ts';
import { WANTED_KINDS, type WantedKind } from './wanted.ts';
import { stateless } from './words.ts';

type Describe = (object: never, members: Members) => ObjectDescription;

/** To describe another kind, add its function here. */
const DESCRIPTIONS = new Map<string, Describe>([
  ...WANTED_KINDS.map(
    ({ kind, group, compare }) => [group ? `${kind}.${group}` : kind, byComparison(kind, compare)] as const,
  ),
  ['ReplicationController', byComparison('ReplicationController', compareReplicationController)],
  ['Pod', describePod],
  ['Node', describeNode],
  ['Namespace', describeNamespace],
  ['ConfigMap', describeConfigMap],
  ['Secret', describeSecret],
  ['LimitRange', describeLimitRange],
  ['ResourceQuota', describeQuota],
  ['PersistentVolume', describeVolume],
  ['StorageClass.storage.k8s.io', describeStorageClass],
  ['PriorityClass.scheduling.k8s.io', describePriorityClass],
  ['RuntimeClass.node.k8s.io', describeRuntimeClass],
  ['Lease.coordination.k8s.io', describeLease],
  ['Ingress.networking.k8s.io', describeIngress],
  ['NetworkPolicy.networking.k8s.io', describeNetworkPolicy],
  ['Role.rbac.authorization.k8s.io', describeRole],
  ['ClusterRole.rbac.authorization.k8s.io', describeRole],
  ['RoleBinding.rbac.authorization.k8s.io', describeBinding],
  ['ClusterRoleBinding.rbac.authorization.k8s.io', describeBinding],
  ['CertificateSigningRequest.certificates.k8s.io', describeSigningRequest],
  ['GitRepository.source.toolkit.fluxcd.io', describeFluxObject],
  ['Kustomization.kustomize.toolkit.fluxcd.io', describeFluxObject],
]);

export function describeObject(object: Stored<KubeObject>, members: Members): ObjectDescription {
  if (object.metadata.deletionTimestamp) return { health: 'terminating', status: 'Terminating' };
  return (DESCRIPTIONS.get(qualifiedKind(object)) ?? describeByConditions)(object as never, members);
}

function byComparison(kind: string, compare: WantedKind['compare']): Describe {
  return (object, members) => {
    const comparison = compare(object, members);
    // What cannot be listed must not be counted as absent.
    if (!members.knows(kind === 'Service' ? 'EndpointSlice' : 'Pod')) return stateless(comparison.wanted);
    const { note, details = [], replicas, state } = comparison;
    const { health, rules = [], ...words } = wantedStatus(kind, comparison);
    return {
      health: replicas === 0 && state === 'met' ? 'idle' : health,
      ...words,
      rules: [...rules, ...(note ? [note] : []), ...details],
    };
  };
}

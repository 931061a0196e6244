import type { Scope } from '../../contracts/explain/scope.ts';
import { isInScope } from '../../shared/namespaces.ts';
import type { ClusterRoleBinding, KubeObject, PersistentVolume, Secret, Stored } from '../../contracts/k8s/index.ts';
import { qualifiedKind } from '../../base/k8s/qualified-kind.ts';
import { wasAskedFor } from '../objects/records.ts';

const BOOKKEEPING_KINDS = new Set([
  'Event',
  'Endpoints',
  'EndpointSlice.discovery.k8s.io',
  'ControllerRevision.apps',
  'PodMetrics.metrics.k8s.io',
]);
const PLACES = new Set(['Namespace', 'Node']);
const BUILT_IN_SUBJECT = /^(system:|kubeadm:|kube-apiserver)/;

/** Whether an object is drawn for its own sake. Others appear only when one of these refers to them. */
export function isShown(object: Stored<KubeObject>, scope: Scope): boolean {
  const kind = qualifiedKind(object);
  const { namespace } = object.metadata;
  if (BOOKKEEPING_KINDS.has(kind)) return false;
  if (namespace) return isInScope(namespace, scope, object.kind) && (scope.showSystem || !isAutomatic(object));

  if (kind === 'PersistentVolume') {
    const claimNamespace = (object as PersistentVolume).spec?.claimRef?.namespace;
    return !claimNamespace || isInScope(claimNamespace, scope);
  }
  if (kind === 'ClusterRoleBinding.rbac.authorization.k8s.io') {
    const { subjects = [] } = object as Stored<ClusterRoleBinding>;
    if (BUILT_IN_SUBJECT.test(object.metadata.name)) return false;
    return subjects.some((subject) =>
      subject.namespace
        ? isInScope(subject.namespace, scope)
        : !scope.namespace && !BUILT_IN_SUBJECT.test(subject.name),
    );
  }
  const isCustomResource = kind.includes('.') && !kind.endsWith('.k8s.io');
  // The map sends the learner here for the cards that it has no room for.
  const hasCard = !PLACES.has(kind) && wasAskedFor(object, scope);
  return hasCard || (isCustomResource && !scope.namespace);
}

/** What Kubernetes or Helm puts into the learner's namespaces unasked. */
export function isAutomatic(object: Stored<KubeObject>): boolean {
  const { name, namespace } = object.metadata;
  if (object.kind === 'ServiceAccount') return name === 'default';
  if (object.kind === 'ConfigMap') return name === 'kube-root-ca.crt';
  if (object.kind === 'Service') return name === 'kubernetes' && namespace === 'default';
  return object.kind === 'Secret' && (object as Secret).type === 'helm.sh/release.v1';
}

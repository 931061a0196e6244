import type { KubeObject, Stored } from '../../../contracts/k8s/index.ts';
import type { ObjectSource } from '../../objects/object-source.ts';
import { qualifiedKind } from '../../../base/k8s/qualified-kind.ts';
import type { Link } from './link.ts';
import { cronJobLinks, podLinks, templateLinks } from './pods.ts';
import { autoscalerLinks, bindingLinks, policyLinks } from './policies.ts';
import { gatewayLinks, ingressLinks, routeLinks } from './routes.ts';
import { serviceLinks } from './services.ts';
import { claimLinks, snapshotLinks } from './storage.ts';

/** To draw another kind's references, add its function here. Owner references need none. */
const LINKS: Readonly<Record<string, (object: never, source: ObjectSource) => Link[]>> = {
  Pod: podLinks,
  Service: serviceLinks,
  PersistentVolumeClaim: claimLinks,
  'Deployment.apps': templateLinks,
  'StatefulSet.apps': templateLinks,
  'DaemonSet.apps': templateLinks,
  'Job.batch': templateLinks,
  'CronJob.batch': cronJobLinks,
  'Ingress.networking.k8s.io': ingressLinks,
  'NetworkPolicy.networking.k8s.io': policyLinks,
  'Gateway.gateway.networking.k8s.io': gatewayLinks,
  'HTTPRoute.gateway.networking.k8s.io': routeLinks,
  'GRPCRoute.gateway.networking.k8s.io': routeLinks,
  'HorizontalPodAutoscaler.autoscaling': autoscalerLinks,
  'PodDisruptionBudget.policy': policyLinks,
  'RoleBinding.rbac.authorization.k8s.io': bindingLinks,
  'ClusterRoleBinding.rbac.authorization.k8s.io': bindingLinks,
  'VolumeSnapshot.snapshot.storage.k8s.io': snapshotLinks,
};

export const LINKING_KINDS = Object.keys(LINKS);

export function linksOf(object: Stored<KubeObject>, source: ObjectSource): Link[] {
  const { ownerReferences = [], namespace, deletionTimestamp } = object.metadata;
  const owners = ownerReferences.map(({ apiVersion, kind, name }): Link => ({
    relation: 'owns',
    target: { apiVersion, kind, namespace, name },
    isIncoming: true,
  }));
  const links = [...owners, ...(LINKS[qualifiedKind(object)]?.(object as never, source) ?? [])];
  // An object that is being deleted often outlives what it refers to.
  return deletionTimestamp ? links.map((link) => ({ ...link, isOptional: true })) : links;
}

// What an object needs by name: the graph's links, and the references that the graph does not draw.
import type { References } from '../../cluster/ownership/dependents.ts';
import type { CronJob, KubeObject, PodSpec, StatefulSet, Stored } from '../../contracts/k8s/index.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import { LINKING_KINDS, linksOf } from './links/index.ts';
import { linkTo, linkToClusterObject, type Link } from './links/link.ts';
import { specLinks } from './links/pods.ts';

/** With no other object in view, a selector matches nothing and no link is left out for the picture's sake. */
export const NO_OBJECTS: ObjectSource = {
  all: () => [],
  list: () => [],
  get: () => undefined,
  knows: () => false,
  cells: () => ({}),
};

export const REFERENCES: References = {
  kinds: [...LINKING_KINDS, 'ReplicaSet.apps', 'ReplicationController', 'ServiceAccount'],
  namedBy(found) {
    const isRolloutHistory = found.kind === 'ReplicaSet' && found.metadata.ownerReferences && !found.spec?.['replicas'];
    if (isRolloutHistory) return [];
    const object = found as Stored<KubeObject>;
    return [...linksOf(object, NO_OBJECTS), ...podSpecLinks(object), ...statefulSetLinks(object), ...pullLinks(object)]
      .filter(({ relation, isExternal }) => relation !== 'owns' && !isExternal)
      .map(({ target }) => target);
  },
};

function podSpecOf(object: KubeObject): PodSpec | undefined {
  if (object.kind === 'Pod') return (object as { spec?: PodSpec }).spec;
  if (object.kind === 'CronJob') return (object as CronJob).spec?.jobTemplate.spec?.template.spec;
  return (object as StatefulSet).spec?.template?.spec;
}

function podSpecLinks(object: KubeObject): Link[] {
  const spec = podSpecOf(object);
  return [
    ...specLinks(object, spec),
    ...linkToClusterObject('PriorityClass', spec?.priorityClassName),
    ...linkToClusterObject('RuntimeClass', spec?.runtimeClassName),
  ];
}

function statefulSetLinks(object: KubeObject): Link[] {
  const { serviceName, volumeClaimTemplates = [] } = (object as StatefulSet).spec ?? {};
  return [
    ...linkTo(object, 'uses', 'Service', serviceName),
    ...volumeClaimTemplates.flatMap(({ spec }) => linkToClusterObject('StorageClass', spec?.storageClassName)),
  ];
}

/** A ServiceAccount passes its image pull Secrets on to its Pods. */
function pullLinks(object: KubeObject): Link[] {
  const { imagePullSecrets = [] } = object as Pick<PodSpec, 'imagePullSecrets'>;
  return imagePullSecrets.flatMap(({ name }) => linkTo(object, 'uses', 'Secret', name));
}

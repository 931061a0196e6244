import { imageTagOf } from '../../cluster/map/version.ts';
import type { GraphNode } from '../../contracts/explain/graph.ts';
import type { KubeObject, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import { containersOf, podTemplateOf } from '../objects/pods.ts';
import { formatSelector, selectorOf } from '../objects/selectors.ts';
import { policiesFor } from '../why/causes/network-policies.ts';

/** A Deployment's images are on its ReplicaSets, because it can have several at once. */
const KINDS_WITH_IMAGE = new Set(['ReplicaSet', 'StatefulSet', 'DaemonSet']);

type Details = Pick<GraphNode, 'createdAt' | 'detail' | 'labels' | 'selector' | 'image' | 'containers' | 'isolation'>;

/** What a card shows besides its name and status. */
export function detailsOf(object: Stored<KubeObject>, source: ObjectSource): Details {
  const isPod = object.kind === 'Pod';
  const template = KINDS_WITH_IMAGE.has(object.kind) ? podTemplateOf(object) : undefined;
  const isolation = (['ingress', 'egress'] as const).filter(
    (direction) => isPod && policiesFor(object, direction, { objects: source }).length > 0,
  );
  return {
    createdAt: object.metadata.creationTimestamp,
    detail: variantOf(object),
    labels: object.metadata.labels,
    selector: formatSelector(selectorOf(object)) || undefined,
    image: imageTagOf(isPod ? (object as Pod).spec : template?.spec) || undefined,
    containers: isPod ? containersOf((object as Pod).spec).length : undefined,
    isolation: isolation.length > 0 ? isolation : undefined,
  };
}

function variantOf(object: Stored<KubeObject>): string | undefined {
  const revision = object.kind === 'ReplicaSet' && object.metadata.annotations?.['deployment.kubernetes.io/revision'];
  if (revision) return `rev ${revision}`;
  const type = object.kind === 'Service' && object.apiVersion === 'v1' ? (object as Service).spec?.type : undefined;
  return type === 'ClusterIP' ? undefined : type;
}

import type { Relation } from '../../../contracts/explain/graph.ts';
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { KubeObject, LabelSelector, Pod, Stored } from '../../../contracts/k8s/index.ts';
import type { ObjectSource } from '../../objects/object-source.ts';
import { matchesSelector } from '../../objects/selectors.ts';

/** A reference from one object to another. */
export interface Link {
  readonly relation: Relation;
  /** Where the relation's own verb says too little. */
  readonly verb?: string;
  readonly target: ObjectRef;
  /** Why it is broken. Not needed for a named target that does not exist: the graph finds that out. */
  readonly problem?: string;
  /** A missing target does no harm and is not drawn. */
  readonly isOptional?: boolean;
  readonly isInactive?: boolean;
  /** The target is no API object, like a user. */
  readonly isExternal?: boolean;
  /** The arrow points from the target to this object. */
  readonly isIncoming?: boolean;
}

export const VERBS: Readonly<Record<Relation, string>> = {
  owns: 'owns',
  routes: 'routes to',
  uses: 'uses',
  scales: 'scales',
  applies: 'covers',
  grants: 'binds',
};

export const withVerb = (verb: string, links: readonly Link[]): Link[] => links.map((link) => ({ ...link, verb }));

/** A link to a named object in the same namespace, or none if the field is not set. */
export function linkTo(
  from: KubeObject,
  relation: Relation,
  kind: string,
  name: string | undefined,
  isOptional = false,
): Link[] {
  return name ? [{ relation, target: { kind, namespace: from.metadata.namespace, name }, isOptional }] : [];
}

export function linkToClusterObject(kind: string, name: string | undefined, isOptional = false): Link[] {
  return name ? [{ relation: 'uses', target: { kind, name }, isOptional }] : [];
}

export function selectedPods(
  from: KubeObject,
  selector: LabelSelector | undefined,
  source: ObjectSource,
): Stored<Pod>[] {
  return source
    .list<Pod>('Pod', from.metadata.namespace)
    .filter((pod) => matchesSelector(pod.metadata.labels, selector));
}

export function noMatchingPods(from: KubeObject, relation: Relation, selector: string): Link {
  const target = { kind: 'Pod', namespace: from.metadata.namespace, name: 'No matching Pods' };
  return { relation, target, problem: `selector ${selector} matches no Pod` };
}

import type { Diagnosis, FaultMark, Flag, Problem, WhyMode } from '../explain/diagnosis.ts';
import type { NodeInside, NodePart } from '../explain/inside-node.ts';
import type { ControlPlaneInside, PodInside } from '../explain/inside.ts';
import type { LogQuery, ObjectEvent, ObjectRevision, ObjectSummary, RelatedGroup } from '../explain/object-details.ts';
import type { ObjectRef } from '../explain/object-ref.ts';
import type { RequestPath } from '../explain/request-path.ts';

interface ObjectQuery {
  readonly object: ObjectRef;
}

/** The values of a Secret leave the cluster's process only with `reveal`. */
interface MaskedQuery extends ObjectQuery {
  readonly reveal: boolean;
}

export interface InspectorRequests {
  /** Undefined: there is no such Pod. */
  'inside:pod': [ObjectQuery, PodInside | undefined];
  'inside:control-plane': [void, ControlPlaneInside];
  /** The drawing names a node's faults, so it counts as a hint wherever Why does. */
  'inside:node': [
    { readonly node: string; readonly part: NodePart; readonly acceptHint: boolean },
    NodeInside | 'counts-as-hint',
  ];
  'object:summary': [ObjectQuery, ObjectSummary];
  'object:yaml': [MaskedQuery, string];
  'object:events': [ObjectQuery, readonly ObjectEvent[]];
  'object:logs': [LogQuery, string];
  'object:related': [ObjectQuery, readonly RelatedGroup[]];
  /** Newest first. */
  'object:history': [MaskedQuery & { readonly withStatus: boolean }, readonly ObjectRevision[]];
  /** No diagnosis while Why is off, or would count as a hint and `acceptHint` is false. */
  'why:ask': [
    ObjectQuery & { readonly acceptHint: boolean },
    { readonly mode: WhyMode; readonly diagnosis?: Diagnosis },
  ];
  /** Empty in drills and exams, where finding the unhealthy object is part of the task. */
  'why:problems': [void, readonly Problem[]];
  /** Empty in drills and exams too, as are the flags. */
  'why:marks': [void, readonly FaultMark[]];
  'why:flags': [void, readonly Flag[]];
  /** Where a request to this object can start. The first is the default. */
  'request:sources': [ObjectQuery, readonly string[]];
  'request:follow': [{ readonly url: string; readonly from?: string }, RequestPath];
}

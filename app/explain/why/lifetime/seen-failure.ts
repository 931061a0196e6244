// The one rule for how long a seen failure lasts. Requests, log lines and a container's connections all follow it.
import type { Call } from '../../../cluster/diagnostics.ts';
import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import { containerStatusesOf, isActive } from '../../objects/pods.ts';
import type { Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';

/** It has no time, because time alone ends nothing. */
export interface SeenFailure {
  /** By the same route, whoever sent it. */
  readonly hasSucceededSince: boolean;
  /** The Pod without which it cannot happen again, as that was then. */
  readonly pod?: Stored<Pod> | undefined;
  /** False where the cause is not known. */
  readonly isCauseGone: (context: Investigation) => boolean;
  /** Asked once `pod` is gone or has restarted. Empty where the cause is not known. */
  readonly heirs?: (context: Investigation) => readonly Heir[];
}

/** A Pod that has taken the place of the one that failed, and for which the same cause holds. */
export interface Heir {
  readonly pod: Stored<Pod>;
  readonly cause: Finding;
}

/** Only a failure that `stands` colours an object. The two in the middle are told as past, since nothing has shown a repair. */
export type Standing = 'succeeded' | 'pod-gone' | 'cause-gone' | 'stands';

export function standingOf(failure: SeenFailure, context: Investigation): Standing {
  if (failure.hasSucceededSince) return 'succeeded';
  if (failure.pod && isGone(failure.pod, context)) return failure.heirs?.(context).length ? 'stands' : 'pod-gone';
  return failure.isCauseGone(context) ? 'cause-gone' : 'stands';
}

const restartsOf = (pod: Stored<Pod>): number =>
  containerStatusesOf(pod).reduce((sum, { restartCount }) => sum + restartCount, 0);

/** A StatefulSet gives the name to a new Pod, and a restart replaces the program that failed. */
export function isGone(then: Stored<Pod>, { objects }: Investigation): boolean {
  const { name, namespace, uid } = then.metadata;
  const now = objects.get<Pod>({ kind: 'Pod', name, namespace });
  return now?.metadata.uid !== uid || !isActive(now) || restartsOf(now) > restartsOf(then);
}

/** The uids of a Pod and its owners. A Node owns its static Pods, and is not to blame for their answers. */
export const uidsWithOwners = (pod: Stored<Pod>, context: Investigation): string[] =>
  [pod, ...context.owners(pod)].filter(({ kind }) => kind !== 'Node').map(({ metadata }) => metadata.uid);

/** A request of the learner or the visitors. Times are on the cluster's clock. */
export interface FailedRequest extends SeenFailure {
  readonly at: number;
  /** The uids of the route and the Services that it went through. */
  readonly way: readonly string[];
  /** The uids of the app's Pod and its owners, if that Pod was reached. */
  readonly app: readonly string[];
  /** Present if only a request for this path can show a repair. */
  readonly path: string | undefined;
  /** What happened, in the past tense. */
  readonly summary: string;
  /** A check or a container has sent the same request since, and got an error too. */
  readonly wasTriedSince: boolean;
  /** Another Pod has answered the same request since, which says nothing about this one. */
  readonly hasOtherPodSucceeded: boolean;
  /** The gist of the response. */
  readonly quote?: string | undefined;
  /** Its root cause now. */
  readonly explain: (context: Investigation) => Finding | undefined;
}

/** An error status that a Pod gave to anybody. It colours nothing, but tells which log lines came with a request. */
export interface FailedAnswer extends SeenFailure {
  readonly pod: Stored<Pod>;
  /** The Pod's look-ups and connections that failed meanwhile. */
  readonly failedCalls: readonly Call[];
  readonly since: number;
  readonly at: number;
  readonly path: string;
  readonly code: number;
}

/** Both are oldest first. */
export interface FailureRecord {
  requests(): readonly FailedRequest[];
  answersOf(pod: Stored<Pod>): readonly FailedAnswer[];
}

// Whether a success by the same route ends a failure. One replica does not answer for another.
import type { Pod } from '../../contracts/k8s/index.ts';
import { refOf } from '../objects/object-source.ts';
import { isReady } from '../objects/pods.ts';
import { isGone, type SeenFailure } from '../why/lifetime/seen-failure.ts';
import { isAtWorkload, type FailedServer, type LaterRequest } from './failed-request.ts';

interface Failure extends Pick<SeenFailure, 'isCauseGone'> {
  readonly server: FailedServer | undefined;
  /** The cluster's latest change before it. */
  readonly change: number;
}

/** @param change the cluster's latest change before the success */
export function isEndedBy(success: LaterRequest, change: number, failure: Failure): boolean {
  const { server } = failure;
  if (!server || success.pod()?.metadata.uid === server.pod.metadata.uid) return true;
  const context = success.context();
  const now = context.objects.get<Pod>(refOf({ ...server.pod, kind: 'Pod' }));
  const getsRequests = now !== undefined && isReady(now) && !isGone(server.pod, context);
  if (!getsRequests || failure.isCauseGone(context)) return true;
  // A repair reaches all replicas. The stable version beside a canary is none of them, and a proxy stands for any.
  return change > failure.change && (isAtWorkload(success, server) || server.isBehindProxy);
}

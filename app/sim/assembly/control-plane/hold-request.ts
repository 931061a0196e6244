import type { Clock } from '../../../base/clock/index.ts';
import type { HandledRequest } from '../../apiserver/filters/handled-request.ts';
import type { EtcdClient } from '../../etcd/etcd-client.ts';
import { UnavailableError } from '../../etcd/store.ts';
import { newTimeoutError } from '../../machinery/errors.ts';
import { parseGoDuration } from '../../machinery/go/duration.ts';

/** models kube-apiserver's --request-timeout */
const REQUEST_TIMEOUT_MS = 60_000;

/**
 * A request to a server whose etcd member has no majority gets no answer until its deadline. If the member returns
 * before that, a read goes on. A write fails, because its proposal was dropped.
 */
export async function holdRequest({ method, query }: HandledRequest, etcd: EtcdClient, clock: Clock): Promise<void> {
  const nanoseconds = parseGoDuration(query['timeout'] ?? '');
  const wantedMs = typeof nanoseconds === 'bigint' && nanoseconds > 0n ? Number(nanoseconds) / 1e6 : Infinity;
  const hasReturned = await etcd.whenServed(Math.min(wantedMs, REQUEST_TIMEOUT_MS), clock);
  if (!hasReturned) throw newTimeoutError('request did not complete within the allotted timeout', 0);
  if (method !== 'GET') throw new UnavailableError();
}

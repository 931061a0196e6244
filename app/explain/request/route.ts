import type { RequestPath } from '../../contracts/explain/request-path.ts';
import { BALANCER_STATION, DNS_STATION } from '../../contracts/explain/traffic.ts';
import { visitorsStation } from '../traffic/station-ids.ts';
import type { Hop } from './hops.ts';
import type { RequestSource } from './source.ts';

/** The hops as the traffic layer draws them. */
export function routeOf(source: RequestSource, hops: readonly Hop[]): RequestPath['route'] {
  const stations = hops.flatMap(({ station }) => station ?? []);
  const start = visitorsStation(stations.includes(BALANCER_STATION) ? undefined : source.node);
  const dropped = hops.find(({ isDropped }) => isDropped);
  const endsAtDns = source.pod !== undefined && dropped?.stage === 'DNS';
  return {
    path: [start, ...(endsAtDns ? [DNS_STATION] : stations)],
    failure: dropped && { blocked: dropped.blocked, label: 'dropped here', summary: dropped.summary },
  };
}

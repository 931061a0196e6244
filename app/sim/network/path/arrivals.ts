import type { Clock } from '../../../base/clock/index.ts';
import type { Arrival } from '../../../cluster/visitors.ts';
import type { Connection } from '../../machinery/streams.ts';

/** Reports each HTTP request on one connection, without the port of its host and the query of its path. */
export function requestReporter(
  connection: Arrival,
  clock: Clock,
  report: (arrival: Arrival) => void,
): NonNullable<Connection['noteRequest']> {
  return (host = '', target = '/') => {
    const http = { host: host.replace(/:\d+$/, '').toLowerCase(), path: target.split('?')[0]!, since: clock.now() };
    report({ ...connection, http });
    return (code) => report({ ...connection, http: { ...http, code } });
  };
}

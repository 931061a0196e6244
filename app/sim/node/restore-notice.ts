import type { Disposable } from '../../base/lifecycle/index.ts';
import { notSimulatedMessage } from '../../shared/not-simulated-message.ts';
import type { Members } from '../etcd/members.ts';
import type { Log } from '../machinery/logging/log.ts';

const NOTICE = notSimulatedMessage({
  kind: 'field',
  what: "A kubelet's stale cache after a restore of etcd",
  remedy: 'This one follows the restored data at once. A real one can keep newer Pods running until it is restarted.',
});

/** Writes a line for a kubelet's log whenever etcd begins to serve another database. */
export function noteRestores(members: Members, log: Log): Disposable {
  let served = members.cluster;
  return members.onDidChange(() => {
    const { cluster = served } = members;
    if (served !== undefined && cluster !== served) log.plain('warning', 'orrery.go:1', NOTICE);
    served = cluster;
  });
}

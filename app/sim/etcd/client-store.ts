import type { Etcd } from './etcd.ts';
import { UnavailableError, type Store } from './store.ts';

/** etcd as a client on one machine finds it: on the minority's side of a cut, it is unavailable. */
export function clientStore(etcd: Etcd, machine: string): Store {
  const reached = (): Etcd => {
    if (!etcd.members.serves(machine)) throw new UnavailableError();
    return etcd;
  };
  return {
    get revision() {
      return etcd.revision;
    },
    get compacted() {
      return etcd.compacted;
    },
    range: (key, options) => reached().range(key, options),
    txn: (txn, cause) => reached().txn(txn, cause),
    watch: (options, signal) => reached().watch(options, signal),
    subscribe: (listener) => etcd.subscribe(listener),
    compact: (revision) => reached().compact(revision),
    grantLease: (ttlSeconds) => reached().grantLease(ttlSeconds),
  };
}

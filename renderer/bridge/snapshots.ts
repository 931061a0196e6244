import type { ClusterSnapshot } from '../../app/contracts/ipc/index.ts';
import type { Bridge } from './bridge.ts';

let last: { readonly json: string; readonly snapshot: ClusterSnapshot } | undefined;

/** Calls `listener` with each new snapshot of the cluster, which is parsed once for all listeners. */
export function onSnapshot(bridge: Bridge, listener: (snapshot: ClusterSnapshot) => void): () => void {
  return bridge.on('cluster:changed', (json) => {
    if (last?.json !== json) last = { json, snapshot: JSON.parse(json) as ClusterSnapshot };
    listener(last.snapshot);
  });
}

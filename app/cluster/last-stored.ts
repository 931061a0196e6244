import type { KubeObject } from '../contracts/k8s/index.ts';
import type { Cluster } from './cluster.ts';

/**
 * What a client would last have seen of a cluster that opens with its API server down. Undefined: the server runs, or
 * the provider keeps no history.
 */
export function lastStoredObjects(cluster: Pick<Cluster, 'capability'>): readonly KubeObject[] | undefined {
  const snapshots = cluster.capability('snapshots');
  const isDown = cluster
    .capability('components')
    ?.list()
    .some(({ id, running }) => !running && (id === 'kube-apiserver' || id === 'etcd'));
  return snapshots && isDown ? snapshots.look({ revision: snapshots.span.last.revision }) : undefined;
}

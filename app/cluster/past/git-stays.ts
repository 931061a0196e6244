import type { Cluster } from '../cluster.ts';

/** What to add when a cluster with a Git repository has been rewound. */
export function gitStaysNote(cluster: Pick<Cluster, 'capability'>): string | undefined {
  if (!cluster.capability('git')?.names().length) return undefined;
  return 'Git is outside the cluster and stays as it is, so Flux will apply the newest commit again. To undo a commit, revert it and push.';
}

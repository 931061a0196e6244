import type { ClusterEntry, ClusterSnapshot } from '../../../app/contracts/ipc/index.ts';

const STATES: Readonly<Record<ClusterSnapshot['state'], string>> = {
  starting: 'starting',
  running: 'running',
  degraded: 'components stopped',
  stopped: 'stopped',
  failed: 'failed',
};

/** What the title bar calls the cluster that is shown. */
function nameOf({ provider, name }: ClusterSnapshot): string {
  return provider === 'sim' ? 'simulated cluster' : provider === 'kind' ? `kind ${name}` : (name ?? 'context');
}

/** EKS and GKE put the cluster's own name last, where the title bar would cut it off. */
export const shortNameOf = (cluster: ClusterSnapshot): string =>
  nameOf(cluster).replace(/^arn:.*:cluster\/|^gke_[^_]+_[^_]+_/, '');

/** Its name, version and state. */
export function titleOf(cluster: ClusterSnapshot, isPaused = false): string {
  const { provider, version, state } = cluster;
  const how = provider === 'context' && state === 'degraded' ? 'not connected' : STATES[state];
  return `${nameOf(cluster)} ${version} · ${isPaused && state === 'running' ? 'paused' : how}`;
}

/** State, version and nodes of one line of the chooser. */
export function describe({ state, version, nodes, where, problem }: ClusterEntry): string {
  if (problem) return problem;
  const states = {
    running: 'running',
    partly: 'some nodes are off',
    stopped: 'stopped',
    making: 'being created',
    unknown: '',
  } as const;
  return [states[state], version, nodes === undefined ? '' : `${nodes} ${nodes === 1 ? 'node' : 'nodes'}`, where]
    .filter(Boolean)
    .join(' · ');
}

import type { ObjectStatus } from '../contracts/explain/health.ts';
import type { PodView } from '../contracts/ipc/map.ts';

const FAILURE = /BackOff|Err|Invalid|Failed|OOMKilled|Evicted|Unknown|ExitCode|Signal|CannotRun/;

export function podStatus({
  status,
  phase,
  ready,
  deleting,
}: Pick<PodView, 'status' | 'phase' | 'ready' | 'deleting'>): ObjectStatus {
  if (deleting) return { health: 'terminating', status };
  if (phase === 'Failed' || FAILURE.test(status)) return { health: 'failed', status };
  if (phase === 'Succeeded') return { health: 'done', status };
  if (ready) return { health: 'ready', status };
  return { health: 'waiting', status: status === 'Running' ? 'Running, not ready' : status };
}

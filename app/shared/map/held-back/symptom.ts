import { drawnPods } from '../../diagram/workloads.ts';
import { isInScope } from '../../namespaces.ts';
import type { MapState } from '../input.ts';
import { hasRecovered } from '../overlays/traffic/caption.ts';

/** What stands under the map in place of every explanation, while an open question holds those back. */
export function symptomSentence(state: MapState): string | undefined {
  if (!state.heldBack?.includes('explanations')) return undefined;
  return [symptomOf(state), 'The map holds back its explanations in this step.'].filter(Boolean).join(' ');
}

/** What is wrong, without a word on why. */
export function symptomOf(state: MapState): string | undefined {
  return failedRequests(state) ?? unreadyNodes(state) ?? unreadyPods(state);
}

function failedRequests({ traffic, request = traffic?.request }: MapState): string | undefined {
  if (request) return request.failure && 'Your request failed.';
  const visits =
    traffic?.state === 'off' ? [] : (traffic?.visits ?? []).filter(({ isBeforeRepair }) => !isBeforeRepair);
  const failed = visits.filter(({ failure }) => failure).length;
  if (failed === 0 || hasRecovered(visits)) return undefined;
  return visits.length === 1
    ? "A visitor's request failed."
    : `${failed} of the last ${visits.length} requests failed.`;
}

function unreadyNodes({ cluster }: MapState): string | undefined {
  const [first, ...others] = cluster.nodes.filter(({ ready }) => !ready);
  return others.length > 0 ? `${others.length + 1} nodes are NotReady.` : first && `Node ${first.name} is NotReady.`;
}

function unreadyPods({ cluster, scope }: MapState): string | undefined {
  const [first, ...others] = drawnPods(cluster).filter(
    ({ namespace, health }) => isInScope(namespace, scope) && (health === 'failed' || health === 'waiting'),
  );
  return others.length > 0 ? `${others.length + 1} Pods are not ready.` : first && `Pod ${first.name} is not ready.`;
}

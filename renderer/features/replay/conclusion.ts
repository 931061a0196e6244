// How a command stands now: its beats tell what happened, and the cluster says which of that is still so.
import type { Beat, Claim } from '../../../app/contracts/explain/beat.ts';
import type { JourneyView } from '../../../app/contracts/explain/journey.ts';
import type { ObjectRef } from '../../../app/contracts/explain/object-ref.ts';
import type { PodView } from '../../../app/contracts/ipc/map.ts';
import { objectKey } from '../../../app/shared/diagram/object-key.ts';
import type { MapState } from '../../../app/shared/map/input.ts';
import { healthOf } from '../../../app/shared/component-health.ts';

export type Present = Pick<MapState, 'cluster' | 'timers'>;
type State = 'healthy' | 'unhealthy' | 'gone' | 'unknown';

export interface Conclusion extends Pick<Beat, 'summary' | 'inferred' | 'failed'> {
  /** It is a failure that the cluster shows at this moment. */
  readonly remains?: boolean;
}

/** A failure that remains, or else the last word. Undefined: the cluster has moved on. */
export function conclusionOf(
  { beats, ghosts }: Pick<JourneyView, 'beats' | 'ghosts'>,
  present: Present,
  showsHops: boolean,
): Conclusion | undefined {
  const awaited = ghosts.find(({ state }) => state !== 'optional');
  const last = beats.at(-1);
  if (awaited?.state === 'blocked')
    return { summary: (!showsHops && awaited.stall) || awaited.summary, failed: true, remains: true };
  // A wait that is worth a beat says what follows from the failure before it.
  if (awaited?.stall) return { summary: showsHops ? awaited.summary : awaited.stall, failed: false, remains: true };
  const failure = beats.findLast((beat, index) => beat.failed && holds(beat, beats.slice(index + 1), present));
  if (failure) return { ...failure, remains: failure.claim?.state === 'unhealthy' };
  if (awaited && (!last || (showsHops && !last.failed))) return { summary: awaited.summary, failed: false };
  return last && holds(last, [], present) !== false ? last : undefined;
}

/** Undefined: the cluster does not show it. */
function holds({ claim, effects }: Beat, later: readonly Beat[], present: Present): boolean | undefined {
  if (!claim) return undefined;
  if (claim.state === 'refused') {
    const accepted = later.flatMap((beat) => (beat.cause === 'you' ? beat.effects.map(objectKey) : []));
    return effects.length === 0 || effects.some((object) => !accepted.includes(objectKey(object)));
  }
  const states = claim.of.map((one) => stateOf(one, claim, present)).filter((state) => state !== 'unknown');
  if (states.length === 0) return undefined;
  return claim.state === 'unhealthy' ? states.includes('unhealthy') : states.every((state) => state === claim.state);
}

const healthyIf = (isHealthy: boolean): State => (isHealthy ? 'healthy' : 'unhealthy');

function stateOf(subject: ObjectRef | string, claim: Claim, present: Present): State {
  const { parts, pods, nodes, services, wanted = [] } = present.cluster;
  if (typeof subject === 'string') {
    const part = parts.find(({ id }) => id === subject);
    return part ? healthyIf(part.running && healthOf(part) !== 'refused' && part.role !== 'alone') : 'unknown';
  }
  const isIt = ({ name, namespace }: Omit<ObjectRef, 'kind'>): boolean =>
    name === subject.name && (namespace ?? '') === (subject.namespace ?? '');
  switch (subject.kind) {
    case 'Pod':
      return stateOfPod(pods.find(isIt), claim, present);
    case 'Node': {
      const node = nodes.find(isIt);
      return node ? healthyIf(node.ready) : 'gone';
    }
    case 'Service': {
      const service = services.find(isIt);
      return service ? healthyIf(service.podUids.length > 0) : 'gone';
    }
    default: {
      const card = wanted.find(({ ref }) => ref.kind === subject.kind && isIt(ref));
      return card ? healthyIf(card.state === 'met') : 'unknown';
    }
  }
}

function stateOfPod(pod: PodView | undefined, { stuckAt }: Claim, { cluster, timers }: Present): State {
  if (!pod || pod.deleting || pod.phase === 'Succeeded') return 'gone';
  if (stuckAt === 'scheduling') return healthyIf(pod.node !== undefined);
  if (stuckAt === 'starting') return healthyIf(pod.containers.every(({ state }) => state !== 'waiting'));
  // A Job keeps the Pods of its failed tries.
  const owner = cluster.wanted?.find(
    ({ ref }) => ref.namespace === pod.namespace && `${ref.kind}/${ref.name}` === pod.workload,
  );
  if (pod.phase === 'Failed' && owner?.state === 'met') return 'gone';
  return healthyIf(pod.ready && !timers?.probes.some(({ podUid, last }) => podUid === pod.uid && last === false));
}

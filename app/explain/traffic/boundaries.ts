import { openingsOf } from '../../cluster/descriptions/network.ts';
import type { Boundary } from '../../contracts/explain/traffic.ts';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import type { ObjectIndex } from '../objects/object-index.ts';
import { refOf } from '../objects/object-source.ts';
import { placeOfPod } from '../request/hops.ts';
import { policiesFor, type Direction } from '../why/causes/network-policies.ts';

/** Undefined if no policy isolates the Pod in this direction. */
export function boundaryOf(pod: Stored<Pod>, direction: Direction, context: ObjectIndex): Boundary | undefined {
  const policies = policiesFor(pod, direction, context);
  if (policies.length === 0) return undefined;
  const openings = policies.flatMap((policy) => openingsOf(policy, direction));
  return { policies: policies.map(refOf), openings: [...new Set(openings)] };
}

export function isolatedPods(pods: readonly Stored<Pod>[], context: ObjectIndex): Record<string, Direction[]> {
  const directions = ['ingress', 'egress'] as const;
  const entries = pods.flatMap((pod): [string, Direction[]][] => {
    const boundaries = directions.map((direction) => boundaryOf(pod, direction, context));
    const opened = directions.filter((_, index) => boundaries[index]?.openings.length);
    return boundaries.some(Boolean) ? [[placeOfPod(pod), opened]] : [];
  });
  return Object.fromEntries(entries);
}

// What can be said about an object that fails a check. Partial objects and CEL expressions share these sentences.
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Deployment, Pod } from '../../contracts/k8s/index.ts';
import { isReady, podState } from './pod-state.ts';
import { code, type Sighting } from './sighting.ts';

export interface Found {
  readonly metadata?: {
    readonly name?: string | undefined;
    readonly namespace?: string | undefined;
    readonly deletionTimestamp?: string | undefined;
  };
}

export interface Sought {
  readonly kind: string;
  readonly name?: string | undefined;
  readonly namespace?: string | undefined;
}

export const labelOf = (kind: string, { metadata }: Found): string => `${kind} ${code(metadata?.name ?? '')}`;
const pluralOf = (kind: string): string => `${kind.replace(/(?<![aeiou])y$/, 'ie').replace(/s$/, 'se')}s`;

export function refOf(kind: string, { metadata: { namespace, name = '' } = {} }: Found): ObjectRef {
  return { kind, name, ...(namespace && { namespace }) };
}

export function missingSighting({ kind, name, namespace }: Sought): Sighting {
  if (kind === 'EndpointSlice') return { fallback: 'The Service is missing, or does not lead to the right Pods.' };
  // Objects of the kind may well exist. All that is known is that none passed the check's conditions.
  if (name === undefined) return { fallback: `No ${kind} meets this at the moment.` };
  const fallback = `There is no such ${kind} at the moment.`;
  const where = namespace ? ` in namespace ${code(namespace)}` : '';
  return { detail: `There is no ${kind} ${code(name)}${where}.`, about: name, fallback };
}

export function rolloutSighting(deployment: Deployment): Sighting {
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0 } = deployment.status ?? {};
  const wanted = Number(deployment.spec?.replicas ?? 0);
  const label = labelOf('Deployment', deployment);
  const asks = `${label} asks for ${wanted} ${wanted === 1 ? 'Pod' : 'Pods'}`;
  const has = `has ${replicas}: ${updatedReplicas} up to date, ${availableReplicas} available`;
  const seen = { symptom: 'The Deployment has not finished its rollout.', objects: [refOf('Deployment', deployment)] };
  // Its counts are still those from before the change.
  if (deployment.status?.observedGeneration !== deployment.metadata?.generation)
    return { ...seen, detail: `${label} has changed, and its status has not caught up.` };
  return { ...seen, detail: Number(replicas) === 0 ? `${asks} and has none.` : `${asks} and ${has}.` };
}

export const podSighting = (pod: Pod): Sighting => ({ detail: `${labelOf('Pod', pod)} ${podState(pod)}.` });

export function readinessSighting(kind: string, object: Found): Sighting {
  const state = isReady(object as Pod) && !object.metadata?.deletionTimestamp ? 'ready' : 'not ready';
  return {
    symptom: `The ${kind} is ${state}.`,
    objects: [refOf(kind, object)],
    ...(kind === 'Pod' ? podSighting(object as Pod) : { detail: `${labelOf(kind, object)} is ${state}.` }),
  };
}

function shortfallIn(part: string): string {
  if (part === '' || part === 'metadata') return 'it does not meet this';
  return part === 'status' ? 'its status does not show this' : 'it is not set up this way';
}

/** @param part the object's top-level field that decides the check, if that is known */
export function mismatchSighting(kind: string, object: Found, part = ''): Sighting {
  if (kind === 'EndpointSlice') return { fallback: 'The Service does not send its traffic to the right Pods.' };
  return { fallback: `The ${kind} exists, but ${shortfallIn(part)}.`, objects: [refOf(kind, object)] };
}

/** @param mustNotExist nothing but its existence is wrong with it */
export function unwantedSighting(kind: string, object: Found, mustNotExist: boolean): Sighting {
  const label = labelOf(kind, object);
  const fallback = mustNotExist ? `The ${kind} still exists.` : `At least one ${kind} does not meet this.`;
  const seen = { about: kind, fallback, objects: [refOf(kind, object)] };
  if (object.metadata?.deletionTimestamp) return { ...seen, detail: `${label} is still terminating.` };
  if (mustNotExist) return { ...seen, detail: `${label} still exists.` };
  return { ...seen, about: object.metadata?.name ?? kind, detail: `It fails because of ${label}.` };
}

/** @param count of the objects that pass the check's conditions, which says nothing about how many exist */
export function countSighting(kind: string, count: number): Sighting {
  const fallback = `The number of ${pluralOf(kind)} that meet this is not right.`;
  // That none meets it only repeats that the check fails.
  if (count === 0) return { fallback: `No ${kind} meets this at the moment.` };
  return { detail: `This check counts ${count} ${count > 1 ? pluralOf(kind) : kind}.`, about: kind, fallback };
}

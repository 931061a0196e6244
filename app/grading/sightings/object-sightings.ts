// What can be said about an object that fails a check. Partial objects and CEL expressions share these sentences.
import type { Deployment, Pod } from '../../contracts/k8s/index.ts';
import { readinessOf } from '../findings/cel-conditions.ts';
import { code, type Sighting } from './sighting.ts';

export interface Found {
  readonly metadata?: { readonly name?: string | undefined; readonly deletionTimestamp?: string | undefined };
}

export interface Sought {
  readonly kind: string;
  readonly name?: string | undefined;
  readonly namespace?: string | undefined;
}

/** Every learner knows these. Which other field to set is often what a step asks them to find out. */
const EVERYDAY_FIELD = /^(spec\.(replicas|type|nodeName)|spec\..*\.image)$/;
const KEYED_FIELD = /^(?:data|metadata\.(labels))\.(.+)$/;

const labelOf = (kind: string, { metadata }: Found): string => `${kind} ${code(metadata?.name ?? '')}`;
const pluralOf = (kind: string): string => `${kind.replace(/(?<![aeiou])y$/, 'ie').replace(/s$/, 'se')}s`;
const textOf = (value: unknown): string | undefined =>
  ['string', 'number', 'bigint', 'boolean'].includes(typeof value) && value !== '' ? String(value) : undefined;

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
  const asks = `${labelOf('Deployment', deployment)} asks for ${wanted} ${wanted === 1 ? 'Pod' : 'Pods'}`;
  const has = `has ${replicas}: ${updatedReplicas} up to date, ${availableReplicas} available`;
  const symptom = 'The Deployment has not finished its rollout.';
  // Its counts are still those from before the change.
  if (deployment.status?.observedGeneration !== deployment.metadata?.generation)
    return {
      symptom,
      detail: `${labelOf('Deployment', deployment)} has changed, and its status has not caught up yet.`,
    };
  return { symptom, detail: Number(replicas) === 0 ? `${asks} and has none.` : `${asks} and ${has}.` };
}

export function readinessSighting(kind: string, object: Found): Sighting {
  const { metadata, status } = object as Pod;
  const isRunning = !metadata?.deletionTimestamp && status?.containerStatuses?.every(({ state }) => state?.running);
  const state = isRunning ? 'running, but not ready' : readinessOf(object as Pod);
  return { symptom: `The ${kind} is not ready.`, detail: `${labelOf(kind, object)} is ${state}.` };
}

function fieldDetail(kind: string, object: Found, path: string, value: unknown): string | undefined {
  const [label, text] = [labelOf(kind, object), textOf(value)];
  if (kind === 'Pod' && path === 'status.phase') {
    const waiting = (object as Pod).status?.containerStatuses?.find(({ state }) => state?.waiting)?.state?.waiting;
    return text && `${label} is ${text}${waiting?.reason ? ` (${waiting.reason})` : ''}.`;
  }
  if (kind === 'Deployment' && /^status\.(\w*[rR]eplicas|observedGeneration)$/.test(path))
    return rolloutSighting(object as Deployment).detail;
  const [, isLabel, key] = KEYED_FIELD.exec(path) ?? [];
  if (key && isLabel) return text ? `${label} has the label ${code(`${key}=${text}`)}.` : `${label} lacks that label.`;
  if (key && kind === 'ConfigMap')
    return text && (text.trim().includes('\n') ? undefined : `In ${label}, ${code(key)} is ${code(text)}.`);
  const field = text && code(`${path.split('.').at(-1)}: ${text}`);
  if (/^status\.\w+$/.test(path)) return field && `${label} reports ${field}.`;
  return EVERYDAY_FIELD.test(path) ? field && `${label} has ${field}.` : undefined;
}

function shortfallAt(path: string): string {
  if (path === '' || path === 'metadata.uid') return 'it does not meet this yet';
  return path.startsWith('status') ? 'its status does not show this yet' : 'it is not set up this way yet';
}

/** @param path of the field that decides the check, if that is known */
export function mismatchSighting(kind: string, object: Found, path = '', value?: unknown): Sighting {
  if (kind === 'EndpointSlice') return { fallback: 'The Service does not send its traffic to the right Pods.' };
  const fallback = `The ${kind} exists, but ${shortfallAt(path)}.`;
  const detail = fieldDetail(kind, object, path, value);
  return detail ? { detail, fallback } : { fallback };
}

/** @param mustNotExist nothing but its existence is wrong with it */
export function unwantedSighting(kind: string, object: Found, mustNotExist: boolean): Sighting {
  const label = labelOf(kind, object);
  const fallback = mustNotExist ? `The ${kind} still exists.` : `At least one ${kind} does not meet this.`;
  if (object.metadata?.deletionTimestamp) return { detail: `${label} is still terminating.`, about: kind, fallback };
  return { detail: `${label} ${mustNotExist ? 'still exists' : 'does not meet this'}.`, about: kind, fallback };
}

/** @param count of the objects that pass the check's conditions, which says nothing about how many exist */
export function countSighting(kind: string, count: number): Sighting {
  const detail = count > 1 ? `${count} ${pluralOf(kind)} meet this` : `${count || 'No'} ${kind} meets this`;
  return {
    detail: `${detail} at the moment.`,
    about: kind,
    fallback: `The number of ${pluralOf(kind)} that meet this is not right yet.`,
  };
}

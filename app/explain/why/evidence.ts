// Evidence has a time: an event, a status or a log line says what was so, and what it names may have changed since.
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { KubeObject, Service, Stored } from '../../contracts/k8s/index.ts';
import { duration } from '../../shared/diagram/waits.ts';
import { lastWriteOf } from '../objects/last-write.ts';
import type { Finding } from './finding.ts';
import type { Investigation } from './investigation.ts';
import { joined, named } from './words.ts';

/** A failure that was recorded `at` some time, in the past tense. Without that time, only two readings can outdate it. */
export interface Failure extends Finding {
  readonly at?: number | undefined;
  readonly retryAt?: number | undefined;
  readonly retriedBy?: string;
  /** Events are rate-limited, so a later try may have left none. This long after a change, there has been one. */
  readonly longestWaitMs?: number;
}

/** No verb says that a fault is over: only a try that succeeds shows that. */
interface Thing {
  readonly subject: string;
  readonly has: 'changed' | 'appeared' | 'started' | 'been removed';
}

/** `was` comes from the failure's own report, and `is` from the same place now. Undefined: it cannot be read. */
type Readings<Value> = Thing & { readonly was: Value; readonly is: Value | undefined };
type Timed = Thing & { readonly at: number | undefined };

/** A change has a time, or two readings that may differ. An object stands for its last write. */
export type Change = Timed | Readings<string> | Readings<boolean> | KubeObject | false | undefined;

/** Compares what a failure says about an object's existence with the present. */
export function existence(ref: ObjectRef, was: boolean, { objects }: Investigation): Change {
  const is = objects.knows(ref.kind, ref.namespace) ? objects.get(ref) !== undefined : undefined;
  return { subject: `${ref.kind} ${ref.name}`, has: was ? 'been removed' : 'appeared', was, is };
}

/** Tells a failure as past if one of these changes came after it. Undefined: the evidence still stands. */
export function ifOutdated(failure: Failure, changes: readonly Change[], context: Investigation): Finding | undefined {
  const { at: recordedAt = Infinity, retryAt, retriedBy = 'Kubernetes', longestWaitMs = Infinity, ...past } = failure;
  const isLater = (at = 0): boolean => at > recordedAt && context.now - at < longestWaitMs;
  const news = changes
    .flatMap((change) => (change && 'metadata' in change ? lastWriteTo(change, context) : change || []))
    .find((change) => ('at' in change ? isLater(change.at) : change.is !== undefined && change.is !== change.was));
  if (!news) return undefined;
  const left = (retryAt ?? nextTryOf(past, context) ?? NaN) - context.now;
  const retry = left <= 0 ? 'is trying again' : `will try again${left > 0 ? ` in ${duration(left)}` : ''}`;
  const summary = joined([past.summary, `Since then, ${news.subject} has ${news.has}. ${retriedBy} ${retry}.`]);
  return { ...past, summary, state: 'waiting', isPast: true };
}

function lastWriteTo(object: KubeObject, context: Investigation): Timed {
  const slices = object.kind === 'Service' ? context.slices(object as Stored<Service>) : [];
  return {
    subject: named(object),
    has: 'changed',
    at: Math.max(...[object, ...slices].map((one) => lastWriteOf(one))),
  };
}

function nextTryOf({ object: pod }: Finding, { cluster }: Investigation): number | undefined {
  const countdowns = (pod?.kind === 'Pod' && cluster.capability('timers')?.read().countdowns) || [];
  const own = countdowns.filter(({ object }) => object.name === pod?.name && object.namespace === pod.namespace);
  return own.find(({ end }) => end === 'restart' || end === 'pull')?.dueAt;
}

import type { ComponentTimers, Countdown } from '../../../contracts/explain/timers.ts';
import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import type { ContainerMemory } from './memory.ts';

/** A grace period that has begun. */
export interface Stopping {
  readonly since: number;
  readonly grace: number;
}

/** What a worker is counting for its Pod: back-offs, probes, or the grace period. */
export function workerTimers(
  { metadata }: Stored<Pod>,
  memories: ReadonlyMap<string, ContainerMemory>,
  stopping: Stopping | undefined,
): ComponentTimers {
  const object = { kind: 'Pod', namespace: metadata.namespace, name: metadata.name };
  if (stopping) {
    const { since, grace } = stopping;
    return { countdowns: [{ end: 'kill', object, since, dueAt: since + grace * 1000 }], probes: [] };
  }
  if (metadata.deletionTimestamp) return { countdowns: [], probes: [] };
  const backOffs = ({ waiting, backOff, notBefore, image }: ContainerMemory): Countdown[] =>
    waiting
      ? [
          { end: 'restart', object, since: notBefore - backOff.milliseconds, dueAt: notBefore },
          { end: 'pull', object, since: image.failedAt, dueAt: image.retryAt },
        ]
      : [];
  return {
    countdowns: [...memories.values()].flatMap(backOffs),
    probes: [...memories].flatMap(([container, { prober }]) =>
      (prober?.report() ?? []).map((probe) => ({ ...probe, podUid: metadata.uid, container })),
    ),
  };
}

import { Deadline } from '../../linux/processes/deadline.ts';
import type { RunningTime } from './saved-processes.ts';

/**
 * `endsAt` leaves out the time for which the cluster has stood still. With a period, the same wait begins again whenever it ends.
 * A wait of a held container does not run yet, and has only its rest.
 */
export type DeadlineRecord = readonly [endsAt: number, periodMs?: number] | { readonly restMs: number };

function restOf(record: DeadlineRecord, time: RunningTime): number {
  if ('restMs' in record) return record.restMs;
  const [endsAt, periodMs] = record;
  const rest = endsAt + time.stoodStillMs - time.now();
  if (rest >= 0) return rest;
  return periodMs ? (periodMs + (rest % periodMs)) % periodMs : 0;
}

/** Whether restoring the record now would give this very wait. */
export function isForetold({ endsAt }: Deadline, record: DeadlineRecord, time: RunningTime): boolean {
  if ('restMs' in record) return endsAt === undefined;
  return endsAt !== undefined && Math.max(0, endsAt - time.now()) === restOf(record, time);
}

/** @param before its record when the processes last stood where they stand now */
export function deadlineRecord(
  deadline: Deadline,
  before: DeadlineRecord | undefined,
  time: RunningTime,
): DeadlineRecord {
  if (deadline.endsAt === undefined) return { restMs: deadline.restMs };
  const endsAt = deadline.endsAt - time.stoodStillMs;
  if (!before || 'restMs' in before) return [endsAt];
  return before[0] === endsAt ? before : [endsAt, deadline.durationMs];
}

export function restoreDeadline(record: DeadlineRecord, time: RunningTime): Deadline {
  return new Deadline(0, restOf(record, time));
}

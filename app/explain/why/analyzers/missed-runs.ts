import type { CronJob, Stored } from '../../../contracts/k8s/index.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import { scheduleOf } from '../../objects/schedule.ts';
import { about, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

/** A controller starts a Job within seconds. */
const LATE_MS = 30_000;
/** With a shorter deadline, the controller may look only after it has passed. */
const SHORTEST_DEADLINE_S = 10;

/** A CronJob whose scheduled times have passed without a Job. The warning ends when it starts one, or is changed. */
export const missedRunsAnalyzer: Analyzer<CronJob> = {
  kinds: ['CronJob'],
  analyze: () => undefined,
  notes(cronJob, { now }) {
    const { spec, status, metadata } = cronJob;
    const schedule = scheduleOf(cronJob);
    if (!spec || !schedule || metadata.deletionTimestamp) return [];
    // Under Forbid, a Job that is still running is the reason, and the CronJob's own analyzer tells of it.
    if (spec.concurrencyPolicy === 'Forbid' && status?.active?.length) return [];
    // The present schedule says nothing about the times before it was written, or while it was suspended.
    const times = [status?.lastScheduleTime, status?.lastSuccessfulTime].flatMap((time) =>
      time ? Date.parse(time) : [],
    );
    const since = Math.max(lastWriteOf(cronJob), ...times);
    const firstAt = schedule.next(since);
    // One run may be missed by chance, as when the controller restarts.
    const secondAt = firstAt && schedule.next(firstAt);
    if (!secondAt || secondAt > now - LATE_MS) return [];
    const first = new Date(firstAt).toISOString().replace(/T(\d\d:\d\d).*/, ' $1 UTC');
    const summary = `${named(cronJob)} has missed its runs since ${first}: the schedule is "${spec.schedule}", and it started no Job.${deadlineOf(cronJob)}`;
    return [about(cronJob, summary, { caption: 'missed its runs' })];
  },
};

function deadlineOf({ spec }: Stored<CronJob>): string {
  const seconds = spec?.startingDeadlineSeconds;
  if (seconds === undefined || seconds >= SHORTEST_DEADLINE_S) return '';
  return ` With startingDeadlineSeconds: ${seconds}, the controller can come too late for every run. Raise or remove it.`;
}

import type { CronJob, Job, Stored } from '../../../contracts/k8s/index.ts';
import { eventTime } from '../../objects/object-index.ts';
import { creationRefused } from '../causes/admission.ts';
import { controllerDown } from '../causes/components.ts';
import { about, faultOnly, resultOf, type Analyzer, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { counted, named } from '../words.ts';

/** Two runs may overlap by chance. */
const PILE_SIZE = 3;

export const cronJobAnalyzer: Analyzer<CronJob> = {
  kinds: ['CronJob'],
  analyze(cronJob, context) {
    if (cronJob.spec?.suspend)
      return about(cronJob, `${named(cronJob)} is suspended (spec.suspend: true), so it starts no Jobs.`, {
        caption: 'starts no Jobs',
        isNote: true,
      });
    const [event] = context.events(cronJob);
    const isInvalid = /^(UnknownTimeZone|InvalidSchedule|Unparseable(CronJob)?Schedule)$/i.test(event?.reason ?? '');
    const invalid = isInvalid ? about(cronJob, `${event?.message}`) : undefined;
    const refused = event?.reason === 'FailedCreate' ? creationRefused(cronJob, context) : undefined;
    const idle = controllerDown('cronjob', context) ?? invalid ?? refused;
    if (idle) return resultOf(idle, cronJob, `${named(cronJob)} starts no Jobs.`);
    const jobs = context
      .children<Job>(cronJob, 'Job')
      .sort((a, b) => b.metadata.creationTimestamp.localeCompare(a.metadata.creationTimestamp));
    // A Job that has only just started says nothing yet: the one before it counts.
    const latest = jobs.find((job) => job.status?.completionTime ?? faultOnly(context.diagnose(job)));
    return (
      resultOf(
        latest && faultOnly(context.diagnose(latest)),
        cronJob,
        `The latest run of ${named(cronJob)} did not succeed.`,
      ) ?? outlastsSchedule(cronJob, jobs, context)
    );
  },
};

/** Runs that take longer than the time between them pile up or, under Forbid, block the next. @param jobs newest first */
function outlastsSchedule(
  cronJob: Stored<CronJob>,
  jobs: readonly Stored<Job>[],
  context: Investigation,
): Finding | undefined {
  const active = jobs.filter(({ metadata }) => cronJob.status?.active?.some(({ uid }) => uid === metadata.uid));
  const oldest = active.at(-1);
  if (!oldest) return undefined;
  const { creationTimestamp } = oldest.metadata;
  const { concurrencyPolicy, schedule } = cronJob.spec ?? {};
  const isBlocking =
    concurrencyPolicy === 'Forbid' &&
    context
      .events(cronJob)
      .some((event) => event.reason === 'JobAlreadyActive' && eventTime(event) > Date.parse(creationTimestamp));
  if (!isBlocking && active.length < PILE_SIZE) return undefined;
  const minutes = counted(Math.round(context.ageMs(creationTimestamp) / 60_000), 'minute');
  const remedy = oldest.spec?.activeDeadlineSeconds ? '' : ' No activeDeadlineSeconds ends it.';
  const effect = isBlocking ? 'skips its runs' : `has ${active.length} Jobs running at once`;
  return resultOf(
    about(
      oldest,
      `${named(oldest)} is still running after ${minutes}, past the next time in the schedule "${schedule}".${remedy}`,
    ),
    cronJob,
    `${named(cronJob)} ${effect} (concurrencyPolicy: ${concurrencyPolicy}).`,
  );
}

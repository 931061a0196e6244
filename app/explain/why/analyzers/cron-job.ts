import { isDeepStrictEqual } from 'node:util';
import type { CronJob, Job, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { eventTime } from '../../objects/object-index.ts';
import { isActive } from '../../objects/pods.ts';
import { creationRefused } from '../causes/admission.ts';
import { controllerDown } from '../causes/components.ts';
import { replacedImage } from '../causes/older-template.ts';
import { about, faultOnly, involvesMachine, resultOf, type Analyzer, type Finding } from '../finding.ts';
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
        latest && faultOfRun(latest, cronJob, context),
        cronJob,
        `The latest run of ${named(cronJob)} did not succeed.`,
      ) ?? outlastsSchedule(cronJob, jobs, context)
    );
  },
};

/** A Job keeps the template that it was created from, so correcting the CronJob does not help one that is stuck. */
function faultOfRun(job: Stored<Job>, cronJob: Stored<CronJob>, context: Investigation): Finding | undefined {
  const fault = faultOnly(context.diagnose(job));
  const template = cronJob.spec?.jobTemplate.spec?.template.spec;
  const pod = context.children<Pod>(job, 'Pod').find(isActive);
  if (!fault || !pod || !template || involvesMachine(fault)) return fault;
  if (isDeepStrictEqual(job.spec?.template.spec, template)) return fault;
  const reach = `A change of ${named(cronJob)} reaches only new Jobs`;
  const images = replacedImage(pod, template);
  if (!images) return about(job, `${named(job)} still has an older template. ${reach}.`, { because: fault });
  const summary = `${named(job)} still has the image ${images.old}, which cannot be pulled. ${reach}, so delete the old ones.`;
  return about(job, summary, { evidence: [`The template now has image ${images.fresh}.`] });
}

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
  const stuck = faultOfRun(oldest, cronJob, context);
  const pile = `has ${active.length} Jobs ${stuck ? 'that have not finished' : 'running at once'}`;
  const effect = isBlocking ? 'skips its runs' : pile;
  return resultOf(
    stuck ??
      about(
        oldest,
        `${named(oldest)} is still running after ${minutes}, past the next time in the schedule "${schedule}".${remedy}`,
      ),
    cronJob,
    `${named(cronJob)} ${effect} (concurrencyPolicy: ${concurrencyPolicy}).`,
  );
}

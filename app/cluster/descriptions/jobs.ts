import type { CronJob, Job, Pod, Stored } from '../../contracts/k8s/index.ts';
import { imageTagOf, versionOf } from '../map/version.ts';
import { isActive, uidsOf, type Comparison, type Members } from './members.ts';
import { podRules } from './pod.ts';
import { counted, present } from './words.ts';

function endOf({ status }: Stored<Job>): { type: string; reason?: string | undefined } | undefined {
  return status?.conditions?.find((one) => one.status === 'True' && ['Complete', 'Failed'].includes(one.type));
}

/** A CronJob's finished Jobs are history, not something that is still wanted. */
export function isJobHistory(job: Stored<Job>): boolean {
  return endOf(job)?.type === 'Complete' && (job.metadata.ownerReferences ?? []).some(({ kind }) => kind === 'CronJob');
}

export function compareJob(job: Stored<Job>, members: Members): Comparison {
  const end = endOf(job);
  const {
    completions = 1,
    backoffLimit = 6,
    template,
    suspend,
    parallelism = 1,
    activeDeadlineSeconds: deadline,
  } = job.spec!;
  const pods = members.ownedBy<Pod>('Pod', job);
  const succeeded = pods.filter(({ status }) => status?.phase === 'Succeeded');
  const active = pods.filter(isActive);
  // The status counts Pods that are gone, but lags behind those that are there.
  const done = Math.max(succeeded.length, job.status?.succeeded ?? 0);
  const failed = Math.max(pods.filter(({ status }) => status?.phase === 'Failed').length, job.status?.failed ?? 0);
  const noteOf = (): string | undefined => {
    if (end?.type === 'Failed') return `gave up: ${end.reason}`;
    if (suspend) return 'suspended';
    return failed > 0 && !end ? `${failed} failed; at most ${backoffLimit} may` : undefined;
  };
  const row = {
    version: pods[0] && versionOf('Pod', pods[0].metadata),
    label: imageTagOf(template.spec),
    podUids: uidsOf([...succeeded, ...active]),
    missing: Math.max(0, completions - done - active.length),
  };
  return {
    wanted: `wants ${completions} done`,
    actual: `has ${done}`,
    state: end?.type === 'Failed' ? 'failed' : end || done >= completions ? 'met' : 'gap',
    rows: [row],
    note: noteOf(),
    details: present(
      parallelism !== 1 && `${parallelism} at a time`,
      deadline !== undefined && `gives up after ${deadline} s`,
      ...podRules(template.spec),
    ),
  };
}

export function compareCronJob(cronJob: Stored<CronJob>, members: Members): Comparison {
  const jobs = members.ownedBy<Job>('Job', cronJob);
  const { timeZone, concurrencyPolicy = 'Allow', startingDeadlineSeconds: deadline } = cronJob.spec ?? {};
  const running = jobs.filter((job) => !endOf(job)).length;
  return {
    wanted: 'repeats',
    actual: `has ${counted(jobs.length, 'Job')}`,
    state: 'met',
    rows: [],
    note: cronJob.spec?.suspend ? 'suspended' : `at ${cronJob.spec?.schedule} · ${running} running`,
    details: present(
      timeZone && `time zone ${timeZone}`,
      concurrencyPolicy !== 'Allow' && `concurrencyPolicy ${concurrencyPolicy}`,
      deadline !== undefined && `starts at most ${deadline} s late`,
    ),
  };
}

// Kubernetes keeps failed Jobs and their Pods for reading. Once a later run has succeeded, they tell of the past.
import type { Job, KubeObject, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { conditionOf } from '../../objects/conditions.ts';
import type { Investigation } from '../investigation.ts';

const hasSucceeded = (job: Stored<Job>): boolean => job.status?.completionTime !== undefined;

function hasLaterSuccess(job: Stored<Job>, context: Investigation): boolean {
  const cronJob = context.owners(job).find(({ kind }) => kind === 'CronJob');
  const runs = cronJob ? context.children<Job>(cronJob, 'Job') : [];
  return runs.some((run) => hasSucceeded(run) && run.metadata.creationTimestamp > job.metadata.creationTimestamp);
}

export function isEarlierFailedRun(object: Stored<KubeObject>, context: Investigation): boolean {
  if (object.kind === 'Job')
    return conditionOf(object, 'Failed')?.status === 'True' && hasLaterSuccess(object, context);
  if (object.kind !== 'Pod' || (object as Stored<Pod>).status?.phase !== 'Failed') return false;
  const job = context.owners(object).find(({ kind }) => kind === 'Job');
  return job !== undefined && (hasSucceeded(job) || hasLaterSuccess(job, context));
}

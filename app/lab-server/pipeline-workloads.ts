import type { KubeClient } from '../cluster/cluster.ts';
import type { Deployment, Job } from '../contracts/k8s/index.ts';
import type { PipelineWorkloads } from '../contracts/lab/pipeline.ts';
import { isRolledOut } from '../grading/checks/deployments.ts';

const isComplete = ({ status }: Job): boolean =>
  status?.conditions?.some((condition) => condition.type === 'Complete' && condition.status === 'True') ?? false;

function entryOf(
  kind: string,
  { metadata }: Deployment | Job,
  isFinished: boolean,
): [string, PipelineWorkloads[string]] {
  return [`${kind}/${metadata?.name}`, { version: `${metadata?.uid} ${metadata?.generation}`, isFinished }];
}

export async function readWorkloads(client: KubeClient, namespace: string): Promise<PipelineWorkloads> {
  const deployments = await client.list({ group: 'apps', version: 'v1', resource: 'deployments', namespace });
  const jobs = await client.list({ group: 'batch', version: 'v1', resource: 'jobs', namespace });
  return Object.fromEntries([
    ...(deployments.items as readonly Deployment[]).map((one) => entryOf('deployment', one, isRolledOut(one))),
    ...(jobs.items as readonly Job[]).map((one) => entryOf('job', one, isComplete(one))),
  ]);
}

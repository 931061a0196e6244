// The cluster's side of `lab pipeline`. The client runs the commands, and reports before and after.
import { pipelineReport, type PipelineReport } from '../contracts/lab/pipeline.ts';
import type { LabCommand } from './command.ts';
import { readWorkloads } from './pipeline-workloads.ts';

function summaryOf({ steps, onFailure }: PipelineReport): string {
  if (!steps) return 'The pipeline failed under prepare, so no step ran.';
  if (!steps.failed) return 'The pipeline passed.';
  const failure = `The pipeline failed at step ${steps.passed.length + 1}.`;
  if (onFailure?.failed) return `${failure} A command under onFailure failed too.`;
  return onFailure?.passed.length ? `${failure} The commands under onFailure succeeded.` : failure;
}

/** Stored in the cluster, the record of a run is saved and rewound with what the run did. */
function eventOf(report: PipelineReport): object {
  const { serviceAccount, namespace, prepare, steps, onFailure } = report;
  const annotations = {
    prepared: prepare?.passed.join('\n') ?? '',
    passed: steps?.passed.join('\n') ?? '',
    failed: prepare?.failed ?? steps?.failed ?? '',
    recovered: onFailure?.passed.join('\n') ?? '',
    commands: JSON.stringify(report.commands ?? []),
  };
  return {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { generateName: 'pipeline-', annotations },
    involvedObject: { apiVersion: 'v1', kind: 'ServiceAccount', namespace, name: serviceAccount },
    source: { component: 'lab-pipeline' },
    type: 'Normal',
    reason: annotations.failed ? 'PipelineFailed' : 'PipelinePassed',
    message: summaryOf(report),
  };
}

export const pipelineCommand: LabCommand = {
  section: 'images',
  usage: ['lab pipeline FILE                  Run a list of kubectl commands as a ServiceAccount'],
  assistance: 'power',
  async run([verb, json = ''], { cluster }) {
    if (verb !== '__report' && verb !== '__observe') throw new Error('"lab pipeline" needs a terminal.');
    const report = pipelineReport.parse(JSON.parse(json));
    const { serviceAccount, namespace, prepare } = report;
    // If the API server is down, the pipeline's own command is to say so.
    if (verb === '__observe') return JSON.stringify(await readWorkloads(cluster.client, namespace).catch(() => ({})));
    const base = `/api/v1/namespaces/${namespace}`;
    if (!prepare) {
      const { code } = await cluster.client.raw('GET', `${base}/serviceaccounts/${serviceAccount}`);
      if (code === 404) throw new Error(`there is no ServiceAccount ${serviceAccount} in the namespace ${namespace}`);
      return cluster.kubeconfigPath;
    }
    const now = new Date(cluster.capability('time')?.state.now ?? Date.now()).toISOString().replace(/\.\d+/, '');
    const { code } = await cluster.client.raw('POST', `${base}/events`, {
      body: { ...eventOf(report), firstTimestamp: now, lastTimestamp: now, count: 1 },
      headers: { 'content-type': 'application/json' },
    });
    const summary = summaryOf(report);
    return code < 300 ? summary : `${summary} The API server refused its event with HTTP ${code}.`;
  },
};

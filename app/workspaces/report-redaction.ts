// Removes secrets from what a learner shares: by their place in a command, and by the values of the cluster's Secrets.
import { redact, REDACTED } from '../base/log/redact.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { RedactedDetails, ReportDetails } from '../contracts/ipc/workspaces.ts';
import type { Secret } from '../contracts/k8s/index.ts';
import { logDefect } from '../shared/defect.ts';
import { redactCommand } from './command-redaction.ts';

const LIST_LIMIT_MS = 3_000;
/** A shorter value would be found in every line. */
const MIN_VALUE_LENGTH = 4;

export interface Redactor {
  /** False: the cluster's Secrets could not be read, so their values may remain. */
  readonly areSecretsChecked: boolean;
  readonly text: (text: string) => string;
  readonly command: (line: string) => string;
}

export async function redactorFor(cluster: Cluster | undefined): Promise<Redactor> {
  const values = cluster ? await secretValues(cluster) : [];
  const text = (whole: string): string =>
    redact((values ?? []).reduce((rest, value) => rest.replaceAll(value, REDACTED), whole));
  return { areSecretsChecked: values !== undefined, text, command: (line) => text(redactCommand(line)) };
}

export async function redactReport(details: ReportDetails, cluster: Cluster | undefined): Promise<RedactedDetails> {
  const { areSecretsChecked, text, command } = await redactorFor(cluster);
  return { areSecretsChecked, checks: details.checks.map(text), commands: details.commands.map(command) };
}

/** Plain and encoded, the longest first. The Secrets of the learner's own contexts are not read. */
async function secretValues(cluster: Cluster): Promise<string[] | undefined> {
  if (cluster.provider !== 'sim' && cluster.provider !== 'kind') return undefined;
  const secrets = await cluster.client
    .list<Secret>({ group: '', version: 'v1', resource: 'secrets' }, { signal: AbortSignal.timeout(LIST_LIMIT_MS) })
    // Many steps stop the API server, and they can be reported too.
    .catch(logDefect);
  return secrets?.items
    .flatMap(({ data = {} }) => Object.values(data))
    .flatMap((encoded) => [encoded, Buffer.from(encoded, 'base64').toString().trim()])
    .filter((value) => value.length >= MIN_VALUE_LENGTH)
    .sort((a, b) => b.length - a.length);
}

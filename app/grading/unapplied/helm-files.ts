// A values file or a chart's file, compared with what Helm stored for the release's latest revision.
import { posix } from 'node:path';
import type { Secret, Stored } from '../../contracts/k8s/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { helmRelease } from '../checks/helm-release.ts';
import { listObjects } from '../checks/objects.ts';
import { parseDocuments } from '../host-files.ts';
import { differences } from '../manifests/field-differences.ts';
import type { Releasing } from './file-uses.ts';
import type { WrittenFile } from './written-files.ts';

interface Revision {
  /** The values that the command was given. */
  readonly config?: object;
  readonly chart: { readonly values?: object; readonly templates?: readonly { name: string; data: string }[] };
}

async function latestRevision({ name, namespace }: Releasing, context: CheckContext): Promise<Revision | undefined> {
  const secrets = (await listObjects({ kind: 'Secret', namespace }, context)) as Stored<Secret>[];
  const numberOf = ({ metadata }: Stored<Secret>): number => Number(metadata.labels?.['version']);
  const [latest] = secrets
    .filter(({ type, metadata }) => type === 'helm.sh/release.v1' && metadata.labels?.['name'] === name)
    .sort((one, other) => numberOf(other) - numberOf(one));
  return latest && (helmRelease(latest) as Revision);
}

/** Whether the release was made from something other than this file, which is one of its inputs. */
export async function isUpgradePending(
  releasing: Releasing,
  { path, text }: WrittenFile,
  context: CheckContext,
): Promise<boolean> {
  const inChart = posix.relative(releasing.chart, path);
  const isValues = releasing.values.includes(path);
  if (!isValues && inChart !== 'values.yaml' && !inChart.startsWith('templates/')) return false;
  const revision = await latestRevision(releasing, context);
  if (!revision) return isValues;
  const lacksValues = (stored: object = {}): boolean =>
    differences(parseDocuments(text)[0] ?? {}, stored).some(({ inFile }) => inFile !== undefined && inFile !== null);
  if (isValues) return lacksValues(revision.config);
  if (inChart === 'values.yaml') return lacksValues(revision.chart.values);
  const { data = '' } = revision.chart.templates?.find(({ name }) => name === inChart) ?? {};
  // The decoder drops a byte order mark, as the reader of the learner's files does.
  return new TextDecoder().decode(Buffer.from(data, 'base64')).replaceAll('\r\n', '\n') !== text;
}

import type { Deployment, Pod } from '../../contracts/k8s/index.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { missingSighting } from '../sightings/object-sightings.ts';
import { withFullStop } from '../sightings/sighting.ts';
import type { CheckContext, CheckResult, CheckType } from './check.ts';
import { listObjects } from './objects.ts';

const SERVER_ERRORS_FROM = 500;
const FAILED_WEBHOOK = 'failed calling webhook';

async function tryPod(
  { namespace, spec, deployment, allowed, error = '' }: CheckSpecs['admission'],
  context: CheckContext,
): Promise<CheckResult> {
  const { initContainers = [], containers = [] } = (spec ?? {}) as Partial<NonNullable<Pod['spec']>>;
  const images = [...initContainers.map(({ image }) => `${image} (init)`), ...containers.map(({ image }) => image)];
  const what = deployment
    ? `a new Pod of Deployment ${deployment}`
    : `a test Pod of ${images.join(', ')} in ${namespace}`;
  const expected = `${what} is ${allowed ? 'admitted' : 'refused'}`;
  const deployments = deployment ? await listObjects({ kind: 'Deployment', namespace }, context) : [];
  const owner = (deployments as readonly Deployment[]).find(({ metadata }) => metadata?.name === deployment);
  const template = spec ? { spec, metadata: {} } : owner?.spec?.template;
  if (!template) {
    const seen = missingSighting({ kind: 'Deployment', namespace, name: deployment });
    return { passed: false, expected, observed: 'there is no such Deployment', seen };
  }

  const metadata = { ...template.metadata, generateName: 'test-' };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata, spec: template.spec };
  const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods?dryRun=All`;
  const answer = await context.cluster.client.raw('POST', path, { body, signal: context.signal });
  if (answer.code < 300)
    return { passed: allowed, expected, observed: 'it is admitted', seen: { symptom: 'A test Pod was admitted.' } };
  const { message = '' } = JSON.parse(answer.body) as { message?: string };
  // A webhook that does not answer refuses with a server error. That counts only where the check asks for it.
  const isVerdict = answer.code < SERVER_ERRORS_FROM || error.includes(FAILED_WEBHOOK);
  const isRefusal = isVerdict && message.includes(error);
  const refused = `A test Pod was refused${allowed ? '' : ' for another reason'}`;
  const seen = { symptom: `${refused}.`, detail: withFullStop(`${refused}: ${message}`) };
  return { passed: !allowed && isRefusal, expected, observed: message, seen };
}

/** The API server would admit each example, or would refuse each. It is asked by a dry run, which stores nothing. */
export const admission: CheckType<'admission'> = {
  kind: 'admission',
  async run(first, context) {
    const examples = [first, ...(first.also ?? []).map((example) => ({ ...first, ...example }))];
    const results = await Promise.all(examples.map((example) => tryPod(example, context)));
    return results.find(({ passed }) => !passed) ?? results[0]!;
  },
};

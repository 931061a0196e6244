import { expect, test } from 'vitest';
import { LONG_AGO, objectOf, podOf, whyOver } from './testing.ts';

test('the card of a ConfigMap names what it breaks, and does not take that symptom for its own', async () => {
  const env = [{ name: 'COLOR', valueFrom: { configMapKeyRef: { name: 'settings', key: 'color' } } }];
  const message = "couldn't find key color in ConfigMap default/settings";
  const status = { ready: false, state: { waiting: { reason: 'CreateContainerConfigError', message } } };
  const settings = objectOf('ConfigMap', 'settings', { data: { colour: 'red' } });
  const flags = await whyOver([settings, podOf('web', { container: { env }, status })]).flags();
  expect(flags.find(({ object }) => object.kind === 'ConfigMap')).toMatchObject({ tone: 'bad', brief: 'breaks web' });
});

const ownedBy = (kind: string, name: string) => ({ ownerReferences: [{ kind, name, uid: `${kind}/${name}` }] });
const runAt = (name: string, hour: number, status: object) =>
  objectOf(
    'Job',
    name,
    { spec: { template: { spec: { containers: [] } } }, status },
    { ...ownedBy('CronJob', 'backup'), creationTimestamp: `2020-01-01T0${hour}:00:00Z` },
  );
const FAILED = { conditions: [{ type: 'Failed', status: 'True', reason: 'BackoffLimitExceeded' }] };
const COMPLETE = { completionTime: LONG_AGO, conditions: [{ type: 'Complete', status: 'True' }] };
const failedPodOf = (job: string) => ({
  ...podOf('try', { metadata: ownedBy('Job', job) }),
  status: { phase: 'Failed' },
});

test.each([
  ['a later run has succeeded', 3, 'failed', { failed: 'past', try: 'past' }],
  ['only an earlier run has succeeded', 1, 'failed', { failed: 'bad', try: 'bad' }],
  ["the Pod's own Job has succeeded on a retry", 1, 'good', { failed: 'bad', try: 'past' }],
])('a failed Job and Pod have these tones when %s', async (_, hour, owner, expected) => {
  const runs = [runAt('failed', 2, FAILED), runAt('good', hour, COMPLETE)];
  const { flags } = await whyOver([objectOf('CronJob', 'backup'), ...runs, failedPodOf(owner)]).tones();
  expect(Object.fromEntries(flags.map(({ object, tone }) => [object.name, tone]))).toMatchObject(expected);
});

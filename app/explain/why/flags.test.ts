import { expect, test } from 'vitest';
import { objectOf, podOf, whyOver } from './testing.ts';

test('the card of a ConfigMap names what it breaks, and does not take that symptom for its own', async () => {
  const env = [{ name: 'COLOR', valueFrom: { configMapKeyRef: { name: 'settings', key: 'color' } } }];
  const message = "couldn't find key color in ConfigMap default/settings";
  const status = { ready: false, state: { waiting: { reason: 'CreateContainerConfigError', message } } };
  const settings = objectOf('ConfigMap', 'settings', { data: { colour: 'red' } });
  const flags = await whyOver([settings, podOf('web', { container: { env }, status })]).flags();
  expect(flags.find(({ object }) => object.kind === 'ConfigMap')).toMatchObject({ tone: 'bad', brief: 'breaks web' });
});

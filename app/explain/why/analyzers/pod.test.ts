import { expect, test } from 'vitest';
import { objectOf, whyAbout } from '../testing.ts';

const message = 'The node was low on resource: ephemeral-storage.';
const disruption = (reason: string) => ({
  conditions: [{ type: 'DisruptionTarget', status: 'True', reason, message }],
});
const event = objectOf('Event', 'web.1', {
  type: 'Warning',
  reason: 'Evicted',
  message,
  involvedObject: { uid: 'Pod/web' },
});
const completed = (status: object) =>
  objectOf('Pod', 'web', { spec: { nodeName: 'worker', containers: [] }, status: { phase: 'Succeeded', ...status } });

test.each([
  ['its reason', [completed({ reason: 'Evicted', message })]],
  ['a condition', [completed(disruption('TerminationByKubelet'))]],
  ['an event', [completed({}), event]],
])('a Pod that exits with 0 at its eviction is known by %s', async (_, objects) => {
  expect((await whyAbout(objects, { provider: 'kind' })).summary).toMatch(/was stopped.*evicted.*low on resource/i);
});

test('a Pod that came to its own end has completed', async () => {
  expect((await whyAbout([completed({})])).summary).toBe('Pod web has completed.');
});

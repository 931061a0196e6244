import { expect, test } from 'vitest';
import { objectOf, podOf, whyAbout } from '../testing.ts';

const ago = (seconds: number): string => new Date(Date.now() - seconds * 1_000).toISOString();

test.each([
  ['comes every ten seconds', { count: 10, first: 95, last: 5 }, 'warning'],
  ['has stopped coming', { count: 10, first: 150, last: 60 }, undefined],
  ['came twice', { count: 2, first: 15, last: 5 }, undefined],
  ['is held back by the rate limit', { count: 25, first: 440, last: 200 }, 'warning'],
  ['comes once an hour', { count: 5, first: 15_000, last: 600 }, undefined],
  ['came before the latest change', { count: 10, first: 95, last: 5, changed: 2 }, undefined],
  ["is about a real cluster's own Pod", { count: 10, first: 95, last: 5, namespace: 'kube-system' }, 'info'],
])('a Warning event that %s', async (_, given, level) => {
  const { count, first, last, changed, namespace } = { changed: 20_000, namespace: 'default', ...given };
  const pod = podOf('web', { metadata: { namespace, creationTimestamp: ago(changed) } });
  const event = objectOf('Event', 'one', {
    type: 'Warning',
    reason: 'FailedMount',
    message: 'It failed.',
    involvedObject: { kind: 'Pod', uid: 'Pod/web' },
    count,
    firstTimestamp: ago(first),
    lastTimestamp: ago(last),
  });
  const { notes } = await whyAbout([pod, event], { provider: 'context' });
  expect(notes.find(({ summary }) => summary.endsWith('FailedMount: It failed.'))?.level).toBe(level);
});

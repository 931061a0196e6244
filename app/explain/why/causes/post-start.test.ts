import { expect, test } from 'vitest';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import { LONG_AGO, objectOf, whyAbout } from '../testing.ts';

const hooked = { name: 'app', lifecycle: { postStart: { exec: { command: ['sleep', 'infinity'] } } } };
const names = ['app', 'helper'];
const pod = objectOf('Pod', 'web', {
  spec: { nodeName: 'worker', containers: [hooked, { name: 'helper' }] },
  status: {
    phase: 'Pending',
    containerStatuses: names.map((name) => ({ name, state: { waiting: { reason: 'ContainerCreating' } } })),
  },
});
const eventOn = (container: string, reason: string, lastTimestamp = LONG_AGO): KubeObject =>
  objectOf('Event', container, {
    type: 'Normal',
    reason,
    lastTimestamp,
    involvedObject: { uid: 'Pod/web', fieldPath: `spec.containers{${container}}` },
  });

test.each([
  ['long ago', [eventOn('app', 'Started')], 'broken', 'its postStart hook has not ended'],
  ['just now', [eventOn('app', 'Started', new Date().toISOString())], 'waiting', 'its postStart hook has not ended'],
  ['before its events expired', [], 'unknown', 'cannot see whether that still runs'],
  ['not yet', [eventOn('app', 'Created')], 'unknown', 'does not know the cause'],
  ['before the next one', names.map((name) => eventOn(name, 'Started')), 'unknown', 'does not know the cause'],
])('a container with a hook that started %s', async (_, events, verdict, words) => {
  const diagnosis = await whyAbout([pod, ...events]);
  expect(diagnosis.summary).toContain(words);
  expect(diagnosis.verdict).toBe(verdict);
});

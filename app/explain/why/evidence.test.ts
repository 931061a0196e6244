import { expect, test } from 'vitest';
import { existence, type Change, type Failure } from './evidence.ts';
import { objectOf, podOf, whyAbout, whyOver } from './testing.ts';

const NOW = Date.parse('2030-01-01T00:10:00Z');
const ago = (seconds: number): number => NOW - seconds * 1_000;
const edit = (seconds: number) => ({ subject: 'the file', has: 'changed', at: ago(seconds) }) as const;
const level = (was: string, is: string | undefined) => ({ subject: 'it', has: 'changed', was, is }) as const;
const written = (seconds: number, subresource?: string) =>
  objectOf('Secret', 'key', {}, { managedFields: [{ time: new Date(ago(seconds)).toISOString(), subresource }] });

test.each<[string, Partial<Failure>, Change, string | undefined]>([
  ['a later change', {}, edit(10), 'the file has changed. Kubernetes will try again.'],
  ['an earlier change', {}, edit(70), undefined],
  ['a change in the same second', {}, edit(60), undefined],
  ['a change without a time', {}, { ...edit(10), at: undefined }, undefined],
  ['a change, if the failure has no time', { at: undefined }, edit(10), undefined],
  [
    'two readings that differ, if the failure has no time',
    { at: undefined },
    level('baseline', 'restricted'),
    'it has changed. Kubernetes will try again.',
  ],
  ['two readings that agree', {}, level('baseline', 'baseline'), undefined],
  ['a second reading that is missing', {}, level('baseline', undefined), undefined],
  ['a check that found nothing', {}, false, undefined],
  ['a write to an object', {}, written(10), 'Secret key has changed. Kubernetes will try again.'],
  ['a write to its status', {}, written(10, 'status'), undefined],
  ['a change that a try must have followed', { longestWaitMs: 5_000 }, edit(10), undefined],
  [
    'a change before a known try',
    { retryAt: ago(-80) },
    edit(10),
    'the file has changed. Kubernetes will try again in 1 min 20 s.',
  ],
  ['a change before a running try', { retryAt: ago(1) }, edit(10), 'the file has changed. Kubernetes is trying again.'],
])('a failure of a minute ago, and %s', (_, failure, change, told) => {
  const context = whyOver([], { capabilities: { time: { state: { now: NOW } } } as never }).lastKnown();
  const finding = context.ifOutdated({ summary: 'It failed.', at: ago(60), ...failure }, change);
  expect(finding).toEqual(told && { summary: `It failed. Since then, ${told}`, state: 'waiting', isPast: true });
});

test.each([
  ['Secret', 'key', false, 'Secret key has appeared'],
  ['Secret', 'key', true, undefined],
  ['Secret', 'other', true, 'Secret other has been removed'],
  ['Secret', 'other', false, undefined],
  ['KindThatCannotBeListed', 'other', true, undefined],
])('%s %s, which existed at the failure: %s', (kind, name, existed, told) => {
  const context = whyOver([objectOf('Secret', 'key')]).lastKnown();
  const finding = context.ifOutdated({ summary: 'It failed.' }, existence({ kind, name }, existed, context));
  expect(finding?.summary).toBe(told && `It failed. Since then, ${told}. Kubernetes will try again.`);
});

test('a key that the kubelet misses has not appeared because the Secret cannot be read', async () => {
  const waiting = { reason: 'CreateContainerConfigError', message: 'references non-existent secret key: token' };
  const container = { envFrom: [{ secretRef: { name: 'key' } }] };
  const pod = podOf('web', { container, status: { ready: false, state: { waiting } } });
  expect((await whyAbout([pod, objectOf('Secret', 'key')])).verdict).toBe('broken');
});

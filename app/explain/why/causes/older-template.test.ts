import { expect, test } from 'vitest';
import { LONG_AGO, objectOf, podOf, whyAbout } from '../testing.ts';

const ownerReferences = [{ kind: 'StatefulSet', name: 'db', uid: 'StatefulSet/db' }];
const terminated = { exitCode: 1, reason: 'Error', startedAt: LONG_AGO, finishedAt: LONG_AGO };
const CRASHING = { ready: false, state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: { terminated } };
const secret = (name: string) => ({ envFrom: [{ secretRef: { name } }] });

/** Everything that Why says of a Pod whose StatefulSet now has this container. */
async function said(old: Parameters<typeof podOf>[1], container: object, status = {}, spec = {}): Promise<string> {
  const pod = podOf('db-0', { ...old, metadata: { ownerReferences } }) as { status?: object };
  const template = { spec: { containers: [{ name: 'app', image: 'app:v1', ...container }], ...spec } };
  const fields = { spec: { template, updateStrategy: { type: 'OnDelete' } }, status: { updateRevision: 'new' } };
  const objects = [{ ...pod, status: { ...pod.status, ...status } }, objectOf('StatefulSet', 'db', fields)];
  const { summary, causes } = await whyAbout([...(objects as never[]), objectOf('Secret', 'login')], { log: 'bad' });
  const text = [summary, ...causes.map((cause) => cause.summary)].join(' ');
  expect(text).toContain('still has an older Pod template');
  return text;
}

test('a working Pod need not be deleted', async () => {
  expect(await said({}, { image: 'app:v2' })).not.toMatch(/delete/i);
});

test('nor need a failing one, if the template changes nothing that the fault depends on', async () => {
  const added = { volumeMounts: [{ name: 'token', mountPath: '/token' }], resources: { requests: { cpu: '1' } } };
  const old = { status: CRASHING, container: added };
  expect(await said(old, { ports: [{ containerPort: 80 }] }, {}, { nodeSelector: { a: 'b' } })).not.toMatch(/delete/i);
  expect(await said({ spec: { nodeName: undefined } }, { args: ['-v'] }, { conditions: [] })).not.toMatch(/delete/i);
});

test('a change that may cure the fault is named, and the advice depends on it', async () => {
  expect(await said({ status: CRASHING }, { args: ['-v'] })).toContain(
    'changes args. If that corrects the fault, delete',
  );
});

test('a missing Secret is cured only by a template whose Secret exists', async () => {
  const status = { ready: false, state: { waiting: { reason: 'CreateContainerConfigError' } } };
  const old = { status, container: secret('logn') };
  expect(await said(old, secret('login'), { phase: 'Pending' })).toContain('Delete the old Pods');
  expect(await said(old, secret('lgin'), { phase: 'Pending' })).not.toMatch(/delete/i);
});

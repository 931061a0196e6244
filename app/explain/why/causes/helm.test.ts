import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import { LONG_AGO, objectOf, podOf, whyAbout } from '../testing.ts';

const metadata = { annotations: { 'meta.helm.sh/release-name': 'shop', 'meta.helm.sh/release-namespace': 'default' } };
const CRASHED = { ready: false, state: { terminated: { exitCode: 1, reason: 'Error' } } };
const container = { envFrom: [{ secretRef: { name: 'db' } }] };

const hook = (kind: string, name: string, event: string, phase = ''): object => ({
  kind,
  name,
  events: [event],
  last_run: { phase },
});

function release(fields: object, version = 1): KubeObject {
  const zipped = gzipSync(JSON.stringify({ name: 'shop', version, info: { status: 'failed' }, ...fields }));
  const secret = { type: 'helm.sh/release.v1', data: { release: btoa(zipped.toString('base64')) } };
  return objectOf('Secret', `shop.v${version}`, secret, { labels: { name: 'shop', version: `${version}` } });
}

const RUNNING = hook('Job', 'migrate', 'pre-install', 'Running');
const manifest = '---\n# Source: empty.yaml\n---\nkind: Secret\nmetadata: {name: db}';

test.each([
  [{ manifest, hooks: [RUNNING] }, 'only after the pre-install hook Job migrate has succeeded'],
  [{ hooks: [RUNNING, hook('Secret', 'db', 'pre-install')] }, 'a lower helm.sh/hook-weight'],
  [{ hooks: [hook('Secret', 'db', 'post-install')] }, 'as a post-install hook'],
  [{ hooks: [RUNNING] }, 'Secret db does not exist'],
  [{ manifest, hooks: [hook('Job', 'migrate', 'pre-install', 'Succeeded')] }, 'Secret db does not exist'],
  [{ hooks: 'damaged' }, 'Secret db does not exist'],
])('a missing Secret and the release %j', async (fields, text) => {
  expect((await whyAbout([podOf('migrate', { container }), release(fields)])).summary).toContain(text);
});

test.each([
  ['post-install', '', true],
  ['post-install', 'Failed', false],
  ['post-upgrade', '', false],
])('a failing Pod and a %s hook in the phase "%s"', async (event, phase, isNamed) => {
  const hooks = [hook('Job', 'migrate', event, phase)];
  const { summary } = await whyAbout([podOf('api', { metadata, status: CRASHED }), release({ hooks })]);
  expect(summary.includes(`Helm has not run the ${event} hook Job migrate`)).toBe(isNamed);
});

test('what is healthy after a rollback mentions the revision that failed', async () => {
  const rollback = release({ info: { status: 'deployed', description: 'Rollback to 1' } }, 3);
  const { summary } = await whyAbout([podOf('api', { metadata }), release({}, 2), rollback]);
  expect(summary).toContain('Revision 2 of its Helm release failed and was rolled back');
});

test.each([
  ['2020-01-02T00:00:00Z', /Secret db changed after Pod db .* random password/],
  [LONG_AGO, /Its log says: password authentication failed$/],
])('a refused login with a Secret that was written at %s', async (time, summary) => {
  const objects = [
    podOf('api', { container, status: CRASHED }),
    podOf('db', { container: { ...container, image: 'postgres:17' } }),
    objectOf('Secret', 'db', {}, { ...metadata, managedFields: [{ time }] }),
  ];
  expect((await whyAbout(objects, { log: 'password authentication failed' })).summary).toMatch(summary);
});

test.each(['nginx:4.5120987e+07', 'nginx:1e+06', 'nginx:%!s(float64=1.27)'])('%s needs quotes', async (image) => {
  const status = { ready: false, state: { waiting: { reason: 'InvalidImageName' } } };
  expect((await whyAbout([podOf('web', { container: { image }, status })])).summary).toContain('tag in quotes');
});

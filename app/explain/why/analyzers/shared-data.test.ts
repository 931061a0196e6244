import { expect, test } from 'vitest';
import { podOf, whyAbout } from '../testing.ts';

const CLAIM = { persistentVolumeClaim: { claimName: 'data' } };
const HOST_PATH = { hostPath: { path: '/srv/db' } };

/** What Why says about one of two PostgreSQL servers. The second differs by these fields. */
async function saidOf(volume: object | undefined, { mount = {}, spec = {} } = {}): Promise<string> {
  const server = (name: string, ownMount: object, ownSpec: object) => {
    const volumeMounts = volume && [{ name: 'data', mountPath: '/var/lib/postgresql/data', ...ownMount }];
    const volumes = volume && [{ name: 'data', ...volume }];
    return podOf(name, { container: { image: 'postgres:17', volumeMounts }, spec: { volumes, ...ownSpec } });
  };
  return JSON.stringify(await whyAbout([server('one', {}, {}), server('two', mount, spec)]));
}

test.each([
  ['claim data', CLAIM],
  ['hostPath /srv/db', HOST_PATH],
])('two servers share the folder of %s', async (name, volume) => {
  expect(await saidOf(volume)).toContain(`Pod two runs a database on the same data directory, in ${name}.`);
});

test.each([
  ['no volume', undefined, {}],
  ['an emptyDir', { emptyDir: {} }, {}],
  ['another subPath of the claim', CLAIM, { mount: { subPath: 'two' } }],
  ['the hostPath of another node', HOST_PATH, { spec: { nodeName: 'other' } }],
])('a server with %s shares nothing', async (_, volume, second) => {
  const said = await saidOf(volume, second);
  expect(said).toContain('"verdict":"healthy"');
  expect(said).not.toContain('same data directory');
});

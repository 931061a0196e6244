import { expect, it, onTestFinished } from 'vitest';
import type { ContainerConfig } from '../container-runtime/cri.ts';
import { TestContainer } from '../container-runtime/engine/testing.ts';
import { MemoryVolumeStore } from '../linux/filesystem/volume.ts';

type Rights = Partial<ContainerConfig['securityContext']>;

const only = (...add: string[]): Rights => ({ capabilities: { drop: ['ALL'], add } });
const DATA = {
  'postgres:17': '/var/lib/postgresql/data',
  postgres: '/var/lib/postgresql',
  'mysql:8.4': '/var/lib/mysql',
  'mariadb:11': '/var/lib/mysql',
};
const ENV = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'a' }));
const READY = /ready (to accept|for) connections/;
const SWITCH = ['SETUID', 'SETGID'];

/** Starts one container after another on the same new volume, and returns the log of the last. */
async function lastLog(image: keyof typeof DATA, starts: readonly Rights[]): Promise<string> {
  const source = new MemoryVolumeStore({ clock: { now: () => 0 } }).create('uid/volumes/disk/a', 'disk');
  const mounts = [{ containerPath: DATA[image], source, readOnly: false }];
  let log = '';
  for (const rights of starts) {
    const securityContext = { privileged: false, supplementalGroups: [], readonlyRootfs: false, ...rights };
    const box = new TestContainer(image, { command: [], env: ENV, mounts, securityContext });
    onTestFinished(() => box.dispose());
    await box.clock.advance(10_000);
    log = Buffer.concat(box.container.logs.lines.map(({ bytes }) => bytes)).toString();
  }
  return log;
}

it.each<[keyof typeof DATA, string, Rights[], RegExp]>([
  [
    'postgres:17',
    'a new volume without CHOWN',
    [only(...SWITCH)],
    /^chown: changing ownership of '.*data': Operation not/,
  ],
  ['postgres:17', 'a new volume without SETUID', [only('CHOWN')], /^error: failed switching to 'postgres'/],
  ['postgres:17', 'its data without capabilities', [{}, only()], /^find: ‘.*data’: Permission denied/],
  ['postgres:17', 'its data without SETUID', [{}, only('DAC_OVERRIDE')], /^error: failed switching/],
  ['postgres:17', 'its data with what it needs', [{}, only('DAC_READ_SEARCH', ...SWITCH)], READY],
  ['postgres:17', 'its data and a read-only root', [{}, { readonlyRootfs: true }], /could not create lock file/],
  ['postgres:17', 'its data as their owner', [{}, { runAsUser: 999, ...only() }], READY],
  ['postgres:17', 'its data as another user', [{}, { runAsUser: 1000 }], /could not access directory/],
  ['postgres', 'its data', [{}, {}], /Skipping initialization.*PostgreSQL 18.*ready to accept/s],
  ['postgres', 'its data without capabilities', [{}, only()], /^find: ‘.*18\/docker’: Permission denied/],
  ['postgres', 'its data as their owner', [{}, { runAsUser: 999, ...only() }], READY],
  ['mysql:8.4', 'a new volume without CHOWN', [only(...SWITCH)], /chown: changing ownership of '\/var\/lib\/mysql'/],
  ['mysql:8.4', 'its data without capabilities', [{}, only()], /find: ‘.*mysql\/mysql’: Permission denied/],
  ['mysql:8.4', 'its data without SETUID', [{}, only('DAC_OVERRIDE')], /failed switching to 'mysql'/],
  ['mysql:8.4', 'its data with what it needs', [{}, only('DAC_OVERRIDE', ...SWITCH)], READY],
  ['mysql:8.4', 'its data and a read-only root', [{}, { readonlyRootfs: true }], /Read-only file system/],
  ['mysql:8.4', 'its data as their owner', [{}, { runAsUser: 999, ...only() }], READY],
  ['mysql:8.4', 'its data as another user', [{}, { runAsUser: 1000 }], /Permission denied/],
  ['mariadb:11', 'its data without capabilities', [{}, only()], /Permission denied/],
])('%s on %s', async (image, _, starts, expected) => {
  const log = await lastLog(image, starts);
  expect(log).toMatch(expected);
  expect(READY.test(log)).toBe(expected.source.includes('ready'));
});

import { expect, it, onTestFinished } from 'vitest';
import type { ContainerConfig } from '../container-runtime/cri.ts';
import { TestContainer } from '../container-runtime/engine/testing.ts';
import { MemoryVolumeStore, type MemoryVolume } from '../linux/filesystem/volume.ts';

type Rights = Partial<ContainerConfig['securityContext']>;

const only = (...add: string[]): Rights => ({ capabilities: { drop: ['ALL'], add } });
const DATA = {
  'postgres:17': '/var/lib/postgresql/data',
  'postgres:17-alpine': '/var/lib/postgresql/data',
  postgres: '/var/lib/postgresql',
  'postgres:alpine': '/var/lib/postgresql',
  'mysql:8.4': '/var/lib/mysql',
  'mariadb:11': '/var/lib/mysql',
};
const ENV = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'a' }));
const READY = /ready (to accept|for) connections/;
const SWITCH = ['SETUID', 'SETGID'];

const newVolume = (): MemoryVolume =>
  new MemoryVolumeStore({ clock: { now: () => 0 } }).create('uid/volumes/disk/a', 'disk');

async function start(
  image: keyof typeof DATA,
  source: MemoryVolume | undefined,
  rights: Rights,
): Promise<TestContainer> {
  const mounts = source ? [{ containerPath: DATA[image], source, readOnly: false }] : [];
  const securityContext = { privileged: false, supplementalGroups: [], readonlyRootfs: false, ...rights };
  const box = new TestContainer(image, { command: [], env: ENV, mounts, securityContext });
  onTestFinished(() => box.dispose());
  await box.clock.advance(10_000);
  return box;
}

const logOf = ({ container }: TestContainer): string =>
  Buffer.concat(container.logs.lines.map(({ bytes }) => bytes)).toString();

/** Starts one container after another on the same new volume, and returns the log of the last. */
async function lastLog(image: keyof typeof DATA, starts: readonly Rights[]): Promise<string> {
  const source = newVolume();
  let log = '';
  for (const rights of starts) {
    const box = await start(image, source, rights);
    log = logOf(box);
    box.container.losePower();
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
  ['postgres:17-alpine', 'its data as their owner', [{}, { runAsUser: 70, ...only() }], READY],
  ['postgres:17-alpine', 'its data as Debian’s user', [{}, { runAsUser: 999 }], /could not access directory/],
  ['postgres:alpine', 'its data as their owner', [{}, { runAsUser: 70, ...only() }], READY],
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

it.each([
  ['postgres:17', /PostgreSQL 17.6 \(Debian 17.6-.*-linux-gnu/],
  ['postgres:17-alpine', /PostgreSQL 17.6 on x86_64-pc-linux-musl/],
] as const)('%s names its own build', async (image, build) => {
  expect(logOf(await start(image, undefined, {}))).toMatch(build);
});

it('runs Alpine’s PostgreSQL as user 70, also without a volume', async () => {
  const box = await start('postgres:17-alpine', undefined, { runAsUser: 70 });
  expect(logOf(box)).toMatch(READY);
  expect((await box.sh('id postgres')).out).toContain('uid=70(postgres) gid=70(postgres)');
  expect(logOf(await start('postgres:17-alpine', undefined, { runAsUser: 999 }))).toContain('Operation not permitted');
});

/** Debian's image writes as user 999, as Alpine's did up to 0.12.0. */
async function dataOfUser999(isEarlier: boolean): Promise<MemoryVolume> {
  const source = newVolume();
  const box = await start('postgres:17', source, {});
  await box.exec(['psql', '-U', 'postgres', '-c', 'create table kept (id int); insert into kept values (7)']);
  if (isEarlier)
    await box.sh(`echo '{"state":"shut down","at":"2026-01-01 00:00:00 UTC"}' > $PGDATA/global/pg_control`);
  box.container.losePower();
  return source;
}

it.each<[string, Rights]>([
  ['root', {}],
  ['root without CHOWN', only('DAC_READ_SEARCH', ...SWITCH)],
  ['user 999', { runAsUser: 999, ...only() }],
  ['user 70', { runAsUser: 70, ...only() }],
])('Alpine’s PostgreSQL goes on with the data of an earlier release as %s', async (_, rights) => {
  const source = await dataOfUser999(true);
  (await start('postgres:17-alpine', source, rights)).container.losePower();
  const box = await start('postgres:17-alpine', source, rights);
  expect((await box.exec(['psql', '-U', 'postgres', '-Atc', 'select id from kept'])).out).toBe('7\n');
});

it('Alpine’s PostgreSQL cannot read as user 70 what Debian’s writes today', async () => {
  const box = await start('postgres:17-alpine', await dataOfUser999(false), { runAsUser: 70 });
  expect(logOf(box)).toContain('Permission denied');
});

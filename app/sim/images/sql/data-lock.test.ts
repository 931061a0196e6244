import { expect, it, onTestFinished } from 'vitest';
import { TestContainer } from '../../container-runtime/engine/testing.ts';
import { MemoryVolumeStore, type MemoryVolume } from '../../linux/filesystem/volume.ts';

const env = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'a' }));
const READY = /ready (to accept|for) connections/;
const MYSQL = ['mysql', '-uroot', '-pa', '-NBe'];

/** Each test container is a machine of its own, so this volume behaves like NFS. */
const newVolume = (): MemoryVolume => new MemoryVolumeStore({ clock: { now: () => 0 } }).createShared('data');

async function start(image: string, source: MemoryVolume | undefined, seconds = 10): Promise<TestContainer> {
  const containerPath = image === 'postgres' ? '/var/lib/postgresql' : '/var/lib/mysql';
  const box = new TestContainer(image, {
    command: [],
    env,
    mounts: source ? [{ containerPath, source, readOnly: false }] : [],
  });
  onTestFinished(() => box.dispose());
  await box.clock.advance(seconds * 1_000);
  return box;
}

const logOf = ({ container }: TestContainer): string =>
  Buffer.concat(container.logs.lines.map(({ bytes }) => bytes)).toString();

it.each([
  ['mysql:8.4', 100, 101],
  ['mysql:5.7', 100, 101],
  ['mariadb:11', 30, 1],
])(
  'a second %s waits %i seconds for the lock, and fails without touching the data',
  async (image, seconds, refusals) => {
    const volume = newVolume();
    await start(image, volume);
    const before = volume.files();
    const second = await start(image, volume, seconds - 1);
    expect(second.container.state).toBe('running');
    await second.clock.advance(2_000);
    expect(second.container.state).toBe('exited');
    expect(logOf(second).match(/Unable to lock \.\/ibdata1 error: 11/g)).toHaveLength(refusals);
    expect(logOf(second)).toMatch(/Aborting\n$/);
    expect(volume.files()).toEqual(before);
  },
);

it('a MySQL that waits starts when the first one crashes, and has its rows', async () => {
  const volume = newVolume();
  const first = await start('mysql', volume, 1);
  // It arrives while the first one initializes the folder.
  const second = await start('mysql', volume, 1);
  await first.clock.advance(5_000);
  await first.exec([
    ...MYSQL,
    'create database shop; create table shop.kept (id int); insert into shop.kept values (7)',
  ]);
  await second.clock.advance(10_000);
  expect(logOf(second)).not.toMatch(READY);
  first.container.losePower();
  await second.clock.advance(1_000);
  expect((await second.exec([...MYSQL, 'select id from shop.kept'])).out).toBe('7\n');
});

it('a MySQL that waits serves no folder whose set-up was cut short', async () => {
  const volume = newVolume();
  const first = await start('mysql', volume, 1);
  const second = await start('mysql', volume, 1);
  first.container.losePower();
  await second.clock.advance(1_000);
  expect(logOf(second)).toContain('Failed to find valid data directory');
  expect(logOf(await start('mysql', volume))).toMatch(READY);
});

it('a MySQL that is told to stop while it waits does so once it has started', async () => {
  const volume = newVolume();
  const first = await start('mysql', volume);
  const second = await start('mysql', volume);
  second.container.signal('SIGTERM');
  first.container.losePower();
  await second.clock.advance(1_000);
  expect(logOf(second)).toContain('Shutdown complete');
});

it('the lock on a disk stays behind on the machine from which it was detached', async () => {
  const disk = newVolume();
  disk.root.tree.limit = 1 << 30;
  await start('mysql', disk);
  expect(logOf(await start('mysql', disk))).toMatch(READY);
});

it.each(['mysql', 'postgres'])('servers of %s without a volume do not meet', async (image) => {
  await start(image, undefined);
  const log = logOf(await start(image, undefined));
  expect(log).toMatch(READY);
  expect(log).not.toMatch(/lock|not simulated/);
});

it('a second PostgreSQL says what is not simulated, and one that is alone again does not', async () => {
  const volume = newVolume();
  const servers = [await start('postgres', volume), await start('postgres', volume)];
  expect(logOf(servers[1]!)).toMatch(/is not simulated.*would damage the data[^]*ready to accept/);
  for (const { container } of servers) container.losePower();
  expect(logOf(await start('postgres', volume))).not.toContain('not simulated');
});

it('PostgreSQL refuses a second server in the same container', async () => {
  const box = await start('postgres', newVolume());
  expect((await box.exec(['docker-entrypoint.sh', 'postgres'])).err).toContain('"postmaster.pid" already exists');
});

import { expect, it, onTestFinished } from 'vitest';
import type { ContainerConfig } from '../container-runtime/cri.ts';
import { TestContainer } from '../container-runtime/engine/testing.ts';
import { MemoryVolumeStore } from '../linux/filesystem/volume.ts';

async function outputOf(image: string, script: string, config?: Partial<ContainerConfig>): Promise<string> {
  const box = new TestContainer(image, config);
  onTestFinished(() => box.dispose());
  return (await box.sh(`{ ${script}; } 2>&1`, { advanceMs: 10_000 })).out;
}

const POSTGRES = 'POSTGRES_PASSWORD=a docker-entrypoint.sh postgres';
const MYSQL = 'MYSQL_ROOT_PASSWORD=a docker-entrypoint.sh mysqld';
const MARIADB = 'docker-entrypoint.sh mariadbd';
const asApp = (sql: string, first = ''): string =>
  `MYSQL_USER=app MYSQL_PASSWORD=a MYSQL_DATABASE=shop ${MYSQL} >/dev/null 2>&1 & sleep 6
  export MYSQL_PWD=a; mysql -e "create database other; create table other.t (n int); ${first}"; mysql -uapp -Ne "${sql}"`;

it.each([
  ['postgres:16', `touch $PGDATA/a; ${POSTGRES}`, /is not empty\n.*remove or empty/],
  ['postgres:16', `touch $PGDATA/.a; ${POSTGRES}`, /dot-prefixed/],
  ['postgres:16', `POSTGRES_USER=pg_app ${POSTGRES}`, /cannot begin with "pg_"/],
  ['postgres:16', `POSTGRES_HOST_AUTH_METHOD=peer ${POSTGRES}`, /METHOD=peer is not simulated/],
  ['postgres:16', `echo {} > $PGDATA/base.json; echo 15 > $PGDATA/PG_VERSION; ${POSTGRES}`, /version 15, which is not/],
  ['postgres:18', `${POSTGRES} & sleep 3; cat /var/lib/postgresql/18/docker/PG_VERSION`, /ready to accept.*\n18\n/],
  ['postgres:18', `cd /var/lib/postgresql; mkdir data; echo 17 > data/PG_VERSION; ${POSTGRES}`, /^Error: in 18\+/],
  ['mysql:8.4', 'MYSQL_ROOT_PASSWORD= docker-entrypoint.sh mysqld', /password option is not specified/],
  ['mysql:8.4', 'MARIADB_ROOT_PASSWORD=a docker-entrypoint.sh mysqld', /password option is not specified/],
  ['mysql:8.4', `MYSQL_USER=root ${MYSQL}`, /cannot be used for the root user/],
  ['mysql:8.4', `MYSQL_USER=app ${MYSQL}`, /MYSQL_USER will not be created.*ready for connections/s],
  ['mysql:8.4', `touch /var/lib/mysql/a; ${MYSQL}`, /has files in it/],
  ['mysql:8.4', `mkdir /var/lib/mysql/lost+found; ${MYSQL}`, /ready for connections/],
  ['mysql:5.7', `mkdir /var/lib/mysql/lost+found; ${MYSQL}`, /has files in it/],
  ['mysql:5.7', `mkdir /var/lib/mysql/lost+found; ${MYSQL} --ignore-db-dir=lost+found`, /ready for connections/],
  ['mysql:8.0', `${MYSQL} --ignore-db-dir=lost+found`, /unknown variable 'ignore-db-dir=/],
  ['mysql:8.4', 'mysqld', /Failed to find valid data directory/],
  ['mysql:8.4', `MYSQL_ROOT_HOST=localhost ${MYSQL} & sleep 6; mysql -pa -h127.0.0.1 -e 'select 1'`, /ERROR 1045/],
  ['mysql:8.4', asApp('show databases'), /^information_schema\nshop\n$/],
  ['mysql:8.4', asApp('use nothing'), /1044 .* user 'app'@'%' to database 'nothing'/],
  ['mysql:8.4', asApp('create database mine'), /1044/],
  ['mysql:8.4', asApp('select n from other.t'), /1142 .*SELECT command denied/],
  ['mysql:8.4', asApp('select count(*) from other.t', "grant all privileges on other.* to 'app'@'%'"), /^0\n$/],
  ['mysql:8.4', `${asApp('', "create user b identified by 'a'")}; mysql -ub shop -e ''`, /1044 .*'b'@'%'/],
  ['mariadb:11', MARIADB, /one of MARIADB_ROOT_PASSWORD,/],
  ['mariadb:11', `MARIADB_ROOT_PASSWORD=a MARIADB_ROOT_PASSWORD_HASH=b ${MARIADB}`, /Cannot specify/],
  ['mariadb:11', `MARIADB_ROOT_PASSWORD=a MARIADB_USER=root MARIADB_PASSWORD=a ${MARIADB}`, /CREATE USER failed/],
  [
    'mariadb:11',
    `MYSQL_ROOT_PASSWORD=a MARIADB_ROOT_PASSWORD=b ${MARIADB} & sleep 6; mariadb -pb -Ne 'select 42'`,
    /\n42\n/,
  ],
])('%s: %s', async (image, script, expected) => {
  expect(await outputOf(image, script)).toMatch(expected);
});

it.each([
  ['postgres:16', POSTGRES, { runAsUser: 999 }, /ready to accept/],
  ['postgres:16', POSTGRES, { runAsUser: 1000 }, /could not change permissions/],
  ['postgres:16', POSTGRES, { readonlyRootfs: true }, /could not create lock file/],
  ['mysql:8.4', MYSQL, { runAsUser: 999 }, /ready for connections/],
  ['mysql:8.4', MYSQL, { readonlyRootfs: true }, /Read-only file system/],
  ['wordpress:6.8', 'docker-entrypoint.sh apache2-foreground', { readonlyRootfs: true }, /AH00099/],
])('%s: %s with %j', async (image, script, own, expected) => {
  const securityContext = { privileged: false, supplementalGroups: [], readonlyRootfs: false, ...own };
  expect(await outputOf(image, script, { securityContext })).toMatch(expected);
});

it.each(['postgres', 'postgres:alpine', 'postgres:bookworm', 'postgres:18'])(
  'refuses to start %s with a volume where 17 kept its data',
  async (image) => {
    const source = new MemoryVolumeStore({ clock: { now: () => 0 } }).create('uid/volumes/disk/a', 'disk');
    const mounts = [{ containerPath: '/var/lib/postgresql/data', source, readOnly: false }];
    expect(await outputOf(image, POSTGRES, { mounts })).toContain('data (unused mount/volume)');
  },
);

import type { Process } from '../../linux/processes/process.ts';
import { dateParts } from '../../userland/dates.ts';
import { observed } from '../../userland/tools/network/observed.ts';
import { ENTRYPOINT, entrypointText, findsServer } from '../entrypoint-text.ts';
import { image, PATH, tags, type Image } from '../image.ts';
import { releases } from '../releases.ts';
import { InitScripts } from '../sql/init-script.ts';
import { serveUntilTold } from '../until-told.ts';
import { debianFiles, DEBIAN_LINKS, SHARED_MODES } from '../userlands.ts';
import { mysql } from './client.ts';
import { warnOfReplication } from './settings.ts';
import { mysqladmin, mysqldump } from './tools.ts';
import { alterUser, DATA, usersOf, variableOf } from './users.ts';
import { knownTo, serveClient, storeOf, versionOf, wordsOf } from './session.ts';
import { readFileVariables } from '../file-variables.ts';
import { onlyOptions } from '../../userland/tools/options.ts';

const SCRIPTS = '/docker-entrypoint-initdb.d';

function stamp(process: Process): string {
  const { year, month, day, time } = dateParts(process.world.clock.now());
  return `${year}-${month}-${day} ${time}+00:00`;
}

/** models docker-library/mysql: docker-entrypoint.sh */
const entrypoint =
  (server: string, title: string) =>
  async (process: Process): Promise<number> => {
    const command = process.argv.slice(1);
    if (command[0] !== server && !command[0]?.startsWith('-')) return process.become(command, process);
    const note = (text: string): void => process.print(`${stamp(process)} [Note] [Entrypoint]: ${text}\n`);
    note(`Entrypoint script for ${title} Server ${versionOf(process)} started.`);
    if (!findsServer(process, ENTRYPOINT, server)) return 127;
    if (!readFileVariables(process)) return 1;
    const store = storeOf(process);
    const given = (name: string): string | undefined => variableOf(process, name);
    if (store.isNew) {
      if (
        given('ROOT_PASSWORD') === undefined &&
        !given('ALLOW_EMPTY_PASSWORD') &&
        !given('ALLOW_EMPTY_ROOT_PASSWORD') &&
        !given('RANDOM_ROOT_PASSWORD')
      ) {
        process.error(
          `${stamp(process)} [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\n    You need to specify one of the following as an environment variable:\n    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD\n`,
        );
        return 1;
      }
      note('Initializing database files');
      const mindsLostFound =
        versionOf(process).startsWith('5.7') && !command.some((word) => word.startsWith('--ignore-db-dir'));
      if (mindsLostFound && process.world.files.exists('/var/lib/mysql/lost+found')) {
        process.error(
          `${stamp(process)} [ERROR] --initialize specified but the data directory has files in it. Aborting.\n`,
        );
        return 1;
      }
      await process.sleep(4_000);
      const database = given('DATABASE');
      store.write({
        information_schema: {},
        mysql: {},
        performance_schema: {},
        sys: {},
        ...(database ? { [database]: {} } : {}),
      });
      if (given('RANDOM_ROOT_PASSWORD')) {
        process.env['MYSQL_ROOT_PASSWORD'] = process.world.ids.hex(32);
        note(`GENERATED ROOT PASSWORD: ${given('ROOT_PASSWORD')}`);
      }
      usersOf(process).initialize();
      if (database) note(`Creating database ${database}`);
      const status = await runScripts(process, note, database);
      if (status !== 0) return status;
      note(`${title} init process done. Ready for start up.`);
    }
    usersOf(process).initialize();
    process.argv = command[0] === server ? command : [server, ...command];
    return serve(process);
  };

/** What is mounted there runs once, when the data directory is new. models docker_process_init_files */
async function runScripts(process: Process, note: (text: string) => void, first: string | undefined): Promise<number> {
  const { files } = process.world;
  const known = (name: string): ReturnType<typeof knownTo> => knownTo(process, name, first, 'root@localhost');
  const alterAccount = (sql: string): boolean => alterUser(process, sql, 'root@localhost');
  const scripts = new InitScripts(process, storeOf(process), {
    database: first ?? '',
    dialect: 'mysql',
    known,
    alterAccount,
  });
  for (const path of files
    .list(SCRIPTS)
    .sort()
    .map((name) => `${SCRIPTS}/${name}`)) {
    if (!files.isFile(path)) continue;
    if (!/\.(sql|sh)$/.test(path)) {
      note(`/usr/local/bin/docker-entrypoint.sh: ignoring ${path}`);
      continue;
    }
    note(`/usr/local/bin/docker-entrypoint.sh: running ${path}`);
    if (path.endsWith('.sh')) {
      const status = await process.world.spawn(['bash', path], {
        env: process.env,
        cwd: '/',
        stdin: process.stdin,
        stdout: process.stdout,
        stderr: process.stderr,
        parent: process,
      }).exited;
      if (status !== 0) return status;
      continue;
    }
    const failure = scripts.run(files.readText(path));
    if (!failure) continue;
    const { code, state, message } = wordsOf(failure.error, first);
    process.error(`ERROR ${code} (${state}) at line ${failure.line}: ${message}\n`);
    return 1;
  }
  return 0;
}

function serve(process: Process): Promise<number> {
  warnOfReplication(process);
  const version = versionOf(process);
  const system = (code: string, text: string): void =>
    process.error(
      `${stamp(process).replace(' ', 'T').replace('+00:00', '.000000Z')} 0 [System] [${code}] [Server] ${text}\n`,
    );
  system('MY-010116', `/usr/sbin/mysqld (mysqld ${version}) starting as process 1`);
  system(
    'MY-010931',
    `/usr/sbin/mysqld: ready for connections. Version: '${version}'  socket: '/var/run/mysqld/mysqld.sock'  port: 3306  MySQL Community Server - GPL.`,
  );
  process.settle(370, 6);
  return serveUntilTold(
    process,
    3306,
    (connection) => void serveClient(process, connection),
    () => {
      system('MY-013172', `Received SHUTDOWN from user <via user signal>. Shutting down mysqld (Version: ${version}).`);
      system('MY-010910', `/usr/sbin/mysqld: Shutdown complete (mysqld ${version})  MySQL Community Server - GPL.`);
      return 0;
    },
  );
}

/** Users, tables and rows in a file of the data directory; clients talk to it over the network, from any Pod. */
export const mysqlImage = image({
  repository: 'docker.io/library/mysql',
  tags: {
    ...releases({ '5.6': [51, 108_000_000], '5.7': [44, 137_800_000] }, { version: (release) => `${release}-1.el7` }),
    ...releases(
      { '8.0': [43, 233_500_000], '8.4': [6, 233_000_000], '9.4': [0, 255_000_000] },
      { version: (release) => `${release}-1.el9` },
    ),
    ...tags('9.4.0-1.el9', 255_000_000, ['latest', '9']),
    ...tags('8.4.6-1.el9', 233_000_000, ['8', 'lts']),
    ...tags('5.7.44-1.el7', 137_800_000, ['5']),
  },
  entrypoint: ['docker-entrypoint.sh'],
  command: ['mysqld'],
  env: { PATH, MYSQL_MAJOR: '8.4', MYSQL_VERSION: '8.4.6-1.el9' },
  files: {
    ...debianFiles([['mysql', 999, '/var/lib/mysql']]),
    [`${DATA}/`]: '',
    '/var/run/mysqld/': '',
    [`${SCRIPTS}/`]: '',
    [ENTRYPOINT]: entrypointText(
      `${DATA} is empty: the databases are made, with the root password and the database that the variables name.`,
      `Then each *.sql and *.sh of ${SCRIPTS} runs once, by name.`,
    ),
  },
  links: DEBIAN_LINKS,
  modes: SHARED_MODES,
  userland: 'debian',
  programs: {
    'docker-entrypoint.sh': entrypoint('mysqld', 'MySQL'),
    '/usr/sbin/mysqld': serve,
    mysql: observed(mysql),
    mysqladmin,
    mysqldump,
  },
  withVersion: (version) => ({
    env: { PATH, MYSQL_MAJOR: version.split('.').slice(0, 2).join('.'), MYSQL_VERSION: version },
  }),
});

/** The probe that MariaDB's image brings. A server that listens has also initialized InnoDB. */
const healthCheck = onlyOptions(/^--(connect|innodb_initialized|su-mysql|no-defaults)$/, ({ world }) =>
  Number(!world.network.sockets.some(({ state, local }) => state === 'LISTEN' && local.port === 3306)),
);

/** The same server under its other name, with tools that are called after it. */
export const mariadb: Image = {
  ...mysqlImage,
  repository: 'docker.io/library/mariadb',
  tags: {
    ...releases({
      '10.6': [23, 117_000_000],
      '10.11': [14, 118_000_000],
      '11.4': [8, 120_000_000],
      '11.8': [3, 122_000_000],
      '12.0': [2, 123_000_000],
    }),
    ...tags('12.0.2', 123_000_000, ['latest', '12']),
    ...tags('11.8.3', 122_000_000, ['11', 'lts']),
    ...tags('10.11.14', 118_000_000, ['10']),
  },
  command: ['mariadbd'],
  programs: {
    'docker-entrypoint.sh': entrypoint('mariadbd', 'MariaDB'),
    '/usr/sbin/mariadbd': serve,
    'healthcheck.sh': healthCheck,
    mariadb: observed(mysql),
    mysql: observed(mysql),
    'mariadb-admin': mysqladmin,
    mysqladmin,
    'mariadb-dump': mysqldump,
  },
  withVersion: (version) => ({ env: { PATH, MARIADB_VERSION: `${version}+maria~ubu2404` } }),
};

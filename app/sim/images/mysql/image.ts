import type { Process } from '../../linux/processes/process.ts';
import { dateParts } from '../../userland/dates.ts';
import { observed } from '../../userland/tools/network/observed.ts';
import { ENTRYPOINT, entrypointText, findsServer } from '../entrypoint-text.ts';
import { image, PATH, tags, type Image } from '../image.ts';
import { releases } from '../releases.ts';
import { InitScripts } from '../sql/init-script.ts';
import { Transaction } from '../sql/transaction.ts';
import { serveUntilTold } from '../until-told.ts';
import { debianFiles, DEBIAN_LINKS, SHARED_MODES } from '../userlands.ts';
import { tryLock } from '../sql/data-lock.ts';
import { waitForLock } from './lock.ts';
import { localServerPort, mysql } from './client.ts';
import { reportIgnoredSettings, settingsOf } from './settings.ts';
import { mysqladmin, mysqldump } from './tools.ts';
import { halfUserWarning, initializeRefusal, reportIgnoredVariables, variablesRefusal } from './first-start.ts';
import { createSystemDatabase, prepareDirectories, SOCKETS, writeRefusal } from './rights.ts';
import { SERVER_ID, unlessExcused, userSwitchRefusal } from '../server-rights.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import { DATA, isMariaDb, usersOf, variableOf } from './users.ts';
import { serveClient, sessionOf, storeOf, SYSTEM_DATABASES, versionOf, wordsOf } from './session.ts';
import { readFileVariables } from '../file-variables.ts';
import { onlyOptions } from '../../userland/tools/options.ts';

const SCRIPTS = '/docker-entrypoint-initdb.d';

function stamp(process: Process): string {
  const { year, month, day, time } = dateParts(process.world.clock.now());
  return `${year}-${month}-${day} ${time}+00:00`;
}

/** The init script that runs, and then the server's port. */
type StartUp = { readonly script: string } | { readonly port: number };

/** models docker-library/mysql: docker-entrypoint.sh */
const entrypoint =
  (server: string, title: string) =>
  async (process: Process): Promise<number> => {
    const command = process.argv.slice(1);
    if (command[0] !== server && !command[0]?.startsWith('-')) return process.become(command, process);
    const note = (text: string): void => process.print(`${stamp(process)} [Note] [Entrypoint]: ${text}\n`);
    const serverArguments = command[0] === server ? command : [server, ...command];
    const startServer = (): Promise<number> => {
      process.argv = serverArguments;
      return serve(process);
    };
    const finishSetUp = async (): Promise<number> => {
      const status = await runScripts(process, note, variableOf(process, 'DATABASE'));
      if (status !== 0) return status;
      note(`${title} init process done. Ready for start up.`);
      return startServer();
    };
    const earlier = process.progress.state<StartUp>();
    if (earlier) return 'port' in earlier || !tryLock(process, DATA) ? startServer() : finishSetUp();
    note(`Entrypoint script for ${title} Server ${versionOf(process)} started.`);
    if (!findsServer(process, ENTRYPOINT, server)) return 127;
    const logged = (level: string, text: string): string => `${stamp(process)} [${level}] [Entrypoint]: ${text}`;
    const fail = (line: string): number => (process.error(`${line}\n`), 1);
    const prefix = isMariaDb(process) ? /^(MYSQL|MARIADB)_/ : /^MYSQL_/;
    if (!readFileVariables(process, prefix, { refusal: logged('ERROR', 'Both') })) return 1;
    const unprepared = prepareDirectories(process, note);
    if (unprepared) return fail(unprepared);
    // The server that has the folder also sets it up.
    if (!tryLock(process, DATA)) return startServer();
    const store = storeOf(process);
    const given = (name: string): string | undefined => variableOf(process, name);
    // Only in a cluster of an earlier release is the entry point still root here.
    const noSwitch = userSwitchRefusal(process, 'mysql');
    if (!store.isNew) unlessExcused(process, noSwitch);
    else {
      if (noSwitch) return fail(noSwitch);
      const wrongVariables = variablesRefusal(process);
      if (wrongVariables) return fail(logged('ERROR', wrongVariables));
      const warning = halfUserWarning(process);
      if (warning) process.error(`${logged('Warn', warning)}\n`);
      reportIgnoredVariables(process);
      note('Initializing database files');
      const refusal = initializeRefusal(process);
      if (refusal) return fail(`${stamp(process)} [ERROR] ${refusal}`);
      await process.sleep(process.progress.restOf(4_000));
      process.progress.deadline = undefined;
      const database = given('DATABASE');
      store.initialize([...SYSTEM_DATABASES, ...(database ? [database] : [])]);
      createSystemDatabase(process);
      if (given('RANDOM_ROOT_PASSWORD')) {
        process.env['MYSQL_ROOT_PASSWORD'] = process.world.ids.hex(32);
        delete process.env['MARIADB_ROOT_PASSWORD'];
        note(`GENERATED ROOT PASSWORD: ${given('ROOT_PASSWORD')}`);
      }
      usersOf(process).initialize();
      if (database) note(`Creating database ${database}`);
      const user = given('PASSWORD') && given('USER');
      // MariaDB's entry point does not check for this, and fails halfway.
      if (user === 'root') return fail("ERROR 1396 (HY000): Operation CREATE USER failed for 'root'@'%'");
      if (user) {
        note(`Creating user ${user}`);
        if (database) note(`Giving user ${user} access to schema ${database}`);
        usersOf(process).setGrants(`${user}@%`, database ? [database] : []);
      }
      return finishSetUp();
    }
    usersOf(process).initialize();
    return startServer();
  };

/** What is mounted there runs once, when the data directory is new. models docker_process_init_files */
async function runScripts(process: Process, note: (text: string) => void, first: string | undefined): Promise<number> {
  const { files } = process.world;
  const root = { database: first, user: 'root@localhost', account: 'root@localhost' };
  const warn = (text: string): void => process.error(`Orrery: ${text}\n`);
  const scripts = new InitScripts(process, () => sessionOf(process, root, new Transaction(storeOf(process)), warn));
  const { script: begun = '' } = process.progress.state<{ readonly script: string }>() ?? {};
  for (const path of files
    .list(SCRIPTS)
    .sort()
    .map((name) => `${SCRIPTS}/${name}`)) {
    if (!files.isFile(path) || path < begun) continue;
    process.progress.save({ script: path } satisfies StartUp);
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
    const { code, state, message } = wordsOf(process, failure.error, first);
    process.error(`ERROR ${code} (${state}) at line ${failure.line}: ${message}\n`);
    return 1;
  }
  return 0;
}

/** The server without the entry point, which would have initialized the data directory. */
function serverCommand(process: Process): Promise<number> | number {
  const [program, ...options] = process.argv;
  if (options.includes('--version') || options.includes('-V'))
    return (process.print(`${program}  Ver ${versionOf(process)} for Linux on x86_64\n`), 0);
  if (options.some((option) => option.startsWith('--initialize')))
    throw new NotSimulatedError('flag', 'mysqld --initialize', "Let the image's entry point initialize the database.");
  return storeOf(process).isNew ? failWithoutData(process) : serve(process);
}

function failWithoutData(process: Process): number {
  const reason = isMariaDb(process)
    ? "Fatal error: Can't open and lock privilege tables: Table 'mysql.db' doesn't exist"
    : 'Failed to find valid data directory.';
  process.error(`${stamp(process)} [ERROR] ${reason}\n`);
  return 1;
}

async function serve(process: Process): Promise<number> {
  const earlier = process.progress.state<{ readonly port?: number }>()?.port;
  const refusal = earlier ? undefined : unlessExcused(process, writeRefusal(process));
  if (refusal) return (process.error(`${stamp(process)} [ERROR] ${refusal}\n`), 1);
  reportIgnoredSettings(process);
  const version = versionOf(process);
  const port = earlier ?? Number(settingsOf(process).get('port') ?? (process.env['MYSQL_TCP_PORT'] || 3306));
  process.progress.save({ port } satisfies StartUp);
  const system = (code: string, text: string): void =>
    process.error(
      `${stamp(process).replace(' ', 'T').replace('+00:00', '.000000Z')} 0 [System] [${code}] [Server] ${text}\n`,
    );
  system('MY-010116', `/usr/sbin/mysqld (mysqld ${version}) starting as process 1`);
  // The server blocks signals until it has started.
  let isToldToStop = false;
  process.onSignal('SIGTERM', () => (isToldToStop = true));
  if (!tryLock(process, DATA) && !(await waitForLock(process))) return 1;
  if (storeOf(process).isNew) return failWithoutData(process);
  system(
    'MY-010931',
    `/usr/sbin/mysqld: ready for connections. Version: '${version}'  socket: '/var/run/mysqld/mysqld.sock'  port: ${port}  MySQL Community Server - GPL.`,
  );
  process.settle(370, 6);
  const exit = serveUntilTold(
    process,
    port,
    (connection) => void serveClient(process, connection),
    () => {
      system('MY-013172', `Received SHUTDOWN from user <via user signal>. Shutting down mysqld (Version: ${version}).`);
      system('MY-010910', `/usr/sbin/mysqld: Shutdown complete (mysqld ${version})  MySQL Community Server - GPL.`);
      return 0;
    },
  );
  if (isToldToStop) process.kill('SIGTERM');
  return exit;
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
    [`${SOCKETS}/`]: '',
    [`${SCRIPTS}/`]: '',
    [ENTRYPOINT]: entrypointText(
      `${DATA} is empty: the databases are made, with the root password and the database that the variables name.`,
      `Then each *.sql and *.sh of ${SCRIPTS} runs once, by name.`,
    ),
  },
  links: DEBIAN_LINKS,
  modes: { ...SHARED_MODES, [`${DATA}/`]: 0o1777, [`${SOCKETS}/`]: 0o1777 },
  owners: { [`${DATA}/`]: [SERVER_ID, SERVER_ID], [`${SOCKETS}/`]: [SERVER_ID, SERVER_ID] },
  volumes: [DATA],
  userland: 'debian',
  programs: {
    'docker-entrypoint.sh': entrypoint('mysqld', 'MySQL'),
    '/usr/sbin/mysqld': serverCommand,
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
  Number(localServerPort(world) === undefined),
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
    '/usr/sbin/mariadbd': serverCommand,
    'healthcheck.sh': healthCheck,
    mariadb: observed(mysql),
    mysql: observed(mysql),
    'mariadb-admin': mysqladmin,
    mysqladmin,
    'mariadb-dump': mysqldump,
  },
  withVersion: (version) => ({ env: { PATH, MARIADB_VERSION: `${version}+maria~ubu2404` } }),
};

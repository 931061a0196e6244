import type { Process } from '../../linux/processes/process.ts';
import { dateParts } from '../../userland/dates.ts';
import { observed } from '../../userland/tools/network/observed.ts';
import { ENTRYPOINT, entrypointText, findsServer } from '../entrypoint-text.ts';
import { image, PATH, tags, type Image } from '../image.ts';
import { releases } from '../releases.ts';
import { InitScripts } from '../sql/init-script.ts';
import { Transaction } from '../sql/transaction.ts';
import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import { serveUntilTold } from '../until-told.ts';
import { debianFiles, DEBIAN_LINKS, SHARED_MODES } from '../userlands.ts';
import { psql } from './client.ts';
import {
  adoptEarlierData,
  announceEarlierTag,
  controlFile,
  dataDirectoryOf,
  defaultDataDirectory,
  HOME,
  notEmptyRefusal,
  oldLayoutRefusal,
  versionRefusal,
  writeVersionFile,
} from './data-directory.ts';
import {
  accessRefusal,
  firstStartRefusal,
  prepareDirectories,
  renumberEarlierData,
  SOCKETS,
  startRefusal,
  unknownUserRefusal,
} from './rights.ts';
import { SERVER_ID, unlessExcused } from '../server-rights.ts';
import { DATA, ownerOf, rolesOf } from './roles.ts';
import { buildOf, serveClient, sessionOf, storeOf, versionOf, wordsOf } from './session.ts';
import { claimDataDirectory } from './second-server.ts';
import { portOf, reportIgnoredSettings } from './settings.ts';
import { postgresTools } from './tools.ts';
import { readFileVariables } from '../file-variables.ts';

export const POSTGRES_BIN = '/usr/lib/postgresql/17/bin';
const SCRIPTS = '/docker-entrypoint-initdb.d';

/** How the server was left, and when. models pg_control: DBState */
interface Control {
  readonly state: 'shut down' | 'in production';
  /** `2026-11-24 10:00:00 UTC` */
  readonly at: string;
  /** The server's user. Releases up to 0.12.0 left it out. */
  readonly uid?: number;
}

/** New data were made by a server that has just been shut down. */
function controlOf(process: Process): Control {
  const { files, clock } = process.world;
  const path = controlFile(process);
  return files.isFile(path)
    ? (JSON.parse(files.readText(path)) as Control)
    : { state: 'shut down', at: `${stamp(clock.now())} UTC` };
}

function setControl(process: Process, state: Control['state']): void {
  const { files, clock, user } = process.world;
  const path = controlFile(process);
  files.makeDirectories(path.slice(0, path.lastIndexOf('/')), 0o700);
  files.write(path, JSON.stringify({ state, at: `${stamp(clock.now())} UTC`, uid: user.uid } satisfies Control));
}

function stamp(now: number): string {
  const { year, month, day, time } = dateParts(now);
  return `${year}-${month}-${day} ${time}`;
}

function log(process: Process, pid: number, text: string): void {
  process.error(
    `${stamp(process.world.clock.now())}.000 UTC [${pid}] ${/^(FATAL|ERROR)/.test(text) ? '' : 'LOG:  '}${text}\n`,
  );
}

/** models docker-library/postgres: docker-entrypoint.sh */
async function entrypoint(process: Process): Promise<number> {
  const command = process.argv.slice(1);
  if (command[0] !== 'postgres' && !command[0]?.startsWith('-')) return process.become(command, process);
  if (process.progress.state()) return serve(process);
  if (!findsServer(process, ENTRYPOINT, 'postgres')) return 127;
  if (!readFileVariables(process, /^POSTGRES_/)) return 1;
  announceEarlierTag(process);
  adoptEarlierData(process);
  renumberEarlierData(process);
  const unprepared = prepareDirectories(process);
  if (unprepared) return (process.error(`${unprepared}\n`), 1);
  const store = storeOf(process);
  if (!store.isNew)
    process.print('\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n');
  else {
    if (!process.env['POSTGRES_PASSWORD'] && process.env['POSTGRES_HOST_AUTH_METHOD'] !== 'trust') {
      process.error(
        'Error: Database is uninitialized and superuser password is not specified.\n       You must specify POSTGRES_PASSWORD to a non-empty value for the\n       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".\n\n       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all\n       connections without a password. This is *not* recommended.\n\n       See PostgreSQL documentation about "trust":\n       https://www.postgresql.org/docs/current/auth-trust.html\n',
      );
      return 1;
    }
    const oldLayout = oldLayoutRefusal(process);
    if (oldLayout) return (process.error(`${oldLayout}\n`), 1);
    warnOfAuthentication(process);
    process.print(
      'The files belonging to this database system will be owned by user "postgres".\nThis user must also own the server process.\n\n',
    );
    await process.sleep(process.progress.restOf(1_500));
    process.progress.deadline = undefined;
    const folder = dataDirectoryOf(process);
    if (!process.world.files.isDirectory(folder)) process.world.files.makeDirectories(folder, 0o700);
    const refusal =
      unknownUserRefusal(process) ??
      superuserRefusal(ownerOf(process)) ??
      accessRefusal(process) ??
      notEmptyRefusal(process) ??
      firstStartRefusal(process);
    if (refusal) return (process.error(`${refusal}\n`), 1);
    const database = process.env['POSTGRES_DB'] || ownerOf(process);
    store.initialize(['postgres', 'template0', 'template1', database]);
    writeVersionFile(process);
    rolesOf(process).initialize();
    const complaint = runScripts(process, database);
    if (complaint !== undefined) return (process.error(`${complaint}\n`), 3);
    process.print('\nPostgreSQL init process complete; ready for start up.\n\n');
  }
  return serve(process);
}

function warnOfAuthentication(process: Process): void {
  const method = process.env['POSTGRES_HOST_AUTH_METHOD'] || 'password';
  if (method === 'trust')
    process.error(
      'WARNING: POSTGRES_HOST_AUTH_METHOD has been set to "trust". This will allow\n         anyone with access to the Postgres port to access your database without\n         a password, even if POSTGRES_PASSWORD is set.\n',
    );
  else if (!['password', 'md5', 'scram-sha-256'].includes(method)) {
    const what = `POSTGRES_HOST_AUTH_METHOD=${method}`;
    const remedy = 'The server asks for a password instead.';
    process.error(`${reportNotSimulated(process, { kind: 'directive', what, remedy })}\n`);
  }
}

function superuserRefusal(name: string): string | undefined {
  if (!name.startsWith('pg_')) return undefined;
  return `initdb: error: superuser name "${name}" is disallowed; role names cannot begin with "pg_"`;
}

/** What is mounted there runs once, when the data directory is new. */
function runScripts(process: Process, database: string): string | undefined {
  const { files } = process.world;
  const warn = (line: string): void => process.error(`${line}\n`);
  const greeting = { database, user: ownerOf(process) };
  const scripts = new InitScripts(process, () => sessionOf(process, greeting, new Transaction(storeOf(process)), warn));
  for (const path of files
    .list(SCRIPTS)
    .sort()
    .map((name) => `${SCRIPTS}/${name}`)
    .filter((name) => files.isFile(name))) {
    if (/\.(sh|sql\.(gz|xz|zst))$/.test(path)) {
      const remedy = 'It was skipped: only .sql files run here.';
      process.error(`${reportNotSimulated(process, { kind: 'tool', what: `the init script ${path}`, remedy })}\n`);
      continue;
    }
    if (!path.endsWith('.sql')) {
      process.print(`/usr/local/bin/docker-entrypoint.sh: ignoring ${path}\n\n`);
      continue;
    }
    process.print(`/usr/local/bin/docker-entrypoint.sh: running ${path}\n`);
    const failure = scripts.run(files.readText(path));
    if (failure) return `psql:${path}:${failure.line}: ERROR:  ${wordsOf(failure.error)}`;
    process.print('\n\n');
  }
  return undefined;
}

/** The server without the entrypoint, which would have created the database and left root. models src/backend/main/main.c */
function serverCommand(process: Process): Promise<number> | number {
  if (process.argv[1] === '--version' || process.argv[1] === '-V') {
    process.print(`postgres (PostgreSQL) ${versionOf(process)}\n`);
    return 0;
  }
  if (process.world.user.uid === 0) {
    process.error(
      '"root" execution of the PostgreSQL server is not permitted.\nThe server must be started under an unprivileged user ID to prevent\npossible system security compromise.  See the documentation for\nmore information on how to properly start the server.\n',
    );
    return 1;
  }
  renumberEarlierData(process);
  if (!storeOf(process).isNew) return serve(process);
  process.error(
    `postgres: could not access the server configuration file "${process.env['PGDATA'] ?? DATA}/postgresql.conf": No such file or directory\n`,
  );
  return 2;
}

function serve(process: Process): Promise<number> | number {
  const earlier = process.progress.state<{ readonly port: number }>();
  const unfit = earlier ? undefined : (versionRefusal(process) ?? unlessExcused(process, startRefusal(process)));
  const refusal = unfit ?? claimDataDirectory(process);
  if (refusal) return (log(process, 1, refusal), 1);
  reportIgnoredSettings(process);
  const port = earlier?.port ?? portOf(process);
  process.progress.save({ port });
  log(process, 1, `starting ${buildOf(process)}`);
  log(process, 1, `listening on IPv4 address "0.0.0.0", port ${port}`);
  log(process, 1, `listening on Unix socket "/var/run/postgresql/.s.PGSQL.${port}"`);
  const before = controlOf(process);
  if (before.state === 'shut down') log(process, 28, `database system was shut down at ${before.at}`);
  else {
    log(process, 28, `database system was interrupted; last known up at ${before.at}`);
    log(process, 28, 'database system was not properly shut down; automatic recovery in progress');
  }
  if (!earlier) {
    setControl(process, 'in production');
    rolesOf(process).initialize();
  }
  log(process, 1, 'database system is ready to accept connections');
  process.settle(38, 1);
  return serveUntilTold(
    process,
    port,
    (connection) => void serveClient(process, connection, (text) => log(process, 60, text)),
    (signal) => {
      log(process, 1, signal === 'SIGTERM' ? 'received smart shutdown request' : 'received fast shutdown request');
      setControl(process, 'shut down');
      log(process, 1, 'database system is shut down');
      return 0;
    },
  );
}

const FILES = {
  ...debianFiles([['postgres', 999, '/var/lib/postgresql']]),
  [`${SOCKETS}/`]: '',
  [`${SCRIPTS}/`]: '',
  [ENTRYPOINT]: entrypointText(
    '$PGDATA is empty: the databases are made, for $POSTGRES_USER with $POSTGRES_PASSWORD, and $POSTGRES_DB.',
    `Then each *.sql of ${SCRIPTS} runs once, by name.`,
  ),
};

/** The image's VOLUME and the sockets' folder belong to the user postgres, and anybody may write in them. */
const volumeAt = (path: string): Pick<Image, 'volumes' | 'owners' | 'modes'> => ({
  volumes: [path],
  owners: { [`${path}/`]: [SERVER_ID, SERVER_ID], [`${SOCKETS}/`]: [SERVER_ID, SERVER_ID] },
  modes: { ...SHARED_MODES, [`${path}/`]: 0o1777, [`${SOCKETS}/`]: 0o3777 },
});

const unversionedTags = (release: string, sizeBytes: number): Image['tags'] => ({
  ...tags(`${release}-1.pgdg12+1`, sizeBytes, ['latest', 'bookworm']),
  ...tags(`${release}-1.pgdg12+1`, 109_000_000, ['alpine']),
});

/** Tables and rows in a file of the data directory; clients talk to it over the network, from any Pod. */
export const postgres = image({
  repository: 'docker.io/library/postgres',
  tags: {
    ...releases(
      {
        10: [23, 78_000_000],
        11: [22, 110_000_000],
        12: [22, 144_000_000],
        13: [22, 145_000_000],
        14: [19, 146_000_000],
        15: [14, 147_000_000],
        16: [10, 149_900_000],
        17: [6, 152_800_000],
        18: [0, 158_000_000],
      },
      { version: (release) => `${release}-1.pgdg12+1`, variants: { '-alpine': 109_000_000, '-bookworm': 152_800_000 } },
    ),
    ...unversionedTags('18.0', 158_000_000),
  },
  entrypoint: ['docker-entrypoint.sh'],
  command: ['postgres'],
  env: { PATH: `${PATH}:${POSTGRES_BIN}`, PGDATA: DATA, PG_VERSION: '17.6-1.pgdg12+1', LANG: 'en_US.utf8' },
  stopSignal: 'SIGINT',
  files: { ...FILES, [`${DATA}/`]: '' },
  links: DEBIAN_LINKS,
  ...volumeAt(DATA),
  userland: 'debian',
  idOnAlpine: { from: SERVER_ID, to: 70 },
  packages: ['bash'],
  programs: {
    'docker-entrypoint.sh': entrypoint,
    psql: observed(psql),
    [`${POSTGRES_BIN}/postgres`]: serverCommand,
    ...postgresTools,
  },
  withVersion: (version) => {
    const PGDATA = defaultDataDirectory(parseInt(version));
    return {
      env: { PATH: `${PATH}:${POSTGRES_BIN}`, PGDATA, PG_VERSION: version, LANG: 'en_US.utf8' },
      ...(PGDATA === DATA ? {} : { files: { ...FILES, [`${HOME}/`]: '' }, ...volumeAt(HOME) }),
    };
  },
});

/** The image as releases up to 0.11.0 had it. */
export const earlierPostgres: Image = {
  ...postgres,
  tags: { ...postgres.tags, ...unversionedTags('17.6', 152_800_000) },
};

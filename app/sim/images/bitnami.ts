import { rfc3339Micro } from '../../base/clock/index.ts';
import { FileError, type FileSystem } from '../linux/filesystem/filesystem.ts';
import type { Process } from '../linux/processes/process.ts';
import { image, PATH, type Image } from './image.ts';
import { nginx } from './nginx.ts';
import { postgres, POSTGRES_BIN } from './postgres/image.ts';
import { redis } from './redis/image.ts';
import { releases } from './releases.ts';
import { bitnamiLibraries } from './bitnami-libraries.ts';
import { readFileVariables } from './file-variables.ts';
import { standInProgram } from './stand-in/program.ts';

const USER = 1001;

/** What Bitnami's image of a server adds to it. */
interface Recipe {
  readonly title: string;
  readonly base: Image;
  readonly tags: Image['tags'];
  readonly latest: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly files?: Readonly<Record<string, string>>;
  readonly volumes?: readonly string[];
  /** What to run, from the variables that it was given; a text: why it cannot start. */
  command(env: Process['env'], files: FileSystem): readonly string[] | string;
}

/** models bitnami/containers: liblog.sh */
function say(process: Process, name: string, level: 'INFO' | 'ERROR', text: string): void {
  const time = rfc3339Micro(process.world.clock.now()).slice(11, 22);
  process.error(
    `\x1b[38;5;6m${name} \x1b[38;5;5m${time} \x1b[0m\x1b[38;5;${level === 'INFO' ? 2 : 1}m${level.padEnd(5)}\x1b[0m ==> ${text}\n`,
  );
}

/** Charts mount their settings and scratch space at paths that the models do not use. */
function isFromChart({ env, world }: Process): boolean {
  return 'BITNAMI_DEBUG' in env && world.files.mounts().some(({ path }) => path.startsWith('/opt/bitnami/'));
}

/** The Redis chart starts the server from its own script. */
function chartAware({ programs }: Image): Image['programs'] {
  const servers = Object.entries(programs).filter(([path]) => path.endsWith('redis-server'));
  return Object.fromEntries(
    servers.map(([path, server]) => [
      path,
      (process: Process) => (isFromChart(process) ? standInProgram : server)(process),
    ]),
  );
}

/** No root, high ports, settings by variables, data below /bitnami. models bitnami/containers: entrypoint.sh, run.sh, setup.sh */
function bitnami(
  name: string,
  { title, base, tags, latest, env = {}, files = {}, volumes = [], command }: Recipe,
): Image[] {
  const scripts = `/opt/bitnami/scripts/${name}`;
  const entrypoint = (process: Process): Promise<number> | number => {
    const given = process.argv.slice(1);
    if (given[0] !== `${scripts}/run.sh`) return process.become(given, process);
    if (isFromChart(process)) return standInProgram(process);
    if (!readFileVariables(process, /^(POSTGRES|POSTGRESQL|REDIS)_/, { fileWins: true })) return 1;
    for (const line of [
      '',
      `Welcome to the Bitnami ${name} container`,
      'Subscribe to project updates by watching https://github.com/bitnami/containers',
      '',
      `** Starting ${title} setup **`,
    ])
      say(process, name, 'INFO', line);
    const words = command(process.env, process.world.files);
    if (typeof words === 'string') return (say(process, name, 'ERROR', words), 1);
    say(process, name, 'INFO', `** ${title} setup finished! **`);
    process.error('\n');
    say(process, name, 'INFO', `** Starting ${title} **`);
    return process.become(words, process);
  };
  const withVersion = (version: string): Partial<Image> => {
    const own = base.withVersion?.(version) ?? {};
    return {
      ...own,
      volumes,
      env: {
        ...base.env,
        ...own.env,
        APP_VERSION: version.split('-')[0]!,
        BITNAMI_APP_NAME: name,
        OS_FLAVOUR: 'debian-12',
        ...env,
      },
      programs: { ...base.programs, ...own.programs, ...chartAware(base), [`${scripts}/entrypoint.sh`]: entrypoint },
    };
  };
  const folders = { '/bitnami/': '', [`/bitnami/${name}/`]: '' };
  // Any user of the group root may write in them.
  const writable = Object.keys({ ...files, ...folders }).filter((path) => path.endsWith('/'));
  const owners = Object.fromEntries(writable.map((path) => [path, [USER, 0] as const]));
  const modes = Object.fromEntries(writable.map((path) => [path, 0o775]));
  // What is no longer maintained moved to a place of its own in 2025.
  return ['bitnami', 'bitnamilegacy'].map((account) =>
    image({
      ...base,
      repository: `docker.io/${account}/${name}`,
      tags: { ...tags, latest: tags[latest]! },
      entrypoint: [`${scripts}/entrypoint.sh`],
      command: [`${scripts}/run.sh`],
      user: String(USER),
      workingDir: '/',
      files: { ...base.files, ...bitnamiLibraries(name), ...folders, ...files },
      owners: { ...base.owners, ...owners },
      modes: { ...modes, ...base.modes },
      withVersion,
    }),
  );
}

const blank = (variable: string): string =>
  `The ${variable} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development.`;
const mayBeBlank = (env: Process['env']): boolean => /^(yes|true|1)$/i.test(env['ALLOW_EMPTY_PASSWORD'] ?? '');

const NGINX_HOME = '/opt/bitnami/nginx';
const NGINX_PATHS = ['client_body', 'proxy', 'fastcgi', 'scgi', 'uwsgi']
  .map((name) => `    ${name}_temp_path ${NGINX_HOME}/tmp/${name};\n`)
  .join('');
/** It stays in /etc/nginx, but names the real image's places. */
const NGINX_CONF = nginx.files['/etc/nginx/nginx.conf']!.replace(/^user .*\n/m, '')
  .replace('/run/nginx.pid', `${NGINX_HOME}/tmp/nginx.pid`)
  .replace('http {\n', `$&${NGINX_PATHS}\n`)
  .replace('    include /etc/nginx/conf.d', `    include ${NGINX_HOME}/conf/server_blocks/*.conf;\n$&`);

const REDIS_DATA = '/bitnami/redis/data';

function redisCommand(env: Process['env'], files: FileSystem): readonly string[] | string {
  if (!env['REDIS_PASSWORD'] && !mayBeBlank(env)) return blank('REDIS_PASSWORD');
  try {
    // A volume higher up hides the image's folder.
    files.makeDirectories(REDIS_DATA);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return `mkdir: cannot create directory '${REDIS_DATA}': ${error.message}`;
  }
  const isReplica = /^(replica|slave)$/.test(env['REDIS_REPLICATION_MODE'] ?? '');
  const settings = {
    dir: [REDIS_DATA],
    appendonly: [env['REDIS_AOF_ENABLED'] || 'yes'],
    save: [''],
    port: [env['REDIS_PORT_NUMBER'] || '6379'],
    requirepass: [env['REDIS_PASSWORD'] ?? ''],
    ...(isReplica && {
      replicaof: [env['REDIS_MASTER_HOST'] ?? '', env['REDIS_MASTER_PORT_NUMBER'] || '6379'],
      masterauth: [env['REDIS_MASTER_PASSWORD'] ?? ''],
    }),
  };
  return ['redis-server', ...Object.entries(settings).flatMap(([name, values]) => [`--${name}`, ...values])];
}

export const bitnamiImages: readonly Image[] = [
  ...bitnami('nginx', {
    title: 'NGINX',
    base: nginx,
    tags: releases({
      '1.25': [5, 66_000_000],
      '1.26': [3, 66_000_000],
      '1.27': [5, 66_000_000],
      '1.28': [0, 66_000_000],
      '1.29': [3, 66_000_000],
    }),
    latest: '1.29.3',
    files: {
      [`${NGINX_HOME}/tmp/`]: '',
      [`${NGINX_HOME}/logs/`]: '',
      [`${NGINX_HOME}/conf/server_blocks/`]: '',
      '/app/': '',
      '/etc/nginx/nginx.conf': NGINX_CONF,
      '/app/index.html': nginx.files['/usr/share/nginx/html/index.html']!,
      '/etc/nginx/conf.d/default.conf':
        'server {\n    listen 8080;\n    server_name _;\n    location / {\n        root /app;\n        index index.html index.htm;\n    }\n}\n',
    },
    command: () => ['nginx', '-g', 'daemon off;'],
  }),
  ...bitnami('redis', {
    title: 'Redis',
    base: redis,
    tags: releases({
      '7.0': [15, 37_000_000],
      '7.2': [11, 37_000_000],
      '7.4': [6, 37_000_000],
      '8.2': [2, 45_000_000],
    }),
    latest: '8.2.2',
    files: { '/data/': '', [`${REDIS_DATA}/`]: '' },
    command: redisCommand,
  }),
  ...bitnami('postgresql', {
    title: 'PostgreSQL',
    base: postgres,
    tags: releases(
      { 14: [19, 95_000_000], 15: [14, 95_000_000], 16: [10, 95_000_000], 17: [6, 98_000_000] },
      { version: (release) => `${release}-1.pgdg12+1` },
    ),
    latest: '17.6',
    volumes: ['/bitnami/postgresql', '/docker-entrypoint-initdb.d', '/docker-entrypoint-preinitdb.d'],
    env: {
      PATH: `${PATH}:/opt/bitnami/postgresql/bin:${POSTGRES_BIN}`,
      PGDATA: '/bitnami/postgresql/data',
    },
    files: { '/bitnami/postgresql/data/': '', '/var/run/postgresql/': '' },
    command: (env) => {
      const [password, user = 'postgres', database] = ['PASSWORD', 'USERNAME', 'DATABASE'].map(
        (name) =>
          env[`POSTGRESQL_${name}`] ?? env[`POSTGRES_${name.replace('USERNAME', 'USER').replace('DATABASE', 'DB')}`],
      );
      if (!password && !mayBeBlank(env)) return blank('POSTGRESQL_PASSWORD');
      Object.assign(env, {
        POSTGRES_PASSWORD: password ?? '',
        POSTGRES_USER: user,
        ...(env['POSTGRESQL_PORT_NUMBER'] ? { PGPORT: env['POSTGRESQL_PORT_NUMBER'] } : {}),
        ...(password ? {} : { POSTGRES_HOST_AUTH_METHOD: 'trust' }),
        ...(database ? { POSTGRES_DB: database } : {}),
      });
      return ['docker-entrypoint.sh', 'postgres'];
    },
  }),
];

import { FileError } from '../../linux/filesystem/errors.ts';
import type { Process } from '../../linux/processes/process.ts';
import { observed } from '../../userland/tools/network/observed.ts';
import { ENTRYPOINT, entrypointText } from '../entrypoint-text.ts';
import { image, PATH, tags } from '../image.ts';
import { userSwitchRefusal } from '../server-rights.ts';
import { releases } from '../releases.ts';
import { debianFiles, DEBIAN_LINKS, SHARED_MODES } from '../userlands.ts';
import { redisClient } from './client.ts';
import { redisServer } from './program.ts';

const VERSION = '7.4.6';

const REDIS = 999;

/** The server runs as a user of its own, whose the data are. models docker-library/redis: docker-entrypoint.sh, gosu */
function stepDown(process: Process): boolean {
  const { files } = process.world;
  const give = (path: string): void => {
    if (files.stat(path).uid !== REDIS) files.changeOwner(path, REDIS, undefined, false);
    if (files.isDirectory(path)) for (const name of files.list(path)) give(`${path}/${name}`);
  };
  try {
    give(process.cwd);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    process.error(`chown: changing ownership of '.': ${error.message}\n`);
    return false;
  }
  const refusal = userSwitchRefusal(process, 'redis');
  if (refusal) {
    process.error(`${refusal}\n`);
    return false;
  }
  process.actAs({ uid: REDIS, gid: REDIS, groups: [REDIS] });
  process.world.files.umask = 0o077;
  return true;
}

/** Redis in one process: all kinds of values, expiry, snapshots and the append-only file, transactions, channels. */
export const redis = image({
  repository: 'docker.io/library/redis',
  tags: {
    ...releases(
      {
        '5.0': [14, 40_100_000],
        '6.0': [20, 41_000_000],
        '6.2': [20, 41_200_000],
        '7.0': [15, 43_500_000],
        '7.2': [11, 44_980_000],
        '7.4': [6, 45_217_000],
        '8.2': [2, 52_018_000],
      },
      { variants: { '-alpine': 17_200_000, '-bookworm': 45_217_000 } },
    ),
    ...tags('8.2.2', 52_018_000, ['latest', '8', 'bookworm']),
    ...tags(VERSION, 45_217_000, ['7', '7-bookworm']),
    ...tags('6.2.20', 41_200_000, ['6']),
    ...tags('5.0.14', 40_100_000, ['5']),
    ...tags(VERSION, 17_200_000, ['alpine', '7-alpine', '6-alpine']),
  },
  entrypoint: ['docker-entrypoint.sh'],
  command: ['redis-server'],
  workingDir: '/data',
  volumes: ['/data'],
  files: {
    ...debianFiles([['redis', 999, '/home/redis']]),
    '/data/': '',
    [ENTRYPOINT]: entrypointText(
      'An option or a *.conf file alone is for redis-server.',
      'Started as root, the server gives the files of /data to the user redis and goes on as that user.',
    ),
  },
  links: DEBIAN_LINKS,
  modes: SHARED_MODES,
  owners: { '/data/': [999, 999] },
  userland: 'debian',
  withVersion: (version) => ({
    env: {
      PATH,
      GOSU_VERSION: '1.17',
      REDIS_VERSION: version,
      REDIS_DOWNLOAD_URL: `http://download.redis.io/releases/redis-${version}.tar.gz`,
    },
    programs: {
      // An option or a configuration file alone is for the server.
      'docker-entrypoint.sh': (process) => {
        const given = process.argv.slice(1);
        const words = /^-|\.conf$/.test(given[0] ?? '') ? ['redis-server', ...given] : given;
        const isServer = words[0] === 'redis-server' && process.world.user.uid === 0;
        return isServer && !stepDown(process) ? 1 : process.become(words, process);
      },
      'redis-server': redisServer(version),
      'redis-cli': observed(redisClient(version)),
    },
  }),
});

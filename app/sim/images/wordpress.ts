import type { Process } from '../linux/processes/process.ts';
import { dateParts, httpDate, logDate } from '../userland/dates.ts';
import { image, PATH, tags } from './image.ts';
import { releases } from './releases.ts';
import { httpUntilTold, plain } from './until-told.ts';
import { debianFiles, DEBIAN_LINKS, SHARED_MODES } from './userlands.ts';
import { readFileVariables } from './file-variables.ts';
import { reportNotSimulated } from '../linux/processes/not-simulated.ts';
import { writesPidFile } from './apache.ts';
import { databaseSettings, hasOldEntrypoint, logIn } from './wordpress-database.ts';

const ROOT = '/var/www/html';
const RUN = '/var/run/apache2';
const ERROR_PAGE =
  '<!DOCTYPE html>\n<html lang="en-US">\n<head>\n\t<title>Database Error</title>\n</head>\n<body id="error-page">\n\t<div class="wp-die-message"><h1>Error establishing a database connection</h1></div>\n</body>\n</html>\n';
const CONFIG = `${ROOT}/wp-config.php`;
/** All that the model's PHP files contain. */
const PHP_FILE = '<?php\n';
const INSTALLER = '/wp-admin/install.php';
const CONFIGURATOR = '/wp-admin/setup-config.php';
const CONNECT_TRIES = 10;

/** A Service named wordpress is enough for today's image, because its variables also begin like this. */
function hasSettings(process: Process): boolean {
  const { env } = process;
  if (hasOldEntrypoint(process))
    return ['HOST', 'USER', 'PASSWORD', 'NAME'].some((name) => env[`WORDPRESS_DB_${name}`]);
  return Object.keys(env).some((name) => name.startsWith('WORDPRESS_') && name !== 'WORDPRESS_VERSION');
}

/** Copies WordPress into its volume. models docker-library/wordpress: docker-entrypoint.sh */
async function entrypoint(process: Process): Promise<number> {
  const command = process.argv.slice(1);
  if (!command[0]?.startsWith('apache2')) return process.become(command, process);
  const { files } = process.world;
  if (!files.isFile(`${ROOT}/index.php`)) {
    process.error(`WordPress not found in ${ROOT} - copying now...\n`);
    await process.sleep(1_500);
    for (const name of ['index.php', 'wp-login.php', 'wp-settings.php']) files.write(`${ROOT}/${name}`, PHP_FILE);
    process.error(`Complete! WordPress has been successfully copied to ${ROOT}\n`);
  }
  const isOld = hasOldEntrypoint(process);
  if (isOld && !readFileVariables(process, /^WORDPRESS_/)) return 1;
  if (hasSettings(process)) {
    if (!files.exists(CONFIG)) files.write(CONFIG, PHP_FILE);
    if (isOld && !(await createDatabase(process))) return 1;
  }
  return process.become(command, process);
}

/** @returns false after printing an error */
async function createDatabase(process: Process): Promise<boolean> {
  const settings = databaseSettings(process);
  const server = { ...settings, name: undefined };
  for (let tries = 1; ; tries++) {
    const error = await logIn(process, server);
    if (!error) break;
    process.error(`\nMySQL Connection Error: (${error.code}) ${error.message}\n`);
    if (tries === CONNECT_TRIES) return false;
    await process.sleep(3_000);
  }
  const error = await logIn(process, server, `CREATE DATABASE IF NOT EXISTS \`${settings.name}\``);
  if (error) process.error(`\nMySQL "CREATE DATABASE" Error: ${error.message}\n`);
  return !error;
}

interface Page {
  readonly status: number;
  readonly body: string;
  readonly location?: string;
}

function labelledPage(process: Process, title: string, what: string, remedy: string): Page {
  const notice = reportNotSimulated(process, { kind: 'tool', what, remedy });
  const body = `<!DOCTYPE html>\n<html lang="en-US">\n<head>\n\t<title>WordPress &rsaquo; ${title}</title>\n</head>\n<body class="wp-core-ui">\n<p id="logo">WordPress</p>\n<p>${notice}</p>\n</body>\n</html>\n`;
  return { status: 200, body };
}

async function pageAt(process: Process, path: string): Promise<Page> {
  const { files } = process.world;
  const redirect = (location: string): Page => ({ status: 302, body: '', location });
  if (!files.isFile(`${ROOT}/index.php`)) return { status: 403, body: '<h1>Forbidden</h1>\n' };
  if (!files.isFile(CONFIG)) {
    if (!path.startsWith(CONFIGURATOR)) return redirect(CONFIGURATOR);
    const remedy = 'WordPress has no database settings. Set the WORDPRESS_DB_ variables.';
    return labelledPage(process, 'Setup Configuration File', "WordPress's setup form", remedy);
  }
  if (files.readText(CONFIG) !== PHP_FILE)
    return labelledPage(process, 'Installation', 'Your own wp-config.php', 'No database login was tried.');
  if (await logIn(process, databaseSettings(process))) return { status: 500, body: ERROR_PAGE };
  if (!path.startsWith(INSTALLER)) return redirect(INSTALLER);
  const remedy = 'WordPress has reached its database. A real one would now ask for a language and a title.';
  return labelledPage(process, 'Installation', "WordPress's installer", remedy);
}

/** Waits for somebody to install WordPress: the tutorial of kubernetes.io goes as far. */
function apache(process: Process): Promise<number> | number {
  const { world } = process;
  const notice = (text: string): void => {
    const { weekday, monthName, day, time, year } = dateParts(world.clock.now());
    process.error(`[${weekday} ${monthName} ${day} ${time}.000000 ${year}] ${text}\n`);
  };
  // A volume at /var/run hides the image's folder.
  if (!world.files.exists(RUN) && world.files.may('/var/run', 2)) world.files.makeDirectory(RUN);
  if (!writesPidFile(process, 'apache2', `${RUN}/apache2.pid`)) return 1;
  notice(
    '[mpm_prefork:notice] [pid 1] AH00163: Apache/2.4.62 (Debian) PHP/8.2.28 configured -- resuming normal operations',
  );
  notice("[core:notice] [pid 1] AH00094: Command line: 'apache2 -D FOREGROUND'");
  process.settle(38, 1);
  return httpUntilTold(process, 80, async ({ method, path }, remote) => {
    const log = (status: number, bytes: number): void =>
      process.print(
        `${remote.split(':')[0]} - - [${logDate(world.clock.now())}] "${method} ${path} HTTP/1.1" ${status} ${bytes} "-" "-"\n`,
      );
    const headers = {
      Date: httpDate(world.clock.now()),
      Server: 'Apache/2.4.62 (Debian)',
      'X-Powered-By': 'PHP/8.2.28',
      'Content-Type': 'text/html; charset=utf-8',
    };
    const { status, body, location } = await pageAt(process, path);
    log(status, body.length);
    return plain(body, status, location ? { ...headers, Location: location } : headers);
  });
}

export const wordpress = image({
  repository: 'docker.io/library/wordpress',
  tags: {
    ...releases(
      {
        '4.8': [3, 150_000_000],
        '5.9': [3, 215_000_000],
        '6.0': [3, 219_000_000],
        '6.1': [1, 220_000_000],
        '6.2': [2, 221_000_000],
        '6.4': [3, 240_000_000],
        '6.6': [2, 242_000_000],
        '6.7': [2, 243_000_000],
        '6.8': [3, 245_000_000],
      },
      { variants: { '-apache': 245_000_000 } },
    ),
    ...tags('6.8.3', 245_000_000, ['latest', '6', 'apache', '6-apache']),
  },
  entrypoint: ['docker-entrypoint.sh'],
  command: ['apache2-foreground'],
  workingDir: ROOT,
  stopSignal: 'SIGWINCH',
  files: { ...debianFiles(), [`${ROOT}/`]: '', [`${RUN}/`]: '' },
  volumes: [ROOT],
  owners: { [`${ROOT}/`]: [33, 33] },
  links: DEBIAN_LINKS,
  modes: { ...SHARED_MODES, [`${ROOT}/`]: 0o1777, [`${RUN}/`]: 0o1777 },
  userland: 'debian',
  packages: ['curl'],
  programs: {
    'docker-entrypoint.sh': entrypoint,
    'apache2-foreground': apache,
  },
  withVersion: (version) => ({ env: { PATH, PHP_VERSION: '8.2.28', WORDPRESS_VERSION: version } }),
});

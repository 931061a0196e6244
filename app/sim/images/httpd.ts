import type { Process } from '../linux/processes/process.ts';
import { errorDate, httpDate, logDate } from '../userland/dates.ts';
import { serveHttp } from '../userland/http-server.ts';
import { reportNotSimulated } from '../linux/processes/not-simulated.ts';
import type { Connection } from '../machinery/streams.ts';
import { writesPidFile } from './apache.ts';
import { HTTPD_CONF, readHttpdSettings } from './httpd-config.ts';
import { flag as flagValue } from './until-told.ts';
import { findsServer } from './entrypoint-text.ts';
import { image, PATH, tags } from './image.ts';
import { releases } from './releases.ts';
import { debianFiles, DEBIAN_LINKS, SHARED_MODES } from './userlands.ts';

const ROOT = '/usr/local/apache2/htdocs';
const encoder = new TextEncoder();

const VERSION = 'Apache/2.4.65 (Unix)';
const BUILT = 'Aug 13 2025 00:00:00';
const MODULES = [
  'core_module (static)',
  'so_module (static)',
  'http_module (static)',
  ...[
    'mpm_event',
    'authn_file',
    'authn_core',
    'authz_host',
    'authz_groupfile',
    'authz_user',
    'authz_core',
    'access_compat',
    'auth_basic',
    'reqtimeout',
    'filter',
    'mime',
    'log_config',
    'env',
    'headers',
    'setenvif',
    'version',
    'unixd',
    'status',
    'autoindex',
    'dir',
    'alias',
  ].map((name) => `${name}_module (shared)`),
];

/** `httpd -v`, `-M`, `-t`, `-k graceful`: questions and orders; anything else serves. */
function httpd(process: Process): Promise<number> | number {
  const [flag, what] = process.argv.slice(1);
  if (flag === '-v') return (process.print(`Server version: ${VERSION}\nServer built:   ${BUILT}\n`), 0);
  if (flag !== '-M' && flag !== '-t' && flag !== '-k') return serve(process);
  process.error(warning(process));
  if (flag === '-M') process.print(`Loaded Modules:\n${MODULES.map((name) => ` ${name}\n`).join('')}`);
  else if (flag === '-t') process.error('Syntax OK\n');
  else
    process.world.processes
      .get(1)
      ?.kill(what === 'stop' ? 'SIGTERM' : what === 'graceful-stop' ? 'SIGWINCH' : 'SIGUSR1');
  return 0;
}

const warning = ({ world }: Process): string =>
  `AH00558: httpd: Could not reliably determine the server's fully qualified domain name, using ${world.network.addresses[0] ?? '127.0.0.1'}. Set the 'ServerName' directive globally to suppress this message\n`;

async function serve(process: Process): Promise<number> {
  const { world } = process;
  const file = flagValue(process.argv, '-f') ?? HTTPD_CONF;
  const settings =
    process.progress.state<ReturnType<typeof readHttpdSettings>>() ?? readHttpdSettings(world.files, file);
  if (!settings)
    return (process.error(`httpd: Could not open configuration file ${file}: No such file or directory\n`), 1);
  for (const name of settings.ignored) {
    const remedy = 'It has no effect here. It needs a real cluster.';
    process.error(
      `${reportNotSimulated(process, { kind: 'directive', what: `the httpd directive "${name}"`, remedy })}\n`,
    );
  }
  if (!settings.hasServerName) process.error(warning(process).repeat(2));
  if (settings.ports.length === 0)
    return (process.error('no listening sockets available, shutting down\nAH00015: Unable to open logs\n'), 1);
  if (!process.progress.state() && !writesPidFile(process, 'httpd', settings.pidFile)) return 1;
  process.progress.save(settings);
  const accept = (connection: Connection): void =>
    void serveHttp(
      connection,
      (request) => {
        const path = `${settings.documentRoot}${request.path === '/' ? '/index.html' : request.path}`;
        const found = world.files.isFile(path);
        const body = found
          ? world.files.read(path)
          : encoder.encode(
              '<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>404 Not Found</title>\n</head><body>\n<h1>Not Found</h1>\n<p>The requested URL was not found on this server.</p>\n</body></html>\n',
            );
        process.print(
          `${connection.remoteAddress.split(':')[0]} - - [${logDate(world.clock.now())}] "${request.method} ${request.path} ${request.version}" ${found ? 200 : 404} ${body.length}\n`,
        );
        return {
          status: found ? 200 : 404,
          body,
          headers: { Date: httpDate(world.clock.now()), Server: VERSION, 'Content-Type': 'text/html' },
        };
      },
      { process, milliseconds: 0.4 },
    );
  const servers = settings.ports.map((port) => world.network.listen({ port, process: 'httpd' }, accept));
  const notice = (module: string, text: string): void =>
    process.error(
      `[${errorDate(world.clock.now())}] [${module}:notice] [pid ${process.pid}:tid ${process.pid}] ${text}\n`,
    );
  notice('mpm_event', `AH00489: ${VERSION} configured -- resuming normal operations`);
  notice('core', "AH00094: Command line: 'httpd -D FOREGROUND'");
  process.settle(6.5, 0.2);
  const texts = {
    SIGTERM: 'AH00491: caught SIGTERM, shutting down',
    SIGWINCH: 'AH00492: caught SIGWINCH, shutting down gracefully',
    SIGINT: 'AH00491: caught SIGTERM, shutting down',
  } as const;
  for (const [signal, text] of Object.entries(texts) as [keyof typeof texts, string][])
    process.onSignal(signal, () => (notice('mpm_event', text), process.end(0)));
  process.onSignal('SIGUSR1', () => notice('mpm_event', 'AH00493: SIGUSR1 received.  Doing graceful restart'));
  await process.exited;
  for (const server of servers) server.close();
  return 0;
}

export const httpdImage = image({
  repository: 'docker.io/library/httpd',
  tags: {
    ...releases({ '2.4': [65, 45_187_000] }, { variants: { '-alpine': 22_310_000, '-bookworm': 45_187_000 } }),
    ...tags('2.4.65', 45_187_000, ['latest', '2', 'bookworm']),
    ...tags('2.4.65', 22_310_000, ['alpine', '2-alpine']),
  },
  command: ['httpd-foreground'],
  env: { PATH: `/usr/local/apache2/bin:${PATH}`, HTTPD_PREFIX: '/usr/local/apache2', HTTPD_VERSION: '2.4.65' },
  workingDir: '/usr/local/apache2',
  stopSignal: 'SIGWINCH',
  files: {
    ...debianFiles(),
    [`${ROOT}/index.html`]: '<html><body><h1>It works!</h1></body></html>\n',
    [HTTPD_CONF]: 'ServerRoot "/usr/local/apache2"\nListen 80\nDocumentRoot "/usr/local/apache2/htdocs"\n',
    '/usr/local/apache2/logs/': '',
    '/usr/local/apache2/cgi-bin/': '',
  },
  links: DEBIAN_LINKS,
  modes: SHARED_MODES,
  userland: 'debian',
  programs: {
    'httpd-foreground': (process) =>
      findsServer(process, '/usr/local/bin/httpd-foreground', 'httpd') ? httpd(process) : 127,
    '/usr/local/apache2/bin/httpd': httpd,
  },
});

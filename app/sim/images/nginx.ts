import { KERNEL } from '../machinery/nodes/kernel.ts';
import { slashDate } from '../userland/dates.ts';
import { keptValue } from '../linux/processes/kept-memory.ts';
import { Process, type Signal } from '../linux/processes/process.ts';
import { image, PATH, tags } from './image.ts';
import { releases } from './releases.ts';
import { debianFiles, DEBIAN_LINKS, SHARED_MODES } from './userlands.ts';
import { serveHttp } from '../userland/http-server.ts';
import {
  ConfigurationError,
  hostsOf,
  parseConfiguration,
  readConfiguration,
  serversOf,
  setting,
  type Directive,
  type Server,
} from './nginx-config.ts';
import { ENTRYPOINT_SCRIPTS, nginxEntrypoint } from './nginx-entrypoint.ts';
import { checkConfiguration } from './nginx-checks.ts';
import { absolutePath, pidFileOf, prepareFiles, writePidFile } from './nginx-files.ts';
import { serverFor } from './nginx-server-names.ts';
import { ANY_ADDRESS, socketsFor } from './nginx-listen.ts';
import { flag } from './until-told.ts';
import { certificateOf, tlsVersionsOn } from './nginx-tls.ts';
import { userChange, workerUserOf, type WorkerUser } from './nginx-user.ts';
import type { Connection } from '../machinery/streams.ts';
import { respond } from './nginx-respond.ts';
import { reportNotSimulated } from '../linux/processes/not-simulated.ts';
import { ignoredDirectives, ignoredOptions } from './nginx-directives.ts';

const INDEX = `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
<style>
html { color-scheme: light dark; }
body { width: 35em; margin: 0 auto;
font-family: Tahoma, Verdana, Arial, sans-serif; }
</style>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>If you see this page, the nginx web server is successfully installed and
working. Further configuration is required.</p>

<p>For online documentation and support please refer to
<a href="http://nginx.org/">nginx.org</a>.<br/>
Commercial support is available at
<a href="http://nginx.com/">nginx.com</a>.</p>

<p><em>Thank you for using nginx.</em></p>
</body>
</html>
`;
const ERROR_50X = `<!DOCTYPE html>
<html>
<head>
<title>Error</title>
<style>
html { color-scheme: light dark; }
body { width: 35em; margin: 0 auto;
font-family: Tahoma, Verdana, Arial, sans-serif; }
</style>
</head>
<body>
<h1>An error occurred.</h1>
<p>Sorry, the page you are looking for is currently unavailable.<br/>
Please try again later.</p>
<p>If you are the system administrator of this resource then you should check
the error log for details.</p>
<p><em>Faithfully yours, nginx.</em></p>
</body>
</html>
`;
const DEFAULT_CONF = `server {
    listen       80;
    listen  [::]:80;
    server_name  localhost;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }

    error_page   500 502 503 504  /50x.html;
    location = /50x.html {
        root   /usr/share/nginx/html;
    }
}
`;
const ROOT = '/usr/share/nginx/html';
const CONF = '/etc/nginx/nginx.conf';
/** From a worker's last word to its end. */
const WORKER_END_MS = 60;
/** A worker that ends with it is not replaced. */
const FATAL_CODE = 2;

/** Nginx looks names up once, when it starts. @returns its complaint of the first that nobody knows */
async function hostNotFound(process: Process, servers: readonly Server[]): Promise<string | undefined> {
  for (const { host, shown, place } of hostsOf(servers)) {
    const isKnown = await process.world.network.resolve(host).then(
      () => true,
      () => false,
    );
    if (!isKnown) return `host not found in upstream "${shown}" in ${place}`;
  }
  return undefined;
}

/** In the log, and to whoever started it. */
function complain(process: Process, level: 'warn' | 'error' | 'emerg', text: string): void {
  process.error(
    `${slashDate(process.world.clock.now())} [${level}] ${process.pid}#${process.pid}: ${text}\nnginx: [${level}] ${text}\n`,
  );
}

async function nginxCommand(process: Process): Promise<number> {
  const flags = process.argv.slice(1);
  if (flags.includes('-V'))
    return (
      process.error(
        `nginx version: nginx/${versionOf(process)}\nbuilt by ${compilerOf(process)} \nbuilt with OpenSSL 3.0.15 3 Sep 2024 (running with OpenSSL 3.0.16 11 Feb 2025)\nTLS SNI support enabled\n`,
      ),
      0
    );
  if (flags.includes('-v')) return (process.error(`nginx version: nginx/${versionOf(process)}\n`), 0);
  if (flags.includes('-t') || flags.includes('-T')) return test(process, flags.includes('-T'));
  const signalAt = flags.indexOf('-s');
  if (signalAt < 0) return nginxServer(process);
  notice(process, 'signal process started');
  const signals: Readonly<Record<string, Signal>> = {
    quit: 'SIGQUIT',
    stop: 'SIGTERM',
    reload: 'SIGHUP',
    reopen: 'SIGUSR1',
  };
  const signal = signals[flags[signalAt + 1] ?? ''];
  if (!signal) return (process.error(`nginx: invalid option: "-s ${flags[signalAt + 1]}"\n`), 1);
  if (loaded(process, 'nginx: ') === undefined) return 1;
  const { files, processes } = process.world;
  const pidFile = pidFileOf(configurationOf(process));
  if (!files.isFile(pidFile))
    return (complain(process, 'error', `open() "${pidFile}" failed (2: No such file or directory)`), 1);
  processes.get(Number(files.readText(pidFile)))?.kill(signal);
  return 0;
}

async function test(process: Process, shows: boolean): Promise<number> {
  const file = configurationFile(process);
  const servers = loaded(process, 'nginx: ');
  const missing = servers && (await hostNotFound(process, servers));
  if (missing !== undefined) complain(process, 'emerg', missing);
  if (!servers || missing !== undefined) {
    process.error(`nginx: configuration file ${file} test failed\n`);
    return 1;
  }
  process.error(
    `nginx: the configuration file ${file} syntax is ok\nnginx: configuration file ${file} test is successful\n`,
  );
  if (shows) process.print(`# configuration file ${file}:\n${process.world.files.readText(file)}\n`);
  return 0;
}

function configurationFile({ argv }: Process): string {
  return absolutePath(flag(argv, '-c') ?? CONF);
}

/** The directives of `-g`, and those of the file. */
function configurationOf(process: Process): Directive[] {
  const { files } = process.world;
  const given = parseConfiguration(files, 'command line', flag(process.argv, '-g') ?? '');
  return [...given, ...readConfiguration(files, configurationFile(process))];
}

/** The servers of the configuration; undefined, with nginx's complaint, when it makes no sense. */
function loaded(process: Process, prefix: string): Server[] | undefined {
  try {
    const configuration = configurationOf(process);
    checkConfiguration(configuration, process.world.files);
    reportIgnored(process, configuration);
    return serversOf(configuration);
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    log(process, error.level, error.message);
    if (prefix !== '') process.error(`${prefix}[${error.level}] ${error.message}\n`);
    return undefined;
  }
}

/** What the master has read at its start or last reload. Later changes on disk do not reach it, even across reopening. */
interface Loaded {
  readonly configuration: readonly Directive[];
  /** For each server. */
  readonly certificates: readonly (string | null)[];
  readonly isDaemon: boolean;
}

function readLoaded(process: Process, servers: readonly Server[]): Loaded {
  const certificates = servers.map((server) => certificateOf(server, process.world.files) ?? null);
  return { configuration: configurationOf(process), certificates, isDaemon: forks.has(process) };
}

function resumed(process: Process, { configuration }: Loaded): Server[] {
  try {
    // Only for the record of the files that the app has opened, which earlier releases did not store.
    if (!process.progress.isResumed) checkConfiguration(configurationOf(process), process.world.files);
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
  }
  reportIgnored(process, configuration);
  return serversOf(configuration);
}

function reportIgnored(process: Process, configuration: readonly Directive[]): void {
  const report = (what: string, place: string, isWhole = true): void => {
    const remedy = `${isWhole ? 'It' : 'All or part of it'} has no effect here. It needs a real cluster.`;
    process.error(`nginx: [warn] ${place}: ${reportNotSimulated(process, { kind: 'directive', what, remedy })}\n`);
  };
  process.world.appRecord?.forgetSettings();
  for (const option of ignoredOptions(process.argv)) report(`the nginx option ${option}`, 'command line');
  for (const [shown, { name, file, line }] of new Map(ignoredDirectives(configuration)))
    report(`the nginx directive "${shown}"`, `${file}:${line}`, shown === name);
}

function versionOf({ world }: Process): string {
  return world.image.env['NGINX_VERSION']!;
}

function compilerOf({ world }: Process): string {
  return world.image.userland === 'busybox' ? 'gcc 14.2.0 (Alpine 14.2.0)' : 'gcc 12.2.0 (Debian 12.2.0-14+deb12u1)';
}

function log(process: Process, level: 'notice' | 'alert' | 'crit' | 'emerg', text: string): void {
  process.error(`${slashDate(process.world.clock.now())} [${level}] ${process.pid}#${process.pid}: ${text}\n`);
}

const notice = (process: Process, text: string): void => log(process, 'notice', text);

/** The master's socket takes a connection even if no worker is left, and the client waits until it gives up. */
async function leaveUnanswered(connection: Connection): Promise<void> {
  while (await connection.input.read());
  connection.close();
}

/** Listens where the configuration says, and again where a new one says. */
class Listeners {
  readonly #process: Process;
  readonly #open = new Map<string, { close(): void }>();
  readonly #hasWorkers: () => boolean;
  #certificates = new Map<Server, string | undefined>();
  servers: readonly Server[];

  constructor(process: Process, servers: readonly Server[], hasWorkers: () => boolean) {
    this.#process = process;
    this.#hasWorkers = hasWorkers;
    this.servers = servers;
  }

  /** Throws when a port is taken. */
  update(servers: readonly Server[], { certificates }: Loaded): void {
    this.servers = servers;
    this.#certificates = new Map(servers.map((server, index) => [server, certificates[index] ?? undefined]));
    const wanted = socketsFor(servers.flatMap(({ listens }) => listens));
    for (const [socket, listener] of this.#open) {
      if (wanted.has(socket)) continue;
      listener.close();
      this.#open.delete(socket);
    }
    for (const [socket, { address, port, isTls }] of wanted) {
      if (this.#open.has(socket)) continue;
      const accept = (connection: Connection): void =>
        void (this.#hasWorkers() ? this.#serve(connection, port, isTls) : leaveUnanswered(connection));
      this.#open.set(socket, this.#process.world.network.listen({ address, port, process: 'nginx' }, accept));
    }
  }

  #serve(connection: Connection, port: number, isTls: boolean): Promise<void> {
    const process = this.#process;
    // A reload may have removed the port of a connection that is still open.
    const accepted = serverFor(this.servers, port)!;
    const named = (host?: string): Server => serverFor(this.servers, port, host) ?? accepted;
    return serveHttp(
      connection,
      (request) => respond(process, named(request.headers['host']?.split(':')[0]), request, connection),
      {
        process,
        milliseconds: 0.2,
        ...(isTls && {
          tls: true,
          tlsVersions: tlsVersionsOn(port, this.servers),
          certificateFor: (name) => this.#certificates.get(named(name)) ?? this.#certificates.get(named()),
        }),
      },
    );
  }

  close(): void {
    for (const listener of this.#open.values()) listener.close();
  }
}

/** What the entrypoint's scripts run before the master starts its workers. */
const SCRIPT_PROCESSES = 22;

/** The master's workers, and what it says of them. models ngx_master_process_cycle */
class Workers {
  readonly #master: Process;
  #workers: readonly Process[] = [];

  constructor(master: Process) {
    this.#master = master;
  }

  get areRunning(): boolean {
    return this.#workers.some(({ ended }) => !ended);
  }

  start(configuration: readonly Directive[]): void {
    this.#master.world.pids.skip(SCRIPT_PROCESSES);
    this.#spawnAll(configuration);
  }

  #spawnAll(configuration: readonly Directive[]): void {
    const user = workerUserOf(configuration);
    const wanted = /^[1-9]\d?$/.exec(setting('worker_processes', configuration)?.[0] ?? '1');
    const length = wanted ? Number(wanted[0]) : this.#master.world.machine.cpus;
    notice(this.#master, 'start worker processes');
    this.#workers = Array.from({ length }, () => this.#spawn(user));
  }

  #spawn(wanted: WorkerUser): Process {
    const { world, stdin, stdout, stderr } = this.#master;
    const user = world.user.uid === 0 ? { uid: wanted.id, gid: wanted.id, groups: [wanted.id] } : world.user;
    const worker = new Process({ ...world, user }, ['nginx:', 'worker', 'process'], {
      env: {},
      cwd: '/',
      stdin,
      stdout,
      stderr,
      parent: this.#master,
    });
    notice(this.#master, `start worker process ${worker.pid}`);
    void worker.exited.then((code) => this.#lost(worker, code, wanted));
    const { errors, isFatal } = userChange(this.#master, wanted);
    for (const text of errors) log(worker, 'emerg', text);
    if (isFatal) worker.end(FATAL_CODE);
    return worker;
  }

  /** Whoever ends without being told so is replaced, unless it could not start. */
  #lost(worker: Process, code: number, user: WorkerUser): void {
    if (!this.#workers.includes(worker) || this.#master.ended) return;
    notice(this.#master, `signal 17 (SIGCHLD) received from ${worker.pid}`);
    notice(
      this.#master,
      `worker process ${worker.pid} exited ${code > 128 ? `on signal ${code - 128}` : `with code ${code}`}`,
    );
    if (code === FATAL_CODE)
      log(this.#master, 'alert', `worker process ${worker.pid} exited with fatal code ${code} and cannot be respawned`);
    const successors = code === FATAL_CODE ? [] : [this.#spawn(user)];
    this.#workers = this.#workers.flatMap((one) => (one === worker ? successors : one));
  }

  /** New ones answer before the old ones go. */
  replace(configuration: readonly Directive[]): void {
    const old = this.#workers;
    this.#spawnAll(configuration);
    void this.#end(old, true).catch(() => {});
  }

  stop(gracefully: boolean): Promise<void> {
    const old = this.#workers;
    this.#workers = [];
    return this.#end(old, gracefully);
  }

  async #end(workers: readonly Process[], gracefully: boolean): Promise<void> {
    await this.#master.sleep(20);
    for (const text of [...(gracefully ? ['gracefully shutting down'] : []), 'exiting', 'exit'])
      for (const worker of workers) notice(worker, text);
    for (const worker of workers) worker.end(0);
    await this.#master.sleep(WORKER_END_MS);
    for (const { pid } of workers) {
      notice(this.#master, `signal 17 (SIGCHLD) received from ${pid}`);
      notice(this.#master, `worker process ${pid} exited with code 0`);
    }
  }
}

const BIND_TRIES = 5;
const BIND_PAUSE_MS = 500;

/** Takes all ports; who has them may be about to go. models ngx_open_listening_sockets */
async function bind(
  process: Process,
  listeners: Listeners,
  servers: readonly Server[],
  read: Loaded,
): Promise<boolean> {
  const listens = servers.flatMap((server) => server.listens);
  const own = [ANY_ADDRESS, ...process.world.network.addresses];
  const foreign = [...socketsFor(listens).values()].find(
    ({ address = '' }) => !own.includes(address) && !address.startsWith('127.'),
  );
  if (foreign) {
    complain(process, 'emerg', `bind() to ${foreign.shown} failed (99: Cannot assign requested address)`);
    return false;
  }
  for (let tries = 0; tries < BIND_TRIES; tries++) {
    try {
      listeners.update(servers, read);
      return true;
    } catch {
      for (const address of new Set(listens.map(({ shown }) => shown)))
        complain(process, 'emerg', `bind() to ${address} failed (98: Address already in use)`);
      notice(process, `try again to bind() after ${BIND_PAUSE_MS}ms`);
      await process.sleep(BIND_PAUSE_MS);
    }
  }
  complain(process, 'emerg', 'still could not bind()');
  listeners.close();
  return false;
}

function staysInForeground(configuration: readonly Directive[]): boolean {
  return configuration.some(({ name, args }) => name === 'daemon' && args[0] === 'off');
}

/** What a daemon takes over from the command that started it, as after a fork. */
const forks = new WeakMap<Process, { readonly parent: Process; readonly earlier: Loaded | undefined }>();

/** The command returns while the server goes on. If it was the container's command, the container ends. */
function daemonize(process: Process, earlier: Loaded | undefined): number {
  const { world, env, cwd, stdin, stdout, stderr } = process;
  const argv = [
    '/usr/sbin/nginx',
    '-c',
    configurationFile(process),
    '-g',
    `${flag(process.argv, '-g') ?? ''}daemon off;`,
  ];
  const daemon = world.spawn(argv, { env, cwd, stdin, stdout, stderr, parent: process, background: true });
  forks.set(daemon, { parent: process, earlier });
  return 0;
}

async function nginxServer(process: Process): Promise<number> {
  const fork = forks.get(process);
  // The memory has one owner at a time.
  if (fork) await fork.parent.exited;
  const kept = keptValue(process, `nginx:${configurationFile(process)}`, fork?.earlier);
  if (kept.value?.isDaemon && !fork && !process.progress.isResumed) return daemonize(process, kept.value);
  const servers = kept.value ? resumed(process, kept.value) : loaded(process, 'nginx: ');
  if (!servers) return 1;
  const read = kept.value ?? readLoaded(process, servers);
  const { configuration } = read;
  const missing = kept.value ? undefined : await hostNotFound(process, servers);
  if (missing !== undefined) return (complain(process, 'emerg', missing), 1);
  if (!staysInForeground(configuration)) return daemonize(process, undefined);
  const user = configuration.find(({ name }) => name === 'user');
  if (user && process.world.user.uid !== 0)
    complain(
      process,
      'warn',
      `the "user" directive makes sense only if the master process runs with super-user privileges, ignored in ${user.file}:${user.line}`,
    );
  const hasItsFiles = process.progress.isResumed && kept.value !== undefined;
  const noPaths = hasItsFiles ? undefined : prepareFiles(process, configuration, workerUserOf(configuration));
  if (noPaths !== undefined) return (complain(process, 'emerg', noPaths), 1);
  const workers = new Workers(process);
  const listeners = new Listeners(process, servers, () => workers.areRunning);
  process.settle(3.4, 0.02);
  if (!(await bind(process, listeners, servers, read))) return 1;
  if (fork || !kept.value) kept.value = read;
  const noPidFile = hasItsFiles ? undefined : writePidFile(process, pidFileOf(configuration));
  if (noPidFile !== undefined) {
    complain(process, 'emerg', noPidFile);
    listeners.close();
    return 1;
  }
  for (const text of [
    'using the "epoll" event method',
    `nginx/${versionOf(process)}`,
    `built by ${compilerOf(process)} `,
    `OS: Linux ${KERNEL}`,
    'getrlimit(RLIMIT_NOFILE): 1048576:1048576',
  ])
    notice(process, text);
  workers.start(configuration);
  const quit = (signal: string, number: number): void => {
    notice(process, `signal ${number} (${signal}) received, ${signal === 'SIGQUIT' ? 'shutting down' : 'exiting'}`);
    listeners.close();
    void workers.stop(signal === 'SIGQUIT').then(
      () => {
        notice(process, 'exit');
        process.end(0);
      },
      () => {},
    );
  };
  process.onSignal('SIGQUIT', () => quit('SIGQUIT', 3));
  process.onSignal('SIGTERM', () => quit('SIGTERM', 15));
  process.onSignal('SIGINT', () => quit('SIGINT', 2));
  process.onSignal('SIGHUP', () => {
    notice(process, 'signal 1 (SIGHUP) received from 40, reconfiguring');
    notice(process, 'reconfiguring');
    const next = loaded(process, '');
    if (!next) return;
    const reread = readLoaded(process, next);
    listeners.update(next, reread);
    kept.value = reread;
    notice(process, 'using the "epoll" event method');
    workers.replace(reread.configuration);
  });
  await process.exited;
  listeners.close();
  return 0;
}

/** What nginx tells a gateway of a request. */
function parameters(directive: string): string {
  const names = {
    QUERY_STRING: 'query_string',
    REQUEST_METHOD: 'request_method',
    CONTENT_TYPE: 'content_type',
    CONTENT_LENGTH: 'content_length',
    REQUEST_URI: 'request_uri',
    DOCUMENT_URI: 'document_uri',
    DOCUMENT_ROOT: 'document_root',
    SERVER_PROTOCOL: 'server_protocol',
    REQUEST_SCHEME: 'scheme',
    HTTPS: 'https if_not_empty',
    REMOTE_ADDR: 'remote_addr',
    REMOTE_PORT: 'remote_port',
    SERVER_PORT: 'server_port',
    SERVER_NAME: 'server_name',
  };
  return `\n${Object.entries(names)
    .map(([name, value]) => `${`${directive}  ${name}`.padEnd(34)} $${value};\n`)
    .join('')}`;
}

const NGINX_CONF = `
user  nginx;
worker_processes  auto;

error_log  /var/log/nginx/error.log notice;
pid        /run/nginx.pid;


events {
    worker_connections  1024;
}


http {
    include       /etc/nginx/mime.types;
    default_type  application/octet-stream;

    log_format  main  '$remote_addr - $remote_user [$time_local] "$request" '
                      '$status $body_bytes_sent "$http_referer" '
                      '"$http_user_agent" "$http_x_forwarded_for"';

    access_log  /var/log/nginx/access.log  main;

    sendfile        on;
    #tcp_nopush     on;

    keepalive_timeout  65;

    #gzip  on;

    include /etc/nginx/conf.d/*.conf;
}
`;

export const nginx = image({
  repository: 'docker.io/library/nginx',
  tags: {
    ...releases(
      {
        '1.7': [12, 39_900_000],
        '1.8': [1, 39_900_000],
        '1.9': [15, 39_900_000],
        '1.10': [3, 39_900_000],
        '1.11': [13, 39_900_000],
        '1.12': [2, 44_000_000],
        '1.13': [12, 44_000_000],
        '1.14': [2, 44_710_000],
        '1.15': [12, 44_700_000],
        '1.16': [1, 51_002_000],
        '1.17': [10, 51_000_000],
        '1.18': [0, 53_500_000],
        '1.19': [10, 53_600_000],
        '1.20': [2, 56_300_000],
        '1.21': [6, 56_700_000],
        '1.22': [1, 56_900_000],
        '1.23': [4, 57_100_000],
        '1.24': [0, 57_200_000],
        '1.25': [5, 71_005_000],
        '1.26': [3, 71_930_000],
        '1.27': [5, 72_404_000],
        '1.28': [0, 72_407_000],
        '1.29': [3, 59_801_000],
      },
      { variants: { '-alpine': 20_500_000, '-alpine-slim': 5_200_000, '-perl': 98_000_000, '-bookworm': 72_404_000 } },
    ),
    ...tags('1.29.3', 59_801_000, ['latest', '1', 'mainline', 'bookworm']),
    ...tags('1.28.0', 72_407_000, ['stable']),
    ...tags('1.29.3', 22_600_000, ['alpine', 'stable-alpine', '1-alpine', 'mainline-alpine', 'alpine-slim']),
  },
  entrypoint: ['/docker-entrypoint.sh'],
  command: ['nginx', '-g', 'daemon off;'],
  env: {
    PATH,
    NGINX_VERSION: '',
    NJS_VERSION: '0.8.10',
    NJS_RELEASE: '1~bookworm',
    PKG_RELEASE: '1~bookworm',
    DYNPKG_RELEASE: '1~bookworm',
  },
  stopSignal: 'SIGQUIT',
  files: {
    ...debianFiles([['nginx', 101, '/nonexistent']]),
    ...ENTRYPOINT_SCRIPTS,
    '/etc/nginx/nginx.conf': NGINX_CONF,
    '/etc/nginx/fastcgi_params': parameters('fastcgi_param'),
    '/etc/nginx/scgi_params': parameters('scgi_param'),
    '/etc/nginx/uwsgi_params': parameters('uwsgi_param'),
    '/etc/nginx/mime.types':
      'types {\n    text/html                                        html htm shtml;\n    text/css                                         css;\n}\n',
    '/etc/nginx/conf.d/default.conf': DEFAULT_CONF,
    [`${ROOT}/index.html`]: INDEX,
    [`${ROOT}/50x.html`]: ERROR_50X,
    '/var/cache/nginx/': '',
    '/var/log/nginx/': '',
  },
  links: {
    ...DEBIAN_LINKS,
    '/var/log/nginx/access.log': '/dev/stdout',
    '/var/log/nginx/error.log': '/dev/stderr',
    '/etc/nginx/modules': '/usr/lib/nginx/modules',
  },
  modes: SHARED_MODES,
  userland: 'debian',
  packages: ['curl', 'gettext'],
  programs: { '/docker-entrypoint.sh': nginxEntrypoint(nginxServer, DEFAULT_CONF), '/usr/sbin/nginx': nginxCommand },
  withVersion: (version) => ({
    env: {
      PATH,
      NGINX_VERSION: version,
      NJS_VERSION: '0.8.10',
      NJS_RELEASE: '1~bookworm',
      PKG_RELEASE: '1~bookworm',
      DYNPKG_RELEASE: '1~bookworm',
    },
  }),
});

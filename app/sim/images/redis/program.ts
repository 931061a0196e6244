import { createHash } from 'node:crypto';
import { FileError } from '../../linux/filesystem/filesystem.ts';
import { keepMemory } from '../../linux/processes/kept-memory.ts';
import { NotSimulatedError, reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { isAddress } from '../../network/network.ts';
import { Configuration, ConfigurationError, SettingError } from './configuration.ts';
import { fromUtf8 } from './protocol.ts';
import { log, RedisServer, type ServerMemory } from './server.ts';
import { Session } from './session.ts';
import { quoted } from './split-words.ts';

/** They run something other than a server, or read the configuration from stdin. */
const OTHER_MODES = ['-', '-h', '--help', '--test-memory', '--check-system', '--sentinel'];
const ANY_ADDRESS = '0.0.0.0';

/** `redis-server [FILE] [--directive value …]` */
export const redisServer =
  (version: string) =>
  async (process: Process): Promise<number> => {
    const words = process.argv.slice(1);
    if (words[0] === '--version' || words[0] === '-v') {
      process.print(`Redis server v=${version} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 build=6ad5e53a1ba2dd4d\n`);
      return 0;
    }
    const mode = words.find((word) => OTHER_MODES.includes(word));
    if (mode) throw new NotSimulatedError('flag', `redis-server ${mode}`);
    // The command names the server, because its file may have changed since it was read. It may hold a password.
    const name = createHash('sha256')
      .update(JSON.stringify([process.cwd, words]))
      .digest('hex')
      .slice(0, 12);
    const memory: ServerMemory = keepMemory(process, `redis:${name}`, () => server.state);
    const configuration = Object.assign(new Configuration(process.cwd), memory.earlier?.state.configuration);
    const say: Say = (text, mark, role) => void (memory.earlier ?? log(process, text, mark, role));
    if (!memory.earlier && !start(process, version, configuration, words)) return 1;
    if (configuration.ignored.length > 0) {
      const what = `the Redis setting ${configuration.ignored.join(', ')}`;
      const remedy = 'It has no effect here. It needs a real cluster.';
      say(reportNotSimulated(process, { kind: 'directive', what, remedy }), '#', 'C');
    }
    process.settle(3.6, 1.5);
    process.argv = [`redis-server *:${configuration.get('port')}`];
    const server: RedisServer = new RedisServer(process, version, configuration, memory);
    return serve(server, say);
  };

/** Logs a line of the start. A server that the simulator brings back has not started, and says nothing. */
type Say = RedisServer['log'];

/** @returns false if the server must exit */
function start(process: Process, version: string, configuration: Configuration, words: string[]): boolean {
  const identity = `version=${version}, bits=64, commit=00000000, modified=0, pid=${process.pid}`;
  log(process, 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo', '*', 'C');
  log(process, `Redis ${identity}, just started`, '*', 'C');
  try {
    return configure(process, configuration, words);
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    process.error(
      `\n*** FATAL CONFIG FILE ERROR (Redis ${version}) ***\nReading the configuration file, at line ${error.line}\n>>> '${error.text}'\n${error.message}\n`,
    );
    return false;
  }
}

/** The command line as lines of a file. The word after a name is its value, even if it begins with `--`. models main */
function directives(words: readonly string[]): string {
  let text = '';
  let needsValue = false;
  for (const [index, word] of words.entries()) {
    const isName: boolean = !needsValue && word.startsWith('--');
    const isBareSave = word === '--save' && (words[index + 1] ?? '--').startsWith('--');
    text += isName ? `\n${fromUtf8(word.slice(2))} ${isBareSave ? '""' : ''}` : `${quoted(fromUtf8(word))} `;
    needsValue = isName && !isBareSave && !word.includes(' ');
  }
  return text;
}

/** Throws {@link ConfigurationError}. @returns false if the file cannot be read */
function configure(process: Process, configuration: Configuration, words: string[]): boolean {
  const { files } = process.world;
  if (words.length === 0) {
    const advice = 'In order to specify a config file use redis-server /path/to/redis.conf';
    log(process, `Warning: no config file specified, using the default config. ${advice}`, '#', 'C');
    return true;
  }
  const absolute = (path: string): string => (path.startsWith('/') ? path : `${configuration.get('dir')}/${path}`);
  const file = words[0]!.startsWith('-') ? undefined : words.shift();
  let text = '';
  try {
    if (file !== undefined)
      text = fromUtf8(files.readText((configuration.file = absolute(file))).replace(/^\uFEFF/, ''));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    log(process, `Fatal error, can't open config file '${file}': ${error.message}`, '#', 'C');
    return false;
  }
  configuration.read(`${text}\n${directives(words).replace(/^\n/, '')}`, (directory) => {
    if (!files.exists(absolute(directory))) throw new SettingError('No such file or directory');
    if (!files.isDirectory(absolute(directory))) throw new SettingError('Not a directory');
    return files.realPath(absolute(directory));
  });
  log(process, 'Configuration loaded', '*', 'C');
  return true;
}

/** The IPv4 addresses of `bind`. A name is taken for the Pod's own, and an address after `-` may be missing. */
function boundAddresses({ process, configuration }: RedisServer): string[] {
  const { addresses } = process.world.network;
  const bound = configuration
    .get('bind')
    .split(' ')
    .flatMap((word) => {
      const host = word.replace(/^-/, '').replace('localhost', '127.0.0.1');
      if (host.includes(':')) return [];
      if (!isAddress(host)) return host === '*' ? ANY_ADDRESS : addresses;
      if (host === ANY_ADDRESS || host.startsWith('127.') || addresses.includes(host)) return host;
      if (word.startsWith('-')) return [];
      throw new Error('Cannot assign requested address');
    });
  return bound.includes(ANY_ADDRESS) ? [ANY_ADDRESS] : [...new Set(bound)];
}

/** @returns false if the server must exit */
function listen(server: RedisServer, sockets: { close(): void }[]): boolean {
  const { process, configuration } = server;
  const port = Number(configuration.get('port'));
  if (port === 0) {
    // The log has said that these are not simulated.
    if (configuration.get('unixsocket') !== '' || configuration.get('tls-port') !== '0') return true;
    server.log('Configured to not listen anywhere, exiting.', '#');
    return false;
  }
  try {
    for (const address of boundAddresses(server))
      sockets.push(
        process.world.network.listen(
          { address, port, process: 'redis-server' },
          (connection) => void new Session(server, connection).run().catch(() => connection.close()),
        ),
      );
    return true;
  } catch (error) {
    const socket = `${configuration.get('bind').split(' ')[0]}:${port}`;
    server.log(
      `Warning: Could not create server TCP listening socket ${socket}: bind: ${(error as Error).message}`,
      '#',
    );
    server.log(`Failed listening on port ${port} (tcp), aborting.`, '#');
    return false;
  }
}

/** Reads the data that an earlier run left. Throws a FileError. */
function load(server: RedisServer): void {
  const { appendOnlyFile, snapshotFile, keyspace } = server;
  const file = appendOnlyFile.isOn ? appendOnlyFile : snapshotFile;
  if (!file.exists) {
    if (!appendOnlyFile.isOn) return;
    appendOnlyFile.rewrite();
    for (const part of ['base file appendonly.aof.1.base.rdb', 'incr file appendonly.aof.1.incr.aof'])
      server.log(`Creating AOF ${part} on server start`);
    return;
  }
  if (!file.load())
    throw new NotSimulatedError(
      'limit',
      'loading a Redis data file that is damaged, has too many databases or comes from a real server',
      'Remove the file to start without its data.',
    );
  const stored = keyspace.databases.reduce((sum, { entries }) => sum + entries.size, 0);
  const live = keyspace.databases.reduce((sum, database) => sum + database.keys().length, 0);
  server.log(`Loading RDB produced by version ${server.version}`);
  server.log(`Done loading RDB, keys loaded: ${live}, keys expired: ${stored - live}.`);
  server.log(`DB loaded from ${appendOnlyFile.isOn ? 'append only file' : 'disk'}: 0.000 seconds`);
  if (!appendOnlyFile.isOn) snapshotFile.unsavedChanges = 0;
}

/** @returns false if the server must exit */
function restoreData(server: RedisServer): boolean {
  if (server.recall()) return true;
  try {
    load(server);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const { appendOnlyFile, configuration } = server;
    const folder = configuration.get('appenddirname');
    if (appendOnlyFile.isOn) server.log(`Can't open or create append-only dir ${folder}: ${error.message}`, '#');
    else server.log(`Fatal error loading the DB: ${error.message}. Exiting.`, '#');
    return false;
  }
  server.remember();
  return true;
}

async function serve(server: RedisServer, say: Say): Promise<number> {
  const { process, configuration } = server;
  const sockets: { close(): void }[] = [];
  say('monotonic clock: POSIX clock_gettime');
  say(`Running mode=standalone, port=${configuration.get('port')}.`);
  try {
    if (!listen(server, sockets)) return 1;
    say('Server initialized');
    if (!restoreData(server)) return 1;
    server.replication.follow();
    server.snapshotFile.plan();
    say('Ready to accept connections tcp');
    for (const signal of ['SIGTERM', 'SIGINT'] as const)
      process.onSignal(signal, () => {
        server.log(`Received ${signal} scheduling shutdown...`, '*', 'signal-handler');
        server.shutDown();
      });
    await process.exited;
    // The process has ended, so this only stops the timer.
    server.snapshotFile.plan();
    return 0;
  } finally {
    for (const socket of sockets) socket.close();
    for (const session of server.sessions) session.close();
  }
}

// Commands that concern the server, and neither its data nor the connection.
import { canonical, SettingError } from './configuration.ts';
import { notSimulated, RedisError, syntaxError } from './errors.ts';
import { information } from './information.ts';
import { integer } from './numbers.ts';
import { OK, type Reply } from './protocol.ts';
import { REAL_SETTINGS } from './real-redis.ts';
import type { RedisServer } from './server.ts';

/** Undefined: it has no reply. */
type ServerCommand = (server: RedisServer, args: readonly string[]) => Reply | undefined;

const PROTECTED = ['dir', 'dbfilename'];
const IMMUTABLE = ['databases', 'appendfilename', 'appenddirname', 'replicaof'];
const ONLY_AT_START = ['port', 'bind'];

function checkedSetting({ configuration }: RedisServer, written: string, text: string): string {
  const name = canonical(written);
  const failure = (why: string): RedisError =>
    new RedisError(`ERR CONFIG SET failed (possibly related to argument '${written}') - ${why}`);
  if (!Object.hasOwn(REAL_SETTINGS, name))
    throw new RedisError(`ERR Unknown option or number of arguments for CONFIG SET - '${written}'`);
  if (PROTECTED.includes(name)) throw failure("can't set protected config");
  if (IMMUTABLE.includes(name)) throw failure("can't set immutable config");
  try {
    const { value, isObeyed } = configuration.check(name, text);
    if (!isObeyed || ONLY_AT_START.includes(name)) throw notSimulated(`CONFIG SET ${name} ${value}`);
    return value;
  } catch (error) {
    throw error instanceof SettingError ? failure(error.message) : error;
  }
}

/** Sets all of them or none. */
function configure(server: RedisServer, args: readonly string[]): Reply {
  if (args.length % 2 === 1) throw syntaxError();
  const { configuration, appendOnlyFile } = server;
  const values: Record<string, string> = {};
  for (let index = 0; index < args.length; index += 2) {
    const name = args[index]!;
    if (Object.hasOwn(values, canonical(name)))
      throw new RedisError(`ERR CONFIG SET failed (possibly related to argument '${name}') - duplicate parameter`);
    values[canonical(name)] = checkedSetting(server, name, args[index + 1]!);
  }
  const wasAppending = appendOnlyFile.isOn;
  Object.assign(configuration.values, values);
  if (appendOnlyFile.isOn && !wasAppending) server.rewriteLog();
  server.keyspace.makeRoom(Number(configuration.get('maxmemory')), configuration.get('maxmemory-policy'));
  server.snapshotFile.plan();
  server.remember();
  return OK;
}

function follow(server: RedisServer, [host = '', port = '']: readonly string[]): Reply {
  const { configuration, replication } = server;
  const isAlone = host.toLowerCase() === 'no' && port.toLowerCase() === 'one';
  if (!isAlone && BigInt.asUintN(16, integer(port, 'Invalid master port')) !== BigInt(port))
    throw new RedisError('ERR Invalid master port');
  const leader = isAlone ? '' : `${host} ${port}`;
  if (leader === configuration.get('replicaof'))
    return isAlone ? OK : { status: 'OK Already connected to specified master' };
  configuration.values['replicaof'] = leader;
  replication.follow();
  if (isAlone) server.log('MASTER MODE enabled (user request)');
  server.remember();
  return OK;
}

function shutDown(server: RedisServer, args: readonly string[]): undefined {
  const words = new Set(args.map((word) => word.toLowerCase()));
  if (args.some((word) => !/^(save|nosave|now|force|abort)$/i.test(word))) throw syntaxError();
  if ((words.has('save') && words.has('nosave')) || (words.has('abort') && words.size > 1)) throw syntaxError();
  if (words.has('abort')) throw new RedisError('ERR No shutdown in progress.');
  const saves = words.has('save') || (!words.has('nosave') && server.snapshotFile.hasSavePoints);
  if (!server.shutDown({ saves, isForced: words.has('force') }))
    throw new RedisError('ERR Errors trying to SHUTDOWN. Check logs.');
  return undefined;
}

export const serverCommands: Readonly<Record<string, ServerCommand>> = {
  echo: (_, [text]) => text!,
  info: information,
  time: ({ process }) => {
    const now = Math.floor(process.world.clock.now());
    return [String(Math.floor(now / 1000)), String((now % 1000) * 1000)];
  },
  'config|get': ({ configuration }, globs) => configuration.matching(globs),
  'config|set': configure,
  'config|rewrite': ({ configuration }) => {
    if (configuration.file === '') throw new RedisError('ERR The server is running without a config file');
    throw notSimulated('the Redis command CONFIG REWRITE', 'Edit the file, and restart the server.');
  },
  'config|resetstat': (server) => {
    server.statistics = { connections: 0, commands: 0 };
    return OK;
  },
  role: ({ replication: { leader, isLinked, offset, followers } }) =>
    leader
      ? ['slave', leader.host, leader.port, isLinked ? 'connected' : 'connect', offset]
      : ['master', offset, [...followers.values()].map((address) => [address, '6379', String(offset)])],
  replicaof: follow,
  slaveof: follow,
  lastsave: ({ snapshotFile }) => Math.floor(snapshotFile.last.at / 1000),
  save: ({ snapshotFile }) => {
    if (!snapshotFile.save()) throw new RedisError('ERR');
    return OK;
  },
  bgsave: ({ snapshotFile }, args) => {
    if (args.length > 1 || (args[0] ?? 'schedule').toLowerCase() !== 'schedule') throw syntaxError();
    snapshotFile.saveInBackground();
    return { status: 'Background saving started' };
  },
  shutdown: shutDown,
  publish: ({ channels }, [channel, message]) => {
    const listeners = channels.get(channel!) ?? new Set();
    for (const listener of listeners) listener.tell(['message', channel!, message!]);
    return listeners.size;
  },
};

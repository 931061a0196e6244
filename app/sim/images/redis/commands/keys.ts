import { kindOf, type Database } from '../database.ts';
import { notSimulated, RedisError, syntaxError } from '../errors.ts';
import { pattern } from '../glob.ts';
import { integer } from '../numbers.ts';
import { OK, type Reply } from '../protocol.ts';
import { expiryTime, type Command, type Commands, type TimeOption } from './command.ts';

function expiryConditions(words: readonly string[]): Set<string> {
  const unknown = words.find((word) => !/^(nx|xx|gt|lt)$/i.test(word));
  if (unknown !== undefined) throw new RedisError(`ERR Unsupported option ${unknown}`);
  const conditions = new Set(words.map((word) => word.toLowerCase()));
  if (conditions.has('nx') && conditions.size > 1)
    throw new RedisError('ERR NX and XX, GT or LT options at the same time are not compatible');
  if (conditions.has('gt') && conditions.has('lt'))
    throw new RedisError('ERR GT and LT options at the same time are not compatible');
  return conditions;
}

const expire =
  (command: string, option: TimeOption): Command =>
  (database, [key = '', time = '', ...words]) => {
    const conditions = expiryConditions(words);
    const at = expiryTime(database, option, time, command);
    const current = database.expiryOf(key) ?? Infinity;
    const holds = { nx: current === Infinity, xx: current < Infinity, gt: at > current, lt: at < current };
    if (Object.entries(holds).some(([name, isTrue]) => conditions.has(name) && !isTrue)) return 0;
    return Number(database.expire(key, at));
  };

const left =
  (unit: number): Command =>
  (database, [key = '']) => {
    if (!database.has(key)) return -2;
    const at = database.expiryOf(key);
    return at === undefined ? -1 : Math.round((at - database.now) / unit);
  };

/** @returns whether the key has moved */
function rename(database: Database, [from = '', to = '']: readonly string[], mayReplace: boolean): boolean {
  if (!database.has(from)) throw new RedisError('ERR no such key');
  if (from === to || (!mayReplace && database.has(to))) return false;
  database.rename(from, to);
  return true;
}

function matching(database: Database, glob: string): string[] {
  const expression = pattern(glob);
  return database.keys().filter((key) => expression.test(key));
}

/** COUNT is a hint, so the first call may return all keys. */
function scan(database: Database, [cursor = '', ...words]: readonly string[]): Reply {
  if (!/^\d+$/.test(cursor)) throw new RedisError('ERR invalid cursor');
  const options = new Map<string, string>();
  for (let index = 0; index < words.length; index += 2) {
    const [name, value] = [words[index]!.toLowerCase(), words[index + 1]];
    if (value === undefined || !['match', 'count', 'type'].includes(name)) throw syntaxError();
    if (name === 'count' && integer(value) < 1n) throw syntaxError();
    options.set(name, value);
  }
  if (Number(cursor) !== 0) throw notSimulated('SCAN from a cursor other than 0', 'SCAN 0 returns all keys here.');
  const kind = options.get('type')?.toLowerCase();
  const found = matching(database, options.get('match') ?? '*');
  return ['0', found.filter((key) => kind === undefined || kindOf(database.value(key)!) === kind)];
}

export function checkFlushOptions(words: readonly string[]): void {
  if (words.length > 1 || !/^a?sync$/i.test(words[0] ?? 'sync')) throw syntaxError();
}

const remove: Command = (database, names) => names.filter((key) => database.remove(key)).length;

export const keys: Commands = {
  del: remove,
  unlink: remove,
  exists: (database, names) => names.filter((key) => database.has(key)).length,
  keys: (database, [glob]) => matching(database, glob!),
  scan,
  type: (database, [key]) => {
    const value = database.value(key!);
    return { status: value === undefined ? 'none' : kindOf(value) };
  },
  expire: expire('expire', 'ex'),
  pexpire: expire('pexpire', 'px'),
  expireat: expire('expireat', 'exat'),
  pexpireat: expire('pexpireat', 'pxat'),
  ttl: left(1000),
  pttl: left(1),
  persist: (database, [key]) => Number(database.expiryOf(key!) !== undefined && database.expire(key!, undefined)),
  rename: (database, args) => (rename(database, args, true), OK),
  renamenx: (database, args) => Number(rename(database, args, false)),
  randomkey: (database) => database.takeAtRandom(database.keys(), 1)[0] ?? null,
  dbsize: (database) => database.keys().length,
  flushdb: (database, words) => {
    checkFlushOptions(words);
    database.clear();
    return OK;
  },
};

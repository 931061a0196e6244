import type { Database } from '../database.ts';
import { RedisError, syntaxError, wrongNumber } from '../errors.ts';
import { addFloats, fits, integer, position, sum } from '../numbers.ts';
import { OK, type Reply } from '../protocol.ts';
import { expiryTime, invalidTime, TIME_UNITS, type Commands, type TimeOption } from './command.ts';

function add(database: Database, key: string, by: bigint): Reply {
  const next = sum(integer(database.text(key) ?? '0'), by);
  database.put(key, String(next));
  return next;
}

interface SetOptions {
  condition?: string;
  life?: TimeOption | 'keepttl';
  time?: string;
  get?: true;
}

/** An option may be repeated, but not contradicted. */
function setOptions(words: readonly string[]): SetOptions {
  const options: SetOptions = {};
  for (let index = 0; index < words.length; index++) {
    const word = words[index]!.toLowerCase();
    const isTimed = Object.hasOwn(TIME_UNITS, word) && index + 1 < words.length;
    if (word === 'get') options.get = true;
    else if ((word === 'nx' || word === 'xx') && (options.condition ?? word) === word) options.condition = word;
    else if ((isTimed || word === 'keepttl') && (options.life ?? word) === word) options.life = word as TimeOption;
    else throw syntaxError();
    if (isTimed) options.time = words[++index]!;
  }
  return options;
}

function set(database: Database, [key = '', value = '', ...words]: readonly string[], command = 'set'): Reply {
  const { condition, life, time, get } = setOptions(words);
  if (time !== undefined && integer(time) <= 0n) throw invalidTime(command);
  const expiresAt = time === undefined ? undefined : expiryTime(database, life as TimeOption, time, command);
  const before = get && (database.text(key) ?? null);
  if (condition === (database.has(key) ? 'nx' : 'xx')) return before ?? null;
  if (life === 'keepttl') database.put(key, value);
  else database.replace(key, value, expiresAt);
  return before === undefined ? OK : before;
}

/** Unlike a list's range, one that ends before the start of the text still has its first character. */
function substring(database: Database, [key = '', from = '', to = '']: readonly string[]): Reply {
  const [start, stop] = [position(from), position(to)];
  const text = database.text(key) ?? '';
  if (start < 0 && stop < 0 && start > stop) return '';
  const at = (index: number): number => Math.max(0, index < 0 ? text.length + index : index);
  return text.slice(at(start), at(stop) + 1);
}

export const strings: Commands = {
  set,
  setnx: (database, [key, value]) => (set(database, [key!, value!, 'NX']) === null ? 0 : 1),
  setex: (database, [key, seconds, value]) => set(database, [key!, value!, 'EX', seconds!], 'setex'),
  psetex: (database, [key, milliseconds, value]) => set(database, [key!, value!, 'PX', milliseconds!], 'psetex'),
  get: (database, [key]) => database.text(key!) ?? null,
  getset: (database, [key, value]) => set(database, [key!, value!, 'GET']),
  getdel: (database, [key]) => {
    const value = database.text(key!) ?? null;
    database.remove(key!);
    return value;
  },
  mget: (database, keys) => keys.map((key) => (typeof database.value(key) === 'string' ? database.text(key)! : null)),
  mset: (database, args) => {
    if (args.length % 2 === 1) throw wrongNumber('mset');
    for (let index = 0; index < args.length; index += 2) database.replace(args[index]!, args[index + 1]!);
    return OK;
  },
  append: (database, [key, text]) => {
    const value = (database.text(key!) ?? '') + text!;
    database.put(key!, value);
    return value.length;
  },
  strlen: (database, [key]) => (database.text(key!) ?? '').length,
  getrange: substring,
  incr: (database, [key]) => add(database, key!, 1n),
  decr: (database, [key]) => add(database, key!, -1n),
  incrby: (database, [key, by]) => add(database, key!, integer(by!)),
  decrby: (database, [key, by]) => {
    if (!fits(-integer(by!))) throw new RedisError('ERR decrement would overflow');
    return add(database, key!, -integer(by!));
  },
  incrbyfloat: (database, [key, by]) => {
    const next = addFloats(database.text(key!) ?? '0', by!);
    database.put(key!, next);
    return next;
  },
};

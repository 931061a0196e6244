import type { Database } from '../database.ts';
import { wrongNumber } from '../errors.ts';
import { integer, sum } from '../numbers.ts';
import { OK } from '../protocol.ts';
import type { Commands } from './command.ts';

function put(name: string, database: Database, [key = '', ...args]: readonly string[]): number {
  if (args.length % 2 === 1) throw wrongNumber(name);
  const hash = database.hash(key) ?? new Map<string, string>();
  const before = hash.size;
  for (let index = 0; index < args.length; index += 2) hash.set(args[index]!, args[index + 1]!);
  database.put(key, hash, args.length / 2);
  return hash.size - before;
}

export const hashes: Commands = {
  hset: (database, args) => put('hset', database, args),
  hmset: (database, args) => (put('hmset', database, args), OK),
  hsetnx: (database, args) => (database.hash(args[0]!)?.has(args[1]!) ? 0 : put('hsetnx', database, args)),
  hget: (database, [key, field]) => database.hash(key!)?.get(field!) ?? null,
  hmget: (database, [key, ...fields]) => fields.map((field) => database.hash(key!)?.get(field) ?? null),
  hgetall: (database, [key]) => [...(database.hash(key!) ?? [])].flat(),
  hkeys: (database, [key]) => [...(database.hash(key!)?.keys() ?? [])],
  hvals: (database, [key]) => [...(database.hash(key!)?.values() ?? [])],
  hlen: (database, [key]) => database.hash(key!)?.size ?? 0,
  hexists: (database, [key, field]) => Number(database.hash(key!)?.has(field!) ?? false),
  hdel: (database, [key, ...fields]) => {
    const hash = database.hash(key!) ?? new Map<string, string>();
    const gone = fields.filter((field) => hash.delete(field)).length;
    database.put(key!, hash, gone);
    return gone;
  },
  hincrby: (database, [key, field, text]) => {
    const by = integer(text!);
    const next = sum(integer(database.hash(key!)?.get(field!) ?? '0', 'hash value is not an integer'), by);
    put('hincrby', database, [key!, field!, String(next)]);
    return next;
  },
};

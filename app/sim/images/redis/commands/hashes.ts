import { RedisError, type Database } from '../database.ts';
import { OK } from '../protocol.ts';
import { integer, reads, writes, type Commands } from './command.ts';

function put(name: string, database: Database, [key = '', ...args]: readonly string[]): number {
  if (args.length % 2 === 1) throw new RedisError(`ERR wrong number of arguments for '${name}' command`);
  const hash = database.hash(key) ?? new Map<string, string>();
  const before = hash.size;
  for (let index = 0; index < args.length; index += 2) hash.set(args[index]!, args[index + 1]!);
  database.put(key, hash);
  return hash.size - before;
}

export const hashes: Commands = {
  hset: writes(-4, (database, args) => put('hset', database, args)),
  hmset: writes(-4, (database, args) => (put('hmset', database, args), OK)),
  hsetnx: writes(4, (database, args) => (database.hash(args[0]!)?.has(args[1]!) ? 0 : put('hsetnx', database, args))),
  hget: reads(3, (database, [key, field]) => database.hash(key!)?.get(field!) ?? null),
  hmget: reads(-3, (database, [key, ...fields]) => fields.map((field) => database.hash(key!)?.get(field) ?? null)),
  hgetall: reads(2, (database, [key]) => [...(database.hash(key!) ?? [])].flat()),
  hkeys: reads(2, (database, [key]) => [...(database.hash(key!)?.keys() ?? [])]),
  hvals: reads(2, (database, [key]) => [...(database.hash(key!)?.values() ?? [])]),
  hlen: reads(2, (database, [key]) => database.hash(key!)?.size ?? 0),
  hexists: reads(3, (database, [key, field]) => Number(database.hash(key!)?.has(field!) ?? false)),
  hdel: writes(-3, (database, [key, ...fields]) => {
    const hash = database.hash(key!) ?? new Map<string, string>();
    const gone = fields.filter((field) => hash.delete(field)).length;
    database.put(key!, hash);
    return gone;
  }),
  hincrby: writes(4, (database, [key, field, by]) => {
    const next = integer(database.hash(key!)?.get(field!) ?? '0') + integer(by!);
    put('hincrby', database, [key!, field!, String(next)]);
    return next;
  }),
};

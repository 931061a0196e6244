import type { Database } from '../database.ts';
import { reads, writes, type Commands } from './command.ts';

const membersOf = (database: Database, key: string): Set<string> => database.set(key) ?? new Set();

export const sets: Commands = {
  sadd: writes(-3, (database, [key, ...members]) => {
    const set = membersOf(database, key!);
    const before = set.size;
    for (const member of members) set.add(member);
    database.put(key!, set);
    return set.size - before;
  }),
  srem: writes(-3, (database, [key, ...members]) => {
    const set = membersOf(database, key!);
    const gone = members.filter((member) => set.delete(member)).length;
    database.put(key!, set);
    return gone;
  }),
  smembers: reads(2, (database, [key]) => [...membersOf(database, key!)]),
  sismember: reads(3, (database, [key, member]) => Number(membersOf(database, key!).has(member!))),
  scard: reads(2, (database, [key]) => membersOf(database, key!).size),
  spop: writes(2, (database, [key]) => {
    const set = membersOf(database, key!);
    const [first] = set;
    if (first === undefined) return null;
    set.delete(first);
    database.put(key!, set);
    return first;
  }),
  sinter: reads(-2, (database, [first, ...others]) =>
    [...membersOf(database, first!)].filter((member) => others.every((key) => membersOf(database, key).has(member))),
  ),
  sunion: reads(-2, (database, keys) => [...new Set(keys.flatMap((key) => [...membersOf(database, key)]))]),
  sdiff: reads(-2, (database, [first, ...others]) =>
    [...membersOf(database, first!)].filter((member) => !others.some((key) => membersOf(database, key).has(member))),
  ),
};

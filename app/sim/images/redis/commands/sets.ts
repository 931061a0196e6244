import type { Database } from '../database.ts';
import { syntaxError } from '../errors.ts';
import { count } from '../numbers.ts';
import type { Command, Commands } from './command.ts';

/** models redis.conf: set-max-intset-entries */
const MAX_SORTED_INTEGERS = 512;

const membersOf = (database: Database, key: string): Set<string> => database.set(key) ?? new Set();

/** Redis promises no order, but keeps a small set of integers sorted. */
function listed(members: Iterable<string>): string[] {
  const list = [...members];
  const isSorted = list.length <= MAX_SORTED_INTEGERS && list.every((member) => /^(0|-?[1-9]\d{0,18})$/.test(member));
  return isSorted ? list.sort((a, b) => Number(BigInt(a) - BigInt(b))) : list;
}

const combined =
  (combine: (first: string[], others: Set<string>[]) => Iterable<string>): Command =>
  (database, keys) => {
    const [first, ...others] = keys.map((key) => membersOf(database, key));
    return listed(combine([...first!], others));
  };

function remove(database: Database, [key = '', ...members]: readonly string[]): number {
  const set = membersOf(database, key);
  const gone = members.filter((member) => set.delete(member)).length;
  database.put(key, set, gone);
  return gone;
}

export const sets: Commands = {
  sadd: (database, [key, ...members]) => {
    const set = membersOf(database, key!);
    const before = set.size;
    for (const member of members) set.add(member);
    database.put(key!, set, set.size - before);
    return set.size - before;
  },
  srem: remove,
  smembers: (database, [key]) => listed(membersOf(database, key!)),
  sismember: (database, [key, member]) => Number(membersOf(database, key!).has(member!)),
  scard: (database, [key]) => membersOf(database, key!).size,
  spop: (database, [key = '', wanted, ...rest]) => {
    if (rest.length > 0) throw syntaxError();
    const number = wanted === undefined ? 1 : count(wanted);
    const taken = database.takeAtRandom([...membersOf(database, key)], number);
    remove(database, [key, ...taken]);
    return wanted === undefined ? (taken[0] ?? null) : taken;
  },
  sinter: combined((first, others) => first.filter((member) => others.every((set) => set.has(member)))),
  sunion: combined((first, others) => new Set([...first, ...others.flatMap((set) => [...set])])),
  sdiff: combined((first, others) => first.filter((member) => !others.some((set) => set.has(member)))),
};

import { RedisError, type Database } from '../database.ts';
import { OK, type Reply } from '../protocol.ts';
import { integer, range, reads, writes, type Commands } from './command.ts';

type End = 'left' | 'right';

const push =
  (end: End, onlyExisting = false) =>
  (database: Database, [key = '', ...items]: readonly string[]): Reply => {
    const list = database.list(key);
    if (onlyExisting && !list) return 0;
    const next = list ?? [];
    for (const item of items) next[end === 'left' ? 'unshift' : 'push'](item);
    database.put(key, next);
    return next.length;
  };

/** Takes one, or as many as asked for. */
export const pop =
  (end: End) =>
  (database: Database, [key = '', count]: readonly string[]): Reply => {
    const list = database.list(key);
    if (!list) return null;
    const number = count === undefined ? 1 : integer(count);
    const taken = end === 'left' ? list.splice(0, number) : list.splice(Math.max(0, list.length - number)).reverse();
    database.put(key, list);
    return count === undefined ? taken[0]! : taken;
  };

const position = (list: readonly string[], index: string): number =>
  integer(index) < 0 ? list.length + integer(index) : integer(index);

export const lists: Commands = {
  lpush: writes(-3, push('left')),
  rpush: writes(-3, push('right')),
  lpushx: writes(-3, push('left', true)),
  rpushx: writes(-3, push('right', true)),
  lpop: writes(-2, pop('left')),
  rpop: writes(-2, pop('right')),
  llen: reads(2, (database, [key]) => database.list(key!)?.length ?? 0),
  lrange: reads(4, (database, [key, start, stop]) => range(database.list(key!) ?? [], start!, stop!)),
  lindex: reads(3, (database, [key, index]) => {
    const list = database.list(key!) ?? [];
    return list[position(list, index!)] ?? null;
  }),
  lset: writes(4, (database, [key, index, value]) => {
    const list = database.list(key!);
    if (!list) throw new RedisError('ERR no such key');
    const at = position(list, index!);
    if (at < 0 || at >= list.length) throw new RedisError('ERR index out of range');
    database.put(
      key!,
      list.map((item, place) => (place === at ? value! : item)),
    );
    return OK;
  }),
  lrem: writes(4, (database, [key, count, value]) => {
    const list = database.list(key!) ?? [];
    const fromEnd = integer(count!) < 0;
    let left = Math.abs(integer(count!)) || Infinity;
    const order = fromEnd ? [...list].reverse() : list;
    const kept = order.filter((item) => item !== value || left-- <= 0);
    database.put(key!, fromEnd ? kept.reverse() : kept);
    return list.length - kept.length;
  }),
  linsert: writes(5, (database, [key, where, pivot, value]) => {
    const list = database.list(key!);
    const at = list?.indexOf(pivot!) ?? -1;
    if (!list || at < 0) return list ? -1 : 0;
    database.put(key!, list.toSpliced(at + (where!.toLowerCase() === 'after' ? 1 : 0), 0, value!));
    return list.length + 1;
  }),
  ltrim: writes(4, (database, [key, start, stop]) => {
    database.put(key!, range(database.list(key!) ?? [], start!, stop!));
    return OK;
  }),
  rpoplpush: writes(3, (database, [from, to]) => {
    const item = pop('right')(database, [from!]);
    if (typeof item === 'string') push('left')(database, [to!, item]);
    return item;
  }),
};

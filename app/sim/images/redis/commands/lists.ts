import { RedisError, syntaxError, wrongNumber } from '../errors.ts';
import { count, integer, MAX_INTEGER, position } from '../numbers.ts';
import { NO_LIST, OK } from '../protocol.ts';
import { range, type Command, type Commands } from './command.ts';

type End = 'left' | 'right';

const push =
  (end: End, onlyExisting = false): Command =>
  (database, [key = '', ...items]) => {
    const list = database.list(key);
    if (onlyExisting && !list) return 0;
    const next = list ?? [];
    for (const item of items) next[end === 'left' ? 'unshift' : 'push'](item);
    database.put(key, next, items.length);
    return next.length;
  };

/** Takes one, or as many as asked for. */
const pop =
  (end: End): Command =>
  (database, [key = '', wanted, ...rest]) => {
    if (rest.length > 0) throw wrongNumber(end === 'left' ? 'lpop' : 'rpop');
    const number = wanted === undefined ? 1 : count(wanted);
    const list = database.list(key);
    if (!list) return wanted === undefined ? null : NO_LIST;
    const taken = end === 'left' ? list.splice(0, number) : list.splice(Math.max(0, list.length - number)).reverse();
    database.put(key, list, taken.length);
    return wanted === undefined ? taken[0]! : taken;
  };

const placeIn = (list: readonly string[], index: string): number =>
  position(index) < 0 ? list.length + position(index) : position(index);

export const lists: Commands = {
  lpush: push('left'),
  rpush: push('right'),
  lpushx: push('left', true),
  rpushx: push('right', true),
  lpop: pop('left'),
  rpop: pop('right'),
  llen: (database, [key]) => database.list(key!)?.length ?? 0,
  lrange: (database, [key, from, to]) => {
    const [start, stop] = [position(from!), position(to!)];
    return range(database.list(key!) ?? [], start, stop);
  },
  lindex: (database, [key, index]) => {
    const list = database.list(key!);
    return list?.[placeIn(list, index!)] ?? null;
  },
  lset: (database, [key, index, value]) => {
    const list = database.list(key!);
    if (!list) throw new RedisError('ERR no such key');
    const at = placeIn(list, index!);
    if (at < 0 || at >= list.length) throw new RedisError('ERR index out of range');
    list[at] = value!;
    database.put(key!, list);
    return OK;
  },
  lrem: (database, [key, most, value]) => {
    if (integer(most!) < -MAX_INTEGER)
      throw new RedisError(`ERR value is out of range, value must between ${-MAX_INTEGER} and ${MAX_INTEGER}`);
    const fromEnd = position(most!) < 0;
    const list = database.list(key!) ?? [];
    let left = Math.abs(position(most!)) || Infinity;
    const kept = (fromEnd ? list.toReversed() : list).filter((item) => item !== value || left-- <= 0);
    database.put(key!, fromEnd ? kept.reverse() : kept, list.length - kept.length);
    return list.length - kept.length;
  },
  linsert: (database, [key, where, pivot, value]) => {
    if (!/^(before|after)$/i.test(where!)) throw syntaxError();
    const list = database.list(key!);
    const at = list?.indexOf(pivot!) ?? -1;
    if (!list || at < 0) return list ? -1 : 0;
    database.put(key!, list.toSpliced(at + (where!.toLowerCase() === 'after' ? 1 : 0), 0, value!));
    return list.length + 1;
  },
  ltrim: (database, [key, from, to]) => {
    const [start, stop] = [position(from!), position(to!)];
    const list = database.list(key!) ?? [];
    const kept = range(list, start, stop);
    database.put(key!, kept, list.length - kept.length);
    return OK;
  },
  rpoplpush: (database, [from, to]) => {
    const source = database.list(from!);
    if (!source) return null;
    const target = database.list(to!) ?? [];
    const item = source.pop()!;
    target.unshift(item);
    database.put(from!, source, 0);
    database.put(to!, target);
    return item;
  },
};

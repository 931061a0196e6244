import { RedisError, SortedSet, type Database } from '../database.ts';
import type { Reply } from '../protocol.ts';
import { float, range, reads, writes, type Commands } from './command.ts';

const scoresOf = (database: Database, key: string): SortedSet => database.scores(key) ?? new SortedSet();
const shown = (items: readonly [string, number][], options: readonly string[]): Reply =>
  items.flatMap(([member, score]) =>
    options.some((word) => word.toUpperCase() === 'WITHSCORES') ? [member, String(score)] : [member],
  );
const rank = (items: readonly [string, number][], member: string): Reply => {
  const found = items.findIndex(([name]) => name === member);
  return found < 0 ? null : found;
};

/** `5`, `(5`, `-inf` */
const within =
  (min: string, max: string) =>
  ([, score]: [string, number]): boolean =>
    (min.startsWith('(') ? score > float(min.slice(1)) : score >= float(min)) &&
    (max.startsWith('(') ? score < float(max.slice(1)) : score <= float(max));

export const sortedSets: Commands = {
  zadd: writes(-4, (database, [key, ...args]) => {
    if (args.length % 2 === 1) throw new RedisError('ERR syntax error');
    const scores = scoresOf(database, key!);
    const before = scores.size;
    // All scores are read first, so that a wrong one changes nothing.
    const given = args.filter((_, index) => index % 2 === 0).map((text) => float(text));
    for (const [index, score] of given.entries()) scores.set(args[2 * index + 1]!, score);
    database.put(key!, scores);
    return scores.size - before;
  }),
  zincrby: writes(4, (database, [key, by, member]) => {
    const scores = scoresOf(database, key!);
    const next = (scores.get(member!) ?? 0) + float(by!);
    database.put(key!, scores.set(member!, next));
    return String(next);
  }),
  zrem: writes(-3, (database, [key, ...members]) => {
    const scores = scoresOf(database, key!);
    const gone = members.filter((member) => scores.delete(member)).length;
    database.put(key!, scores);
    return gone;
  }),
  zscore: reads(3, (database, [key, member]) => {
    const score = scoresOf(database, key!).get(member!);
    return score === undefined ? null : String(score);
  }),
  zcard: reads(2, (database, [key]) => scoresOf(database, key!).size),
  zcount: reads(4, (database, [key, min, max]) => scoresOf(database, key!).ranked().filter(within(min!, max!)).length),
  zrank: reads(3, (database, [key, member]) => rank(scoresOf(database, key!).ranked(), member!)),
  zrevrank: reads(3, (database, [key, member]) => rank(scoresOf(database, key!).ranked().reverse(), member!)),
  zrange: reads(-4, (database, [key, start, stop, ...options]) => {
    const ranked = scoresOf(database, key!).ranked();
    return shown(
      range(options.some((word) => word.toUpperCase() === 'REV') ? ranked.reverse() : ranked, start!, stop!),
      options,
    );
  }),
  zrevrange: reads(-4, (database, [key, start, stop, ...options]) =>
    shown(range(scoresOf(database, key!).ranked().reverse(), start!, stop!), options),
  ),
  zrangebyscore: reads(-4, (database, [key, min, max, ...options]) =>
    shown(scoresOf(database, key!).ranked().filter(within(min!, max!)), options),
  ),
};

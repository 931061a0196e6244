import { SortedSet, type Database } from '../database.ts';
import { notSimulated, RedisError, syntaxError, wrongNumber } from '../errors.ts';
import { double, parseDouble, position, showDouble } from '../numbers.ts';
import { NO_LIST, type Reply } from '../protocol.ts';
import { range, type Command, type Commands } from './command.ts';

type Ranked = [member: string, score: number][];

const scoresOf = (database: Database, key: string): SortedSet => database.scores(key) ?? new SortedSet();

function ranked(database: Database, key: string, isReversed: boolean): Ranked {
  const items = scoresOf(database, key).ranked();
  return isReversed ? items.reverse() : items;
}

/** `5`, `(5`, `-inf` */
function within(min: string, max: string): (item: Ranked[number]) => boolean {
  const [low = 0, high = 0] = [min, max].map((text) => parseDouble(text.replace(/^\(?\s*/, '') || '0'));
  if (Number.isNaN(low) || Number.isNaN(high)) throw new RedisError('ERR min or max is not a float');
  return ([, score]) =>
    (min.startsWith('(') ? score > low : score >= low) && (max.startsWith('(') ? score < high : score <= high);
}

function checkAddOptions(options: ReadonlySet<string>, words: number): void {
  if (words === 0 || words % 2 === 1) throw syntaxError();
  if (options.has('nx') && options.has('xx'))
    throw new RedisError('ERR XX and NX options at the same time are not compatible');
  if (['nx', 'gt', 'lt'].filter((name) => options.has(name)).length > 1)
    throw new RedisError('ERR GT, LT, and/or NX options at the same time are not compatible');
  if (options.has('incr') && words > 2)
    throw new RedisError('ERR INCR option supports a single increment-element pair');
}

/** ZADD key [NX | XX] [GT | LT] [CH] [INCR] score member … */
function add(database: Database, [key = '', ...words]: readonly string[]): Reply {
  const options = new Set<string>();
  while (/^(nx|xx|gt|lt|ch|incr)$/i.test(words[0] ?? '')) options.add(words.shift()!.toLowerCase());
  checkAddOptions(options, words.length);
  // All scores are read first, so that a wrong one changes nothing.
  const given = words.filter((_, index) => index % 2 === 0).map(double);
  const scores = scoresOf(database, key);
  const before = scores.size;
  let changes = 0;
  let last: Reply = null;
  for (const [index, number] of given.entries()) {
    const member = words[2 * index + 1]!;
    const old = scores.get(member);
    if (options.has(old === undefined ? 'xx' : 'nx')) continue;
    const score = options.has('incr') && old !== undefined ? old + number : number;
    if (Number.isNaN(score)) throw new RedisError('ERR resulting score is not a number (NaN)');
    if (old !== undefined && ((options.has('gt') && score <= old) || (options.has('lt') && score >= old))) continue;
    last = showDouble(score);
    if (score === old) continue;
    // Redis stores -0 as 0.
    scores.set(member, score + 0);
    changes++;
  }
  database.put(key, scores, changes);
  if (options.has('incr')) return last;
  return options.has('ch') ? changes : scores.size - before;
}

interface RangeOptions {
  by?: string;
  isReversed?: boolean;
  withScores?: true;
  limit?: readonly [offset: number, count: number];
}

/** @param fixed what the command's name has decided */
function rangeOptions(words: readonly string[], fixed: RangeOptions): RangeOptions {
  const options = { ...fixed };
  for (let index = 0; index < words.length; index++) {
    const word = words[index]!.toLowerCase();
    if (word === 'withscores') options.withScores = true;
    else if (word === 'limit' && index + 2 < words.length)
      options.limit = [position(words[++index]!), position(words[++index]!)];
    else if (word === 'rev' && options.isReversed === undefined) options.isReversed = true;
    else if ((word === 'byscore' || word === 'bylex') && options.by === undefined) options.by = word;
    else throw syntaxError();
  }
  return options;
}

const listRange =
  (fixed: RangeOptions): Command =>
  (database, [key = '', from = '', to = '', ...words]) => {
    const { by = 'rank', isReversed = false, withScores, limit = [0, -1] } = rangeOptions(words, fixed);
    const [offset, most] = limit;
    const shown = (items: Ranked): Reply =>
      items.flatMap(([member, score]) => (withScores ? [member, showDouble(score)] : [member]));
    if (by === 'bylex') throw notSimulated('ZRANGE with BYLEX');
    if (by === 'byscore') {
      const isWithin = isReversed ? within(to, from) : within(from, to);
      const items = ranked(database, key, isReversed).filter(isWithin);
      return shown(offset < 0 ? [] : items.slice(offset, most < 0 ? undefined : offset + most));
    }
    if (most !== -1)
      throw new RedisError('ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX');
    const [start, stop] = [position(from), position(to)];
    return shown(range(ranked(database, key, isReversed), start, stop));
  };

const rank =
  (name: 'zrank' | 'zrevrank'): Command =>
  (database, [key = '', member, option, ...rest]) => {
    if (rest.length > 0) throw wrongNumber(name);
    if (option !== undefined && option.toLowerCase() !== 'withscore') throw syntaxError();
    const items = ranked(database, key, name === 'zrevrank');
    const found = items.findIndex(([one]) => one === member);
    if (option === undefined) return found < 0 ? null : found;
    return found < 0 ? NO_LIST : [found, showDouble(items[found]![1])];
  };

export const sortedSets: Commands = {
  zadd: add,
  zincrby: (database, [key, by, member]) => add(database, [key!, 'incr', by!, member!]),
  zrem: (database, [key, ...members]) => {
    const scores = scoresOf(database, key!);
    const gone = members.filter((member) => scores.delete(member)).length;
    database.put(key!, scores, gone);
    return gone;
  },
  zscore: (database, [key, member]) => {
    const score = scoresOf(database, key!).get(member!);
    return score === undefined ? null : showDouble(score);
  },
  zcard: (database, [key]) => scoresOf(database, key!).size,
  zcount: (database, [key, min, max]) => {
    const isWithin = within(min!, max!);
    return [...scoresOf(database, key!)].filter(isWithin).length;
  },
  zrank: rank('zrank'),
  zrevrank: rank('zrevrank'),
  zrange: listRange({}),
  zrevrange: listRange({ by: 'rank', isReversed: true }),
  zrangebyscore: listRange({ by: 'byscore', isReversed: false }),
};

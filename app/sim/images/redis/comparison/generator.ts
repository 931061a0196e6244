// Seeded sessions of Redis commands, with their options, mistakes, transactions, pauses and restarts.
import { SeededRandom } from '../../../../base/clock/index.ts';

/** `wait` outlasts the short times to live. `kill` and `terminate` end the server with SIGKILL and SIGTERM, and start it again. */
export type Step = readonly string[] | 'wait' | 'kill' | 'terminate';

export interface GeneratedSession {
  readonly options: readonly string[];
  readonly steps: readonly Step[];
}

const COMMANDS_PER_SESSION = 100;

const list = (text: string): string[] => text.split(' ');

/** Words that are wrong in most places. None is a short time to live, whose end would depend on the machine's speed. */
const ODD = [
  ...list('0 -1 -0 007 +5 1.5 1e3 abc inf nan nx XX get 0x10 ( 9223372036854775807 9223372036854775808'),
  ...list('-9223372036854775808 99999999999999999999'),
  ...['', ' 1', 'a\r\nb', '\xff\xfe'],
];

/** What each capital word of a template stands for. */
const POOLS: Readonly<Record<string, readonly string[]>> = {
  KEY: list('s s2 n f l l2 h t t2 z z2 none user:1 S constructor'),
  STRING: list('s s2 n user:1'),
  LIST: list('l l l2'),
  SET: list('t t t2'),
  ZSET: list('z z z2'),
  VALUE: [...list('a b c a b B 10 9 -3 9007199254740993 9223372036854775806 1.5 007 caf\xc3\xa9 __proto__'), '', 'a b'],
  INTEGER: list('1 2 -7 100 4294967296 9007199254740993 -9007199254740993 9223372036854775807 -9223372036854775807'),
  INDEX: list('0 0 0 1 2 3 -1 -1 -1 -2 -3 50 -50 9223372036854775807 -9223372036854775807'),
  COUNT: list('0 1 2 3 100 -1 -2'),
  FLOAT: list(
    '0.1 0.2 1 2 2 3 -1.5 .5 5. 100.1 1234.5678 5.0e3 1e-5 1.5e-7 1e17 1e21 1.2345e25 9007199254740993 3.141592653589793238 -0 inf -inf +inf Infinity 1e308 1e400 1e-400',
  ),
  BOUND: list('-inf -inf +inf +inf inf 0 1 2 (1 (2 0.1 (0.2 1e17 (-inf (+inf'),
  INSTANT: list('1 4102444800 4102445800 -5'),
  // DBSIZE counts a key that SET gave a past time until Redis happens to notice it.
  FUTURE: list('4102444800 4102445800 -5'),
  MSFUTURE: list('4102444800000 4102444900600'),
  MSINSTANT: list('1 4102444800000 4102444900600'),
  GLOB: list('* * s* ?2 [lh]* [^s]* [a-m] [m-a]* user:? \\s s[ [] *[ [^] s\\ ** *2* [\\l] [s-] (s) s|l . S'),
  TYPE: list('string list hash set zset stream LIST'),
  DATABASE: list('0 0 0 0 1 15 16'),
  SETTING: list(
    'maxmemory maxmemory-policy MaxMemory save appendonly databases timeout hz maxclients slave-read-only nosuch maxmemory* *fsync*',
  ),
};

/** `a|b` is one of them, `[a,b]` are optional words, and `{a,b}` come one to three times. */
const TEMPLATES = `
set STRING VALUE; set STRING VALUE; set n INTEGER; set f FLOAT; get STRING; get KEY; getset STRING VALUE; getdel STRING
set STRING VALUE [nx|xx] [get] [ex,SECONDS]; set KEY VALUE [px,MILLISECONDS] [nx|xx] [keepttl] [nx|xx|get]
set STRING VALUE [exat,FUTURE] [pxat,MSFUTURE] [get]; set STRING VALUE ex SECONDS [ex|px,MILLISECONDS]
setnx STRING VALUE; setex STRING SECONDS VALUE; psetex STRING MILLISECONDS VALUE; mget {KEY}; mset {STRING,VALUE}
append STRING VALUE; strlen STRING; getrange STRING INDEX INDEX; getrange STRING INDEX INDEX
incr|decr n; incr|decr STRING; incrby|decrby n INTEGER; incrbyfloat f FLOAT; incrbyfloat f FLOAT; incrbyfloat STRING FLOAT
del|unlink {KEY}; exists {KEY}; type KEY; keys GLOB; keys GLOB; scan 0 [match,GLOB] count 1000 [type,TYPE]; dbsize; randomkey
expire KEY SECONDS [nx|xx|gt|lt] [xx|gt|lt]; pexpire KEY MILLISECONDS [nx|xx|gt|lt]; expire STRING SECONDS|SECONDS|0|-1
expireat KEY INSTANT [nx|xx|gt|lt]; pexpireat KEY MSINSTANT [gt|lt]; ttl|pttl KEY; ttl STRING; persist KEY; rename|renamenx KEY KEY
lpush|rpush LIST {VALUE}; lpush|rpush LIST {VALUE}; lpushx|rpushx LIST {VALUE}; lpop|rpop LIST [COUNT]; llen LIST
lrange LIST INDEX INDEX; lindex LIST INDEX; lset LIST INDEX VALUE; lrem LIST COUNT VALUE; ltrim LIST INDEX INDEX
linsert LIST before|after VALUE VALUE; rpoplpush LIST LIST|KEY; blpop|brpop {LIST} 0.01|0.01|-1|soon
hset|hmset h {VALUE,VALUE}; hset h {VALUE,VALUE}; hsetnx h VALUE VALUE; hget|hexists h VALUE; hmget|hdel h {VALUE}
hgetall|hkeys|hvals|hlen h; hincrby h VALUE INTEGER
sadd SET {VALUE}; sadd SET {INTEGER}; srem SET {VALUE}; smembers|scard SET; sismember SET VALUE; spop SET 0|100|-1
sinter|sunion|sdiff {SET} [KEY]
zadd ZSET {FLOAT,VALUE}; zadd ZSET {FLOAT,VALUE}; zadd ZSET [nx|xx] [gt|lt] [ch] [incr] FLOAT VALUE [FLOAT,VALUE]
zincrby ZSET FLOAT VALUE; zrem ZSET {VALUE}; zscore ZSET VALUE; zcard ZSET; zcount ZSET BOUND BOUND
zrank|zrevrank ZSET VALUE [withscore]; zrange|zrevrange ZSET INDEX INDEX [withscores] [rev]; zrange ZSET 0 -1 withscores
zrange ZSET BOUND BOUND byscore|byscore|bylex [rev] [limit,COUNT,COUNT] [withscores]; zrange ZSET INDEX INDEX limit COUNT COUNT
zrangebyscore ZSET BOUND BOUND [withscores] [limit,COUNT,COUNT]
ping [VALUE]; echo VALUE; select DATABASE; publish VALUE VALUE; auth [default] VALUE; info persistence; role
client setname VALUE; client getname|getname|nosuch|unpause; config get {SETTING}; config resetstat|rewrite|nosuch|get|set
config set maxmemory 1gb|900MB|0|1x [maxmemory-policy,allkeys-lru|NoEviction|none]; config set databases|dir|nosuch|hz 4
exec|discard|multi|save|save; flushdb|flushall|dbsize|dbsize [async|sync|now]; nosuch|gte|constructor|toString [VALUE] [VALUE]
getex|touch|hstrlen|xlen|expiretime|watch|zpopmin|object|sort_ro KEY [VALUE]`
  .trim()
  .split(/; |\n/);

/** What may happen to a key while its short time to live runs, and after it. */
const WITH_SHORT_LIFE = [
  'set STRING VALUE ex 1',
  'psetex STRING 1000 VALUE',
  'expire|expire STRING|LIST|KEY 1',
  'expire STRING|LIST SECONDS [xx]',
  'persist STRING|LIST',
  'rename STRING KEY',
  'set STRING VALUE keepttl|nx|xx',
  'incr STRING',
  'rpush LIST|STRING VALUE',
];

/** A mistake could make these lose their reply, wait for ever, take a random member, page through the keys or change the server's set-up. */
const NEVER_MISTYPED = /^(auth|b[lr]pop|spop|scan|config|info)\b/;

const SET_UPS = [['--appendonly', 'yes'], ['--appendonly', 'yes', '--save', ''], [], ['--save', '']];

class Generator {
  readonly #random: SeededRandom;
  /** Each long time to live is another, so that GT and LT never compare two that differ only by the time of the run. */
  readonly #usedSeconds = new Set<number>();

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
  }

  session(): GeneratedSession {
    const steps: Step[] = [];
    while (steps.filter(Array.isArray).length < COMMANDS_PER_SESSION) steps.push(...this.#passage());
    while (steps.filter(Array.isArray).length > COMMANDS_PER_SESSION) steps.pop();
    return { options: this.#pick(SET_UPS), steps };
  }

  #passage(): Step[] {
    const kind = this.#random.int(100);
    if (kind < 4) return [['multi'], ...this.#times(4, () => this.#command()), this.#expand('exec|exec|exec|discard')];
    if (kind < 6) return this.#expiry();
    if (kind < 7) return this.#restart();
    return [this.#command()];
  }

  #expiry(): Step[] {
    const commands = (): string[][] => this.#times(5, () => this.#expand(this.#pick(WITH_SHORT_LIFE)));
    return [this.#expand(WITH_SHORT_LIFE[0]!), ...commands(), 'wait', ...commands(), 'wait', ...this.#restart()];
  }

  #restart(): Step[] {
    const looks = ['keys *', 'mget s s2 n user:1 f', 'ttl STRING', 'lrange l 0 -1', 'zrange z 0 -1 withscores'];
    return [this.#pick(['kill', 'terminate'] as const), ...looks.map((look) => this.#expand(look))];
  }

  #command(): string[] {
    const template = this.#pick(TEMPLATES);
    const words = this.#expand(template);
    if (NEVER_MISTYPED.test(template)) return words;
    const at = 1 + this.#random.int(words.length);
    switch (this.#random.int(20)) {
      case 0:
        return words.toSpliced(at, 1);
      case 1:
        return [...words, this.#pick(ODD)];
      case 2:
      case 3:
        return words.toSpliced(Math.max(1, Math.min(at, words.length - 1)), 1, this.#pick(ODD));
      case 4:
      case 5:
        return words.toSpliced(1, 1, this.#pick(POOLS['KEY']!));
      case 6:
        return words.map((word, index) => (index === 1 ? word : word.replace(/[a-z]/g, (one) => one.toUpperCase())));
      default:
        return words;
    }
  }

  #expand(template: string): string[] {
    return list(template).flatMap((part) => {
      const inner = (): string[] => this.#expand(part.slice(1, -1).replaceAll(',', ' '));
      if (part.startsWith('[')) return this.#random.int(5) < 2 ? inner() : [];
      if (part.startsWith('{')) return this.#times(3, inner).flat();
      return this.#word(this.#pick(part.split('|')));
    });
  }

  #word(name: string): string {
    if (name === 'SECONDS') return String(this.#seconds());
    if (name === 'MILLISECONDS') return String(this.#seconds() * 1000);
    return Object.hasOwn(POOLS, name) ? this.#pick(POOLS[name]!) : name;
  }

  #seconds(): number {
    const seconds = 1000 * (1 + this.#random.int(900));
    if (this.#usedSeconds.has(seconds)) return this.#seconds();
    this.#usedSeconds.add(seconds);
    return seconds;
  }

  #times<T>(most: number, make: () => T): T[] {
    return Array.from({ length: 1 + this.#random.int(most) }, make);
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#random.int(choices.length)]!;
  }
}

export const generateSession = (seed: number): GeneratedSession => new Generator(seed).session();

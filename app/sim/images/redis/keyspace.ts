import type { Process } from '../../linux/processes/process.ts';
import { billSteps } from '../../linux/processes/step-budget.ts';
import { commands } from './commands/index.ts';
import { checkFlushOptions } from './commands/keys.ts';
import { Database } from './database.ts';
import { OK, type Reply } from './protocol.ts';
import { own } from './real-redis.ts';

/** What a server without any data holds. */
const OWN_BYTES = 950_000;

/** A change in words that give the same result whenever they are replayed, and the number of its database. */
export type Write = readonly [database: number, words: readonly string[]];

export const isDataCommand = (name: string): boolean => name === 'flushall' || Object.hasOwn(commands, name);

/** A server's databases. It reports each change, for the append-only file, the replicas and the timeline. */
export class Keyspace {
  readonly databases: readonly Database[];
  readonly #process: Process;
  readonly #onWrites: (writes: readonly Write[]) => void;
  #pending: Write[] = [];
  #isReplaying = false;
  #retained = 0;
  #writtenSinceCount = 0;

  constructor(process: Process, count: number, onWrites: (writes: readonly Write[]) => void) {
    const { clock, random } = process.world;
    this.#process = process;
    this.#onWrites = onWrites;
    process.reserve(count * 256);
    this.databases = Array.from(
      { length: count },
      (_, index) =>
        new Database({
          random,
          now: () => Math.floor(clock.now()),
          isReplaying: () => this.#isReplaying,
          onDrop: (key) => this.#pending.push([index, ['DEL', key]]),
        }),
    );
  }

  get changes(): number {
    return this.databases.reduce((sum, { changes }) => sum + changes, 0);
  }

  get usedBytes(): number {
    return this.databases.reduce((sum, { bytes }) => sum + bytes, OWN_BYTES);
  }

  /** One command that works on data, whose number of words is right. Call {@link report} afterwards. */
  execute(index: number, words: readonly string[]): Reply {
    const before = this.changes;
    const reply = this.#run(index, words);
    if (this.changes === before) return reply;
    for (const one of replayable(this.databases[index]!, words, reply)) this.#pending.push([index, one]);
    this.#countMemory(sizeOf(words));
    return reply;
  }

  /** Repeats a write of the append-only file, the leader or the timeline. It is not reported. */
  replay([index, words]: Write): void {
    this.#isReplaying = true;
    try {
      this.#run(index, words);
    } finally {
      this.#isReplaying = false;
    }
  }

  /** Hands on all that has changed, together, so that a transaction is stored whole or not at all. */
  report(): void {
    if (this.#pending.length > 0) this.#onWrites(this.#pending.splice(0));
  }

  /** For commands that came from a file. */
  forgetChanges(): void {
    this.#pending = [];
  }

  /** Evicts keys, if the policy allows it. @returns whether the data fits */
  makeRoom(most: number, policy: string): boolean {
    const evict = (database: Database): boolean => database.evict(policy.startsWith('allkeys'));
    while (most > 0 && this.usedBytes > most) {
      if (policy !== 'noeviction' && this.databases.some(evict)) continue;
      // Listing the keys drops those that have expired.
      for (const database of this.databases) billSteps(database.keys().length * 50);
      return this.usedBytes <= most;
    }
    return true;
  }

  #run(index: number, [name = '', ...args]: readonly string[]): Reply {
    const command = own(commands, name.toLowerCase());
    if (command) return command(this.databases[index]!, args);
    checkFlushOptions(args);
    for (const database of this.databases) database.clear();
    return OK;
  }

  /** Counting all data is slow, so it is done only after another mebibyte was written. */
  #countMemory(written: number): void {
    this.#writtenSinceCount += written;
    if (this.#writtenSinceCount < 1 << 20) return;
    this.#writtenSinceCount = 0;
    let bytes = 0;
    for (const { entries } of this.databases)
      for (const [key, { value }] of entries) bytes += sizeOf(key) + sizeOf(value);
    this.#process.retain(bytes - this.#retained);
    this.#retained = bytes;
  }
}

/** A command that depends on the time or on chance is replaced by its result. */
function replayable(database: Database, words: readonly string[], reply: Reply): (readonly string[])[] {
  const [name = '', key = ''] = words;
  if (/^spop$/i.test(name)) return [['SREM', key, ...([reply].flat() as string[])]];
  if (!/^(set|p?setex|incrbyfloat|p?expire(at)?)$/i.test(name)) return [words];
  const entry = database.entries.get(key);
  if (!entry) return [['DEL', key]];
  const expiry = entry.expiresAt === undefined ? [] : [['PEXPIREAT', key, String(entry.expiresAt)]];
  return /expire/i.test(name) ? expiry : [['SET', key, entry.value as string], ...expiry];
}

type Data = string | number | Iterable<Data>;

function sizeOf(data: Data): number {
  if (typeof data !== 'object') return 128 + String(data).length;
  let size = 0;
  for (const item of data) size += sizeOf(item);
  return size;
}

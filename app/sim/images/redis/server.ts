import { FileError } from '../../linux/filesystem/filesystem.ts';
import type { Process } from '../../linux/processes/process.ts';
import { dateParts } from '../../userland/dates.ts';
import { commands } from './commands/index.ts';
import type { Configuration } from './configuration.ts';
import { Database, RedisError } from './database.ts';
import { Persistence } from './persistence.ts';
import type { Reply } from './protocol.ts';
import { Replication } from './replication.ts';
import { isRealCommand } from './unmodelled.ts';
import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import { billSteps } from '../../linux/processes/step-budget.ts';

/** What a server without any data holds. */
const OWN_BYTES = 950_000;
/** Allowed when memory is full: they make none. */
const FREEING = /^(del|unlink|flush|[lr]pop|ltrim|[lshz]rem|hdel|spop|p?expire|persist)/;

/** One connection, as the others see it. */
export interface Peer {
  tell(reply: Reply): void;
  close(): void;
}

/** All of one redis-server that its connections share. */
export class RedisServer {
  readonly process: Process;
  readonly version: string;
  readonly configuration: Configuration;
  readonly databases: readonly Database[];
  readonly persistence: Persistence;
  readonly replication = new Replication(this);
  /** Who listens to what. */
  readonly channels = new Map<string, Set<Peer>>();
  readonly sessions = new Set<Peer>();
  readonly startedAt: number;
  served = 0;
  #retained = 0;
  #writtenSinceCount = 0;
  savedAt: number;
  #waiting: (() => void)[] = [];

  constructor(process: Process, version: string, configuration: Configuration) {
    const { clock } = process.world;
    this.process = process;
    this.version = version;
    this.configuration = configuration;
    process.reserve(Number(configuration.get('databases')) * 256);
    this.databases = Array.from(
      { length: Number(configuration.get('databases')) },
      () => new Database(() => clock.now()),
    );
    this.persistence = new Persistence(process, configuration, this.databases);
    this.startedAt = this.savedAt = clock.now();
  }

  /** One command that works on data. Throws {@link RedisError}. */
  execute(index: number, words: readonly string[]): Reply {
    const [name = '', ...args] = words;
    const command = commands[name.toLowerCase()];
    if (!command && isRealCommand(name)) {
      const what = `the Redis command ${name.toUpperCase()}`;
      throw new RedisError(`ERR ${reportNotSimulated(this.process, { kind: 'tool', what })}`);
    }
    if (!command)
      throw new RedisError(
        `ERR unknown command '${name.slice(0, 128)}', with args beginning with: ${args.map((item) => `'${item.slice(0, 128)}' `).join('')}`,
      );
    if (command.arity > 0 ? words.length !== command.arity : words.length < -command.arity) throw wrongNumber(name);
    const database = this.databases[index]!;
    if (!command.writes) return command.run(database, args);
    if (this.replication.leader) throw new RedisError("READONLY You can't write against a read only replica.");
    if (!FREEING.test(name.toLowerCase())) this.#makeRoom(database);
    const reply = command.run(database, args);
    this.#countMemory(sizeOf(words));
    const expiresAt = args[0] === undefined ? undefined : database.expiryOf(args[0]);
    try {
      for (const written of [words, ...(expiresAt === undefined ? [] : [['PEXPIREAT', args[0]!, String(expiresAt)]])]) {
        this.persistence.append(index, written);
        this.replication.forward(index, written);
      }
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new RedisError(`MISCONF Errors writing to the AOF file: ${error.message}`);
    }
    for (const wake of this.#waiting.splice(0)) wake();
    return reply;
  }

  /** Counting all data is slow, so it is done only after another mebibyte was written. */
  #countMemory(written: number): void {
    this.#writtenSinceCount += written;
    if (this.#writtenSinceCount < 1 << 20) return;
    this.#writtenSinceCount = 0;
    let bytes = 0;
    for (const database of this.databases)
      for (const key of database.keys()) bytes += sizeOf(key) + sizeOf(database.value(key) ?? '');
    this.process.retain(bytes - this.#retained);
    this.#retained = bytes;
  }

  /** Settles at the next write. */
  nextWrite(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  usedBytes(): number {
    return this.databases.reduce((sum, { bytes }) => sum + bytes, OWN_BYTES);
  }

  #makeRoom(database: Database): void {
    const most = Number(this.configuration.get('maxmemory'));
    if (most === 0) return;
    const policy = this.configuration.get('maxmemory-policy');
    while (this.usedBytes() > most) {
      if (policy !== 'noeviction' && database.evict(policy.startsWith('allkeys'))) continue;
      // Listing the keys drops those that have expired.
      for (const each of this.databases) billSteps(each.keys().length * 50);
      if (this.usedBytes() > most) throw new RedisError("OOM command not allowed when used memory > 'maxmemory'.");
    }
  }

  log(text: string, mark = '*', role = 'M'): void {
    const now = this.process.world.clock.now();
    const { day, monthName, year, time } = dateParts(now);
    this.process.print(
      `${this.process.pid}:${role} ${day} ${monthName} ${year} ${time}.${String(now % 1000).padStart(3, '0')} ${mark} ${text}\n`,
    );
  }

  /** @throws {@link RedisError} when the file cannot be written */
  save(): void {
    try {
      this.persistence.save();
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.log(
        `Failed opening the temp RDB file temp-1.rdb (in server root dir ${this.configuration.get('dir')}) for saving: ${error.message}`,
        '#',
      );
      throw new RedisError('ERR');
    }
    this.savedAt = this.process.world.clock.now();
    this.log('DB saved on disk');
  }

  shutDown(saves = this.configuration.get('save') !== ''): void {
    this.log('User requested shutdown...');
    if (saves) {
      this.log('Saving the final RDB snapshot before exiting.');
      try {
        this.save();
      } catch (error) {
        if (!(error instanceof RedisError)) throw error;
        return this.log("Error trying to save the DB, can't exit.", '#');
      }
    }
    this.log('Redis is now ready to exit, bye bye...', '#');
    this.process.end(0);
  }
}

export const wrongNumber = (name: string): RedisError =>
  new RedisError(`ERR wrong number of arguments for '${name.toLowerCase()}' command`);

type Data = string | number | Iterable<Data>;

function sizeOf(data: Data): number {
  if (typeof data !== 'object') return 128 + String(data).length;
  let size = 0;
  for (const item of data) size += sizeOf(item);
  return size;
}

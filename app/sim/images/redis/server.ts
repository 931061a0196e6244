import { FileError } from '../../linux/filesystem/filesystem.ts';
import type { KeptMemory } from '../../linux/processes/kept-memory.ts';
import type { Process } from '../../linux/processes/process.ts';
import { dateParts } from '../../userland/dates.ts';
import { AppendOnlyFile } from './append-only-file.ts';
import type { Configuration } from './configuration.ts';
import { RedisError } from './errors.ts';
import type { Call } from './find-command.ts';
import { Keyspace, type Write } from './keyspace.ts';
import type { Reply } from './protocol.ts';
import { Replication } from './replication.ts';
import { SnapshotFile, type LastSave } from './snapshot-file.ts';
import { restoreSnapshot, snapshotOf } from './snapshot.ts';

const CANNOT_SAVE =
  "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that may modify the data set are disabled, because this instance is configured to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB error.";

/** One connection, as the others see it. */
export interface Peer {
  tell(reply: Reply): void;
  close(): void;
  /** Its line in CLIENT LIST. */
  describe(): string;
}

/** What a running server holds, as the timeline stores it. */
export interface ServerState {
  readonly snapshot: string;
  readonly configuration: Pick<Configuration, 'values' | 'ignored' | 'file'>;
  readonly startedAt: number;
  readonly lastSave: LastSave;
  readonly unsavedChanges: number;
}

export type ServerMemory = KeptMemory<ServerState, readonly Write[]>;

export function log(process: Process, text: string, mark = '*', role = 'M'): void {
  const now = process.world.clock.now();
  const { day, monthName, year, time } = dateParts(now);
  const stamp = `${day} ${monthName} ${year} ${time}.${String(now % 1000).padStart(3, '0')}`;
  process.log(`${process.pid}:${role} ${stamp} ${mark} ${text}`);
}

/** All of one redis-server that its connections share. */
export class RedisServer {
  readonly process: Process;
  readonly version: string;
  readonly configuration: Configuration;
  readonly appendOnlyFile = new AppendOnlyFile(this);
  readonly snapshotFile: SnapshotFile;
  readonly replication = new Replication(this);
  /** Who listens to what. */
  readonly channels = new Map<string, Set<Peer>>();
  readonly sessions = new Set<Peer>();
  /** Clients that wait for an item of a list, the first to come first. Each takes one if it can. */
  readonly blocked = new Set<() => void>();
  readonly keyspace: Keyspace;
  readonly startedAt: number;
  lastClient = 2;
  statistics = { connections: 0, commands: 0 };
  readonly #memory: ServerMemory;
  /** Why the append-only file lacks writes. */
  #appendError: string | undefined;

  constructor(process: Process, version: string, configuration: Configuration, memory: ServerMemory) {
    this.#memory = memory;
    this.process = process;
    this.version = version;
    this.configuration = configuration;
    this.startedAt = memory.earlier?.state.startedAt ?? process.world.clock.now();
    this.keyspace = new Keyspace(process, Number(configuration.get('databases')), (writes) => this.record(writes));
    this.snapshotFile = new SnapshotFile(this);
  }

  /** What the timeline stores. */
  get state(): ServerState {
    const { values, ignored, file } = this.configuration;
    return {
      snapshot: snapshotOf(this.keyspace.databases),
      configuration: { values, ignored, file },
      startedAt: this.startedAt,
      lastSave: this.snapshotFile.last,
      unsavedChanges: this.snapshotFile.unsavedChanges,
    };
  }

  /** Takes back the data that the server held when the simulator stopped. @returns false after a real start */
  recall(): boolean {
    if (!this.#memory.earlier) return false;
    const { state, changes } = this.#memory.earlier;
    restoreSnapshot(this.keyspace.databases, state.snapshot);
    this.snapshotFile.last = state.lastSave;
    this.snapshotFile.unsavedChanges = state.unsavedChanges;
    for (const write of changes.flat()) this.keyspace.replay(write);
    return true;
  }

  /** Call after a change that is no write to a key. */
  remember(): void {
    this.keyspace.report();
    this.#memory.saveState();
  }

  /** Stores writes that have happened, and sends them to the replicas. */
  record(writes: readonly Write[]): void {
    this.#memory.saveChange(writes);
    for (const write of writes) this.replication.forward(write);
    this.snapshotFile.plan();
    if (this.#appendError === undefined) this.#writeLog(() => this.appendOnlyFile.append(writes));
  }

  /** For data that has changed as a whole. */
  rewriteLog(): void {
    this.keyspace.report();
    this.#writeLog(() => this.appendOnlyFile.rewrite());
  }

  /** Throws {@link RedisError} if the server's state forbids a command. models processCommand */
  admit({ name, flags }: Call): void {
    // PING also tells that the disk has failed.
    if (!flags.includes('write') && name !== 'ping') return;
    const { configuration, snapshotFile } = this;
    const fits = this.keyspace.makeRoom(Number(configuration.get('maxmemory')), configuration.get('maxmemory-policy'));
    if (!fits && flags.includes('denyoom'))
      throw new RedisError("OOM command not allowed when used memory > 'maxmemory'.");
    const stopsWrites = snapshotFile.hasSavePoints && configuration.get('stop-writes-on-bgsave-error') === 'yes';
    if (stopsWrites && snapshotFile.last.failedAt !== undefined) throw new RedisError(CANNOT_SAVE);
    if (this.#appendError !== undefined) this.rewriteLog();
    if (this.#appendError !== undefined)
      throw new RedisError(`MISCONF Errors writing to the AOF file: ${this.#appendError}`);
    if (name !== 'ping' && this.replication.leader && configuration.get('replica-read-only') === 'yes')
      throw new RedisError("READONLY You can't write against a read only replica.");
  }

  /** After each command, or after a whole transaction. */
  finishCommand(): void {
    for (const tryToTake of this.blocked) tryToTake();
    this.keyspace.report();
  }

  log(text: string, mark?: string, role?: string): void {
    log(this.process, text, mark, role);
  }

  /** @returns false if it goes on, because it could not save */
  shutDown({ saves = this.snapshotFile.hasSavePoints, isForced = false } = {}): boolean {
    this.log('User requested shutdown...');
    if (saves) this.log('Saving the final RDB snapshot before exiting.');
    if (saves && !this.snapshotFile.save() && !isForced) {
      this.log("Error trying to save the DB, can't exit.", '#');
      return false;
    }
    this.log('Redis is now ready to exit, bye bye...', '#');
    this.process.end(0);
    return true;
  }

  #writeLog(write: () => void): void {
    try {
      if (this.appendOnlyFile.isOn) write();
      this.#appendError = undefined;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (this.#appendError === undefined) this.log(`Error writing to the AOF file: ${error.message}`, '#');
      this.#appendError = error.message;
    }
  }
}

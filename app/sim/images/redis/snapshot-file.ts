import type { Disposable } from '../../../base/lifecycle/index.ts';
import { FileError } from '../../linux/filesystem/filesystem.ts';
import type { RedisServer } from './server.ts';
import { restoreSnapshot, writeSnapshot } from './snapshot.ts';

/** models server.h: CONFIG_BGSAVE_RETRY_DELAY */
const RETRY_SECONDS = 5;

/** What a server remembers of its last save. */
export interface LastSave {
  readonly at: number;
  /** Of a save in the background, if the last one failed. */
  readonly failedAt?: number;
}

/** `dump.rdb`, and the save points at which it is written. models src/rdb.c, and serverCron in src/server.c */
export class SnapshotFile {
  readonly #server: RedisServer;
  last: LastSave;
  #savedChanges = 0;
  #next: { readonly at: number; readonly timer: Disposable } | undefined;

  constructor(server: RedisServer) {
    this.#server = server;
    this.last = { at: server.startedAt };
  }

  get unsavedChanges(): number {
    return this.#server.keyspace.changes - this.#savedChanges;
  }

  set unsavedChanges(count: number) {
    this.#savedChanges = this.#server.keyspace.changes - count;
  }

  get hasSavePoints(): boolean {
    return this.#server.configuration.get('save') !== '';
  }

  get exists(): boolean {
    return this.#server.process.world.files.isFile(this.#path);
  }

  get #path(): string {
    const { configuration } = this.#server;
    return configuration.path(configuration.get('dbfilename'));
  }

  /** Throws a FileError. @returns false if the file is damaged, or comes from a real server */
  load(): boolean {
    const { process, keyspace } = this.#server;
    return restoreSnapshot(keyspace.databases, Buffer.from(process.world.files.read(this.#path)).toString('latin1'));
  }

  /** @returns whether it is written. If not, the log says why. */
  save(role: 'M' | 'C' = 'M'): boolean {
    const server = this.#server;
    const { files, clock } = server.process.world;
    try {
      writeSnapshot(files, this.#path, server.keyspace.databases);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const place = `temp-1.rdb (in server root dir ${server.configuration.get('dir')})`;
      server.log(`Failed opening the temp RDB file ${place} for saving: ${error.message}`, '#', role);
      return false;
    }
    server.log('DB saved on disk', '*', role);
    this.unsavedChanges = 0;
    this.#note({ at: clock.now() });
    return true;
  }

  saveInBackground(): void {
    const server = this.#server;
    const { pids, clock } = server.process.world;
    server.log(`Background saving started by pid ${server.process.pid + 1}`);
    pids.skip(1);
    if (this.save('C')) return server.log('Background saving terminated with success');
    server.log('Background saving error', '#');
    this.#note({ at: this.last.at, failedAt: clock.now() });
  }

  /** Sets the timer to the next save point that has its changes. A server without changes has no timer. */
  plan(): void {
    const { process } = this.#server;
    const point = process.ended ? undefined : this.#nextPoint();
    if (point?.at === this.#next?.at) return;
    this.#next?.timer.dispose();
    this.#next = undefined;
    if (!point) return;
    const { clock } = process.world;
    const timer = clock.schedule(Math.max(0, point.at - clock.now()), () => {
      this.#next = undefined;
      void process.contain(this.#saveAt(point));
    });
    this.#next = { at: point.at, timer };
  }

  async #saveAt({ changes, seconds }: { changes: number; seconds: number }): Promise<void> {
    // A stopped process waits here.
    await this.#server.process.compute(0.02);
    if (this.#server.process.ended) return;
    this.#server.log(`${changes} changes in ${seconds} seconds. Saving...`);
    this.saveInBackground();
  }

  #nextPoint(): { at: number; changes: number; seconds: number } | undefined {
    const numbers = this.#server.configuration.get('save').split(' ').map(Number);
    const { at, failedAt = -Infinity } = this.last;
    // Redis waits until more than so many whole seconds have passed.
    const after = (time: number, seconds: number): number => (Math.floor(time / 1000) + seconds + 1) * 1000;
    return numbers
      .flatMap((seconds, index) => (index % 2 === 0 ? { seconds, changes: numbers[index + 1] ?? Infinity } : []))
      .filter(({ changes }) => this.unsavedChanges >= changes)
      .map((point) => ({ ...point, at: Math.max(after(at, point.seconds), after(failedAt, RETRY_SECONDS)) }))
      .sort((a, b) => a.at - b.at)[0];
  }

  #note(last: LastSave): void {
    this.last = last;
    this.#server.remember();
    this.plan();
  }
}

import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import type { Database } from './database.ts';
import { RedisError } from './errors.ts';
import { findCommand } from './find-command.ts';
import { isDataCommand, type Write } from './keyspace.ts';
import { encode, toBytes } from './protocol.ts';
import type { RedisServer } from './server.ts';
import { restoreSnapshot, writeSnapshot } from './snapshot.ts';

/** A comment in the manifest. Without it, the log has commands as they were typed, and no DEL for keys that expired. */
const FORMAT = '# Simulated format 2\n';

/** Earlier releases accepted all its commands on every image. */
const MODELLED_VERSION = '7.4';

const [BASE, LOG, MANIFEST] = ['.1.base.rdb', '.1.incr.aof', '.manifest'];

/** A snapshot, and all writes after it. Its methods throw a FileError when there is no space or no right. models src/aof.c */
export class AppendOnlyFile {
  readonly #server: RedisServer;
  #selected = -1;

  constructor(server: RedisServer) {
    this.#server = server;
  }

  get isOn(): boolean {
    return this.#server.configuration.get('appendonly') === 'yes';
  }

  get exists(): boolean {
    return this.#server.process.world.files.isFile(this.#path(BASE));
  }

  /** Begins again with the present data. */
  rewrite(): void {
    const { process, configuration, keyspace } = this.#server;
    const { files } = process.world;
    const name = configuration.get('appendfilename');
    files.makeDirectories(configuration.path(configuration.get('appenddirname')));
    writeSnapshot(files, this.#path(BASE), keyspace.databases);
    files.write(this.#path(LOG), '');
    files.write(this.#path(MANIFEST), `${FORMAT}file ${name}${BASE} seq 1 type b\nfile ${name}${LOG} seq 1 type i\n`);
    this.#selected = -1;
  }

  append(writes: readonly Write[]): void {
    let text = '';
    let selected = this.#selected;
    for (const [database, words] of writes) {
      if (database !== selected) text += encode(['SELECT', String(database)]);
      selected = database;
      text += encode(words);
    }
    this.#server.process.world.files.write(this.#path(LOG), toBytes(text), true);
    this.#selected = selected;
  }

  /** @returns false if the files are damaged, or come from a real server */
  load(): boolean {
    const { keyspace, snapshotFile } = this.#server;
    if (!restoreSnapshot(keyspace.databases, this.#read(BASE))) return false;
    snapshotFile.unsavedChanges = 0;
    const isCurrent = this.#read(MANIFEST).startsWith(FORMAT);
    const log = parseLog(this.#read(LOG));
    let selected = 0;
    for (const words of log.commands) {
      const name = words[0]?.toLowerCase() ?? '';
      if (name === 'select') selected = Number(words[1]);
      else if (!isDataCommand(name) || !keyspace.databases[selected]) return false;
      else this.#replay([selected, words], isCurrent);
    }
    if (log.end === 'damaged') return false;
    if (log.end === 'cut') this.#server.log('AOF loaded anyway because aof-load-truncated is enabled', '#');
    if (!isCurrent || log.end === 'cut') this.rewrite();
    return true;
  }

  #replay([index, words]: Write, isCurrent: boolean): void {
    const { keyspace } = this.#server;
    try {
      findCommand(words, MODELLED_VERSION);
      // Format 1 is read as it always was: keys expire meanwhile.
      if (isCurrent) keyspace.replay([index, words]);
      else keyspace.execute(index, meaningInFormat1(keyspace.databases[index]!, words));
    } catch (error) {
      // Real Redis would have refused it. The other keys must not be lost for that.
      if (!(error instanceof RedisError || error instanceof NotSimulatedError)) throw error;
      this.#server.log(`Skipped ${words[0]} in the append only file: ${error.message}`, '#');
    }
    keyspace.forgetChanges();
  }

  #path(ending: string): string {
    const { configuration } = this.#server;
    return configuration.path(`${configuration.get('appenddirname')}/${configuration.get('appendfilename')}${ending}`);
  }

  #read(ending: string): string {
    const { files } = this.#server.process.world;
    return files.isFile(this.#path(ending)) ? Buffer.from(files.read(this.#path(ending))).toString('latin1') : '';
  }
}

/** Up to 0.15.0, SPOP took the oldest member, FLUSHALL cleared one database, and EXPIRE ignored its options. */
function meaningInFormat1(database: Database, words: readonly string[]): readonly string[] {
  const [name = '', key = ''] = words;
  if (/^spop$/i.test(name)) return ['srem', key, ...[...(database.set(key) ?? [])].slice(0, 1)];
  if (/^flush/i.test(name)) return ['flushdb'];
  return /expire/i.test(name) ? words.slice(0, 3) : words;
}

function parseLog(text: string): { commands: string[][]; end: 'whole' | 'cut' | 'damaged' } {
  const commands: string[][] = [];
  let at = 0;
  /** NaN if the line is no header of this kind. */
  const header = (mark: string): number => {
    const end = text.indexOf('\r\n', at);
    const line = text.slice(at, end);
    at = end < 0 ? Infinity : end + 2;
    return end >= 0 && line.startsWith(mark) && /^.\d+$/.test(line) ? Number(line.slice(1)) : NaN;
  };
  while (at < text.length) {
    const words: string[] = [];
    const count = header('*');
    while (words.length < count) {
      const length = header('$');
      if (Number.isNaN(length)) break;
      words.push(text.slice(at, at + length));
      at += length + 2;
    }
    if (at > text.length) return { commands, end: 'cut' };
    if (words.length !== count) return { commands, end: 'damaged' };
    commands.push(words);
  }
  return { commands, end: 'whole' };
}

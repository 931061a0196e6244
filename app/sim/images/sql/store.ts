import { FileError } from '../../linux/filesystem/filesystem.ts';
import { FileNode } from '../../linux/filesystem/inode.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { billSteps } from '../../linux/processes/step-budget.ts';
import { commitText, obsoleteBytes, readDataFile, wholeText } from './data-file.ts';
import { Databases, type Change } from './databases.ts';
import { notWritten } from './refusals.ts';
import type { Dialect } from './schema.ts';

/** A server reads its whole file when it starts, and the API server waits meanwhile. */
const MOST_BYTES = 5_000_000;
/** A file is written anew when half of it is obsolete, and at least this much. */
const LEAST_OBSOLETE_BYTES = 64 * 1024;

const stores = new WeakMap<Process, SqlStore>();

/** Databases that live in a file of the data directory, so that they outlive the container when a volume is mounted there. */
export class SqlStore {
  readonly dialect: Dialect;
  readonly #process: Process;
  readonly #path: string;
  #databases = new Databases();
  /** The changes of a transaction, which are in the databases but not in the file. */
  #uncommitted: readonly Change[] = [];
  /** How the file was when it last agreed with the databases. */
  #version: readonly unknown[] = [];
  #obsolete = 0;
  #retained = 0;

  private constructor(process: Process, path: string, dialect: Dialect) {
    this.#process = process;
    this.#path = path;
    this.dialect = dialect;
  }

  /** All clients of a server share one. */
  static of(process: Process, path: string, dialect: Dialect): SqlStore {
    const known = stores.get(process);
    const store = known && known.#path === path ? known : new SqlStore(process, path, dialect);
    stores.set(process, store);
    return store;
  }

  get isNew(): boolean {
    return !this.#process.world.files.isFile(this.#path);
  }

  initialize(databases: readonly string[]): void {
    this.#process.world.files.write(
      this.#path,
      JSON.stringify(Object.fromEntries(databases.map((name) => [name, {}]))),
    );
  }

  /** What has been committed. The file is read again only if another process has changed it. */
  read(): Databases {
    for (const change of this.#uncommitted.toReversed()) this.#databases.undo(change);
    this.#uncommitted = [];
    if (this.#isCurrent()) return this.#databases;
    const text = this.isNew ? '' : this.#process.world.files.readText(this.#path);
    billSteps(text.length * 2);
    ({ databases: this.#databases, obsolete: this.#obsolete } = readDataFile(text, this.dialect));
    this.#agree();
    return this.#databases;
  }

  /** The databases, if they still hold these changes because no other client came in between. */
  holding(changes: readonly Change[]): Databases | undefined {
    return this.#uncommitted === changes && this.#isCurrent() ? this.#databases : undefined;
  }

  /** Call after {@link read}. What is in this list from now on is undone before anybody else reads. */
  hold(changes: readonly Change[]): void {
    this.#uncommitted = changes;
  }

  /** Data that does not grow is never refused, so that rows can be deleted. */
  checkSize(bytesBefore: number): void {
    if (this.#databases.bytes <= Math.max(MOST_BYTES, bytesBefore)) return;
    const remedy = 'The statement changed nothing. Delete some rows, or use less data.';
    throw new NotSimulatedError('limit', 'a SQL database over 5 MB', remedy);
  }

  /** Appends the changes that are held. @throws Refusal */
  commit(): void {
    const changes = this.#uncommitted;
    if (changes.length === 0) return;
    this.#append(commitText(changes));
    this.#uncommitted = [];
    for (const change of changes) this.#obsolete += obsoleteBytes(change);
    if (this.#obsolete > Math.max(LEAST_OBSOLETE_BYTES, this.#file()!.size / 2)) this.#compact();
    this.#agree();
  }

  #append(text: string): void {
    const size = this.#file()?.size;
    billSteps(text.length * 2);
    try {
      // Without its first line, the file could not be read again.
      if (!size) throw new FileError('ENOENT');
      this.#process.world.files.write(this.#path, text, true);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      // A full disk takes the part that fits.
      if (size && this.#file()!.size > size) this.#file()!.truncate(size);
      throw notWritten(this.#path, error.message);
    }
  }

  /** Through a second file, so that a full disk only leaves the longer one in place. */
  #compact(): void {
    const { files } = this.#process.world;
    const next = `${this.#path}.new`;
    this.#obsolete = 0;
    try {
      files.write(next, wholeText(this.#databases));
      files.rename(next, this.#path);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (files.exists(next)) files.removeFile(next);
    }
  }

  #file(): FileNode | undefined {
    const node = this.#process.world.files.find(this.#path);
    return node instanceof FileNode ? node : undefined;
  }

  /** Every write replaces a file's last chunk. Its time would not do, because the clock may stand still. */
  #fileVersion(): readonly unknown[] {
    const file = this.#file();
    return [file, file?.size, file?.content.chunks().at(-1)];
  }

  #isCurrent(): boolean {
    return this.#fileVersion().every((part, index) => part === this.#version[index]);
  }

  #agree(): void {
    this.#version = this.#fileVersion();
    this.#process.retain(this.#databases.bytes - this.#retained);
    this.#retained = this.#databases.bytes;
  }
}

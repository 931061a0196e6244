import { isPortablePath, NODE_ROOT, type FileCopy } from '../../../base/real-programs/protocol.ts';
import { FileError, join, normalize, parentOf, type FileSystem } from '../../linux/filesystem/filesystem.ts';
import { refusal } from './refusal.ts';

const MAX_BYTES = 16 * 1024 ** 2;
const MAX_FILES = 2_000;
/** Also ends a loop of symbolic links. */
const MAX_DEPTH = 24;

/** The node's files that one run of a real program gets. Links are followed here, so the copies contain none. */
export class FileCopies {
  readonly files: FileSystem;
  readonly cwd: string;
  readonly #copies = new Map<string, FileCopy>();
  readonly #verbatim = new Set<string>();
  #bytes = 0;

  constructor(files: FileSystem, cwd: string) {
    this.files = files;
    this.cwd = normalize(cwd);
    this.#add({ path: this.cwd });
  }

  list(): FileCopy[] {
    return [...this.#copies.values()];
  }

  /** The files that have the node's own bytes, not what Orrery wrote for them. */
  verbatim(): string[] {
    return [...this.#verbatim];
  }

  /** The absolute path on the node. `..` stops at its root. */
  resolve(typed: string, from = this.cwd): string {
    if (/^[a-z][a-z0-9+.-]*:\/\//i.test(typed)) throw refusal(`reading the URL ${typed}`);
    const path = normalize(typed.startsWith('/') ? typed : `${from}/${typed}`);
    if (!isPortablePath(path)) throw refusal(`the file name "${typed}"`);
    return path;
  }

  /** What to give the program for a path. A plain relative one stays, so that messages show it as it was typed. */
  argumentFor(typed: string, from = this.cwd): string {
    const path = this.resolve(typed, from);
    const isPlain = !/^[/-]/.test(typed) && !typed.split('/').includes('..');
    return isPlain ? typed : NODE_ROOT + path;
  }

  /** Copies what a path names, if it exists. @param depth levels of directories @returns the argument for it */
  provide(typed: string, depth = MAX_DEPTH): string {
    if (typed === '') return typed;
    const path = this.resolve(typed);
    if (this.files.isDirectory(parentOf(path))) this.#add({ path: parentOf(path) });
    this.copy(path, depth);
    return this.argumentFor(typed);
  }

  copy(path: string, depth = MAX_DEPTH): void {
    if (this.files.isFile(path)) {
      if (this.#bytes + this.files.stat(path).size > MAX_BYTES) throw refusal('passing more than 16 MiB of files');
      if (this.#copies.has(path)) return;
      this.put(path, this.files.read(path));
      this.#verbatim.add(path);
    } else if (this.files.isDirectory(path)) {
      this.#add({ path });
      if (depth > 0) for (const name of this.files.list(path)) this.copy(join(path, name), depth - 1);
    }
  }

  put(path: string, content: string | Uint8Array, more: Pick<FileCopy, 'isKubeconfig'> = {}): void {
    this.#bytes += content.length;
    this.#verbatim.delete(path);
    this.#add({ path, data: Buffer.from(content).toString('base64'), ...more });
  }

  #add(copy: FileCopy): void {
    if (!isPortablePath(copy.path)) throw refusal(`the file name "${copy.path}"`);
    if (this.#copies.size >= MAX_FILES) throw refusal(`passing more than ${MAX_FILES} files`);
    this.#copies.set(copy.path, copy);
  }
}

/** Stores what a program wrote. @returns a message for each file that the node refuses */
export function copyBack(files: FileSystem, written: readonly FileCopy[]): string[] {
  return written.flatMap(({ path, data }) => {
    try {
      files.makeDirectories(data === undefined ? path : parentOf(path));
      if (data !== undefined) files.write(path, Buffer.from(data, 'base64'));
      return [];
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return [`open ${path}: ${error.message.toLowerCase()}`];
    }
  });
}

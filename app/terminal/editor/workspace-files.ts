import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  lstatSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  type Stats,
} from 'node:fs';
import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { OrreryError } from '../../base/errors/index.ts';
import { writeWhole } from '../../base/files/index.ts';
import { replacePath } from '../../base/files/replace.ts';
import {
  EDITOR_FILE_LIMIT,
  type DiskContent,
  type FileContent,
  type FileListing,
  type FileRef,
} from '../../contracts/ipc/editor.ts';
import type { WorkspaceFolder } from '../../contracts/ipc/index.ts';
import { workspaceFolder } from '../workspace-folder.ts';
import { decodeText, decodeTextFile, encodeText, type TextFormat } from '../../base/text/text-format.ts';

const MAX_LISTED = 1_000;
const HIDDEN = /^(\.git|\.DS_Store|node_modules|\..*\.sw[a-p])$/;

const versionOf = (bytes: Buffer | undefined) => bytes && createHash('sha256').update(bytes).digest('hex');

/** The files that the editor reads and writes: those of a workspace, and those that `lab edit` named. */
export class WorkspaceFiles {
  readonly #workspaces: string;
  readonly #allowedOutside = new Set<string>();
  #lastDeleted: { readonly file: string; readonly restore: () => void } | undefined;

  constructor(workspaces: string) {
    this.#workspaces = workspaces;
  }

  allow(file: string): void {
    this.#allowedOutside.add(file);
  }

  /** Breadth first, so that a huge folder still shows its top level. */
  async list(where: WorkspaceFolder): Promise<FileListing> {
    const root = realpathSync(workspaceFolder(this.#workspaces, where));
    const paths: string[] = [];
    const folders = [''];
    for (const [index, folder] of folders.entries()) {
      if (index >= MAX_LISTED || paths.length > MAX_LISTED) break;
      // A folder may be unreadable, or deleted since its parent was read.
      const entries = await readdir(path.join(root, folder), { withFileTypes: true }).catch(() => []);
      for (const entry of entries.filter(({ name }) => !HIDDEN.test(name))) {
        (entry.isDirectory() ? folders : paths).push(path.posix.join(folder, entry.name));
      }
    }
    return {
      root,
      paths: paths.slice(0, MAX_LISTED),
      isTruncated: Math.max(paths.length, folders.length) > MAX_LISTED,
    };
  }

  read(ref: FileRef): DiskContent {
    const bytes = readBytes(this.#resolve(ref));
    if (!bytes) return { text: '' };
    const decoded = decodeTextFile(ref.path, bytes);
    return { text: decoded.text, version: versionOf(bytes), ...loneCrIn(decoded.format) };
  }

  write({ text, version, toLf, ...ref }: FileRef & FileContent & { readonly toLf?: boolean }): DiskContent {
    const file = this.#resolve(ref);
    const before = readBytes(file);
    if (before && versionOf(before) !== version) throw new OrreryError('file-changed', `${ref.path} changed on disk.`);
    const format = before && decodeText(before)?.format;
    const bytes = encodeText(text, format && toLf ? { ...format, stored: '' } : format);
    if (bytes.length > EDITOR_FILE_LIMIT) throw tooLarge(file);
    if (before) {
      // Renaming over the file would ignore that it is read-only, and would replace a link.
      accessSync(file, constants.W_OK);
      writeWhole(realpathSync(file), bytes, { mode: statSync(file).mode });
    } else writeWhole(file, bytes, { mode: 0o644 });
    return { text, version: versionOf(bytes), ...loneCrIn(decodeText(bytes)?.format) };
  }

  rename({ to, ...ref }: FileRef & { readonly to: string }): void {
    const source = this.#resolve(ref);
    const target = this.#resolve({ ...ref, path: to });
    const existing = entryAt(target);
    // On macOS and Windows, a name in another case finds the file itself.
    const isItself = source.toLowerCase() === target.toLowerCase() && existing?.ino === entryAt(source)?.ino;
    if (existing && !isItself) throw alreadyExists(to);
    mkdirSync(path.dirname(target), { recursive: true });
    replacePath(source, target);
  }

  /** Deletes only what `restore` can bring back: no folder, and no file over the editor's limit. */
  delete(ref: FileRef): void {
    const file = this.#resolve(ref);
    const restore = backUp(file);
    rmSync(file, { force: true });
    this.#lastDeleted = { file, restore };
  }

  restore(ref: FileRef): void {
    const file = this.#resolve(ref);
    if (this.#lastDeleted?.file !== file) throw new OrreryError('no-undo', `${ref.path} can no longer be restored.`);
    if (entryAt(file)) throw alreadyExists(ref.path);
    this.#lastDeleted.restore();
    this.#lastDeleted = undefined;
  }

  #resolve(ref: FileRef): string {
    if (this.#allowedOutside.has(ref.path)) return ref.path;
    if (path.isAbsolute(ref.path) || ref.path.split(/[\\/]/).includes('..')) {
      throw new OrreryError('outside', `${ref.path} is outside the workspace.`, { remedy: 'Open it with lab edit.' });
    }
    return path.join(workspaceFolder(this.#workspaces, ref), ref.path);
  }
}

const loneCrIn = (format: TextFormat | undefined): Pick<DiskContent, 'hasLoneCr'> =>
  /\r(?!\n)/.test(format?.stored ?? '') ? { hasLoneCr: true } : {};
const entryAt = (file: string) => lstatSync(file, { throwIfNoEntry: false });
const alreadyExists = (name: string) => new OrreryError('file-exists', `${name} already exists.`);

/** Returns a function that recreates the file or link as it is now. */
function backUp(file: string): () => void {
  const entry = entryAt(file);
  if (entry?.isSymbolicLink()) {
    const target = readlinkSync(file);
    return () => symlinkSync(target, file);
  }
  const bytes = readBytes(file);
  return () => {
    if (entry && bytes) writeWhole(file, bytes, { mode: entry.mode });
  };
}

function readBytes(file: string): Buffer | undefined {
  const stats = statFollowingLinks(file);
  if (!stats) return undefined;
  if (!stats.isFile()) throw new OrreryError('not-text', `${path.basename(file)} is not a file.`);
  if (stats.size > EDITOR_FILE_LIMIT) throw tooLarge(file);
  return readFileSync(file);
}

function statFollowingLinks(file: string): Stats | undefined {
  try {
    return statSync(file, { throwIfNoEntry: false });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ELOOP') throw error;
    throw new OrreryError('link-loop', `${path.basename(file)} is a symbolic link that leads in a circle.`);
  }
}

function tooLarge(file: string): OrreryError {
  return new OrreryError(
    'too-large',
    `${path.basename(file)} is larger than the editor's limit of ${EDITOR_FILE_LIMIT / 2 ** 20} MiB.`,
  );
}

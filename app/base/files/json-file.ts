import { copyFileSync, readFileSync } from 'node:fs';
import { decodeText } from '../yaml/decode-text.ts';
import { writeWhole } from './index.ts';
import { replacePath } from './replace.ts';

export interface JsonFormat<T> {
  /** A file whose `version` is higher is from a newer release. Without it, no file counts as newer. */
  readonly version?: number;
  /** Undefined if the value does not have this format. */
  readonly parse: (value: unknown) => T | undefined;
  /** What `FILE.bak` holds: the save before the last, or the same as the file. Without it, there is no backup. */
  readonly backup?: 'previous' | 'identical';
  readonly indent?: number;
}

export interface DamagedCopy {
  readonly file: string;
  readonly text: string;
}

export interface Loaded<T> {
  /** The file's value, then the backup's. A `previous` backup is read only in place of the file. */
  readonly values: readonly T[];
  readonly damaged: readonly DamagedCopy[];
  /** A copy that must be left as it is: it is from a newer release, or it cannot be opened. */
  readonly locked?: { readonly file: string; readonly isNewer: boolean; readonly error: Error };
}

/**
 * One stored JSON file and its backup. Its owner words the notices.
 *
 * Invariants
 * 1. A file on disk is always whole: it is written beside its place and renamed.
 * 2. Loading changes nothing. A damaged copy is kept by `setAside` before its owner saves over it.
 */
export class JsonFile<T> {
  readonly path: string;
  readonly #format: JsonFormat<T>;

  constructor(path: string, format: JsonFormat<T>) {
    this.path = path;
    this.#format = format;
  }

  load(): Loaded<T> {
    const { backup } = this.#format;
    const values: T[] = [];
    const damaged: DamagedCopy[] = [];
    for (const file of backup ? [this.path, this.#backupPath] : [this.path]) {
      if (backup === 'previous' && values.length > 0) break;
      let text: string;
      try {
        text = decodeText(readFileSync(file));
      } catch (error) {
        if (isMissing(error)) continue;
        return { values, damaged, locked: { file, isNewer: false, error: error as Error } };
      }
      const parsed = parseStored(text, this.#format);
      if (parsed === 'newer') {
        const error = new Error('It is from a newer version of Orrery');
        return { values, damaged, locked: { file, isNewer: true, error } };
      }
      if (parsed === 'damaged') damaged.push({ file, text });
      else values.push(parsed.value);
    }
    return { values, damaged };
  }

  /** Keeps a damaged copy under another name, which is returned. */
  setAside({ file }: DamagedCopy, now: number): string {
    const aside = `${file}.corrupt-${now}`;
    // Left in place, it would become the `previous` backup at the next save. Identical copies are both overwritten.
    if (this.#format.backup === 'identical') copyFileSync(file, aside);
    else replacePath(file, aside);
    return aside;
  }

  /** @throws the system's error, such as ENOSPC */
  save(value: unknown): void {
    const { backup, indent } = this.#format;
    const text = JSON.stringify(value, null, indent);
    writeWhole(this.path, text, backup === 'previous' ? { keep: this.#backupPath } : {});
    if (backup === 'identical') writeWhole(this.#backupPath, text);
  }

  get #backupPath(): string {
    return `${this.path}.bak`;
  }
}

function isMissing(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return code === 'ENOENT' || code === 'ENOTDIR';
}

export function parseStored<T>(text: string, { version, parse }: JsonFormat<T>): { value: T } | 'newer' | 'damaged' {
  const content = parseJson(text);
  const stored = (content as { version?: unknown } | null | undefined)?.version;
  if (version !== undefined && typeof stored === 'number' && stored > version) return 'newer';
  const value = parse(content);
  return value === undefined ? 'damaged' : { value };
}

/** Undefined if it is not JSON. A byte order mark is ignored. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text.trim());
  } catch {
    return undefined;
  }
}

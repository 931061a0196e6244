import { parentOf, type FileSystem } from '../../linux/filesystem/filesystem.ts';
import { kindOf, SortedSet, type Database, type Value } from './database.ts';
import { parseDouble, showDouble } from './numbers.ts';
import { toBytes } from './protocol.ts';

/** Magic and version as in a real snapshot; what follows is JSON. */
const MAGIC = 'REDIS0012';

type Stored = readonly [key: string, kind: string, content: unknown, expiresAt: number | null];

/** All data at this moment. It changes nothing, so keys that have expired unseen are in it. */
export function snapshotOf(databases: readonly Database[]): string {
  const stored = databases.map(({ entries }) =>
    [...entries].map(([key, { value, expiresAt }]): Stored => [
      key,
      kindOf(value),
      contentOf(value),
      expiresAt ?? null,
    ]),
  );
  return MAGIC + JSON.stringify(stored);
}

/** Throws a FileError, and then leaves the old file as it was. */
export function writeSnapshot(files: FileSystem, path: string, databases: readonly Database[]): void {
  const temporary = `${parentOf(path)}/temp-1.rdb`;
  try {
    files.write(temporary, toBytes(snapshotOf(databases)));
    files.rename(temporary, path);
  } finally {
    if (files.exists(temporary)) files.removeFile(temporary);
  }
}

/** Replaces all data. @returns false, and changes nothing, if the simulator did not write this text for so few databases */
export function restoreSnapshot(databases: readonly Database[], text: string): boolean {
  const stored = parse(text);
  if (!stored || stored.slice(databases.length).some(({ length }) => length > 0)) return false;
  for (const [index, database] of databases.entries()) {
    database.clear();
    for (const [key, kind, content, expiresAt] of stored[index] ?? [])
      database.replace(key, valueOf(kind, content), expiresAt ?? undefined);
  }
  return true;
}

function parse(text: string): Stored[][] | undefined {
  try {
    return text.startsWith(`${MAGIC}[[`) ? (JSON.parse(text.slice(MAGIC.length)) as Stored[][]) : undefined;
  } catch {
    return undefined;
  }
}

function contentOf(value: Value): unknown {
  if (!(value instanceof SortedSet)) return typeof value === 'string' ? value : [...value];
  // JSON has no infinity.
  return [...value].map(([member, score]) => [member, Number.isFinite(score) ? score : showDouble(score)]);
}

/** Up to 0.15.0, an infinite score was stored as null, without its sign. */
const scoreOf = (stored: number | string | null): number =>
  typeof stored === 'number' ? stored : parseDouble(stored ?? 'inf');

function valueOf(kind: string, content: unknown): Value {
  switch (kind) {
    case 'hash':
      return new Map(content as [string, string][]);
    case 'zset':
      return new SortedSet((content as [string, number][]).map(([member, score]) => [member, scoreOf(score)]));
    case 'set':
      return new Set(content as string[]);
    default:
      return content as string | string[];
  }
}

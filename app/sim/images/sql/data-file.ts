// The text of a server's data file. Its first line holds all tables, and each further line the changes of one commit.
// Releases up to 0.14.0 wrote only the first line.
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import { bytesOf, Databases, type Change } from './databases.ts';
import { Refusal } from './refusals.ts';
import type { Column, Constraint, Definition, Dialect, Row, Value } from './schema.ts';
import { Table } from './table.ts';
import type { SqlType } from './types.ts';
import { keyOf, NO_CELL } from './values.ts';

interface StoredTable {
  /** `isKey` marks the primary key where there are no `constraints`. */
  readonly columns: readonly (Column & { readonly isKey?: boolean })[];
  readonly constraints?: readonly Constraint[];
  readonly keepsCase?: boolean | undefined;
  readonly rows: readonly Row[];
  /** Without them, the rows count from 0. */
  readonly ids?: readonly number[];
  readonly next?: number;
}

/** Null: it is removed. */
type Entry =
  | readonly [kind: 'database', name: string, exists: boolean]
  | readonly [kind: 'table', database: string, table: string, definition: Definition | null, next: number]
  | readonly [kind: 'row', database: string, table: string, id: number, row: Row | null, next: number];

/** About what an entry takes besides its content. */
const ENTRY_BYTES = 40;

/** How much of the file a change makes obsolete. */
export const obsoleteBytes = (change: Change): number => (change.before ? bytesOf(change, 'before') + ENTRY_BYTES : 0);

function entryOf(change: Change): Entry {
  if (change.kind === 'database') return ['database', change.name, change.after !== undefined];
  if (change.kind === 'row') {
    const { place, next } = change.table;
    return ['row', place.database, place.table, change.id, change.after ?? null, next];
  }
  const { place, after } = change;
  const definition = after
    ? { columns: after.columns, constraints: after.constraints, keepsCase: after.keepsCase }
    : null;
  return ['table', place.database, place.table, definition, after?.next ?? 1];
}

export const commitText = (changes: readonly Change[]): string => `\n${JSON.stringify(changes.map(entryOf))}`;

export function wholeText(databases: Databases): string {
  const stored = (table: Table): StoredTable => {
    const { columns, constraints, keepsCase, next } = table;
    const all = table.all();
    return { columns, constraints, keepsCase, next, rows: all.map(([, row]) => row), ids: all.map(([id]) => id) };
  };
  const tablesOf = (database: string): object =>
    Object.fromEntries([...databases.tablesOf(database)!].map(([name, table]) => [name, stored(table)]));
  return JSON.stringify(Object.fromEntries(databases.names().map((name) => [name, tablesOf(name)])));
}

export function readDataFile(text: string, dialect: Dialect): { databases: Databases; obsolete: number } {
  const [first = '{}', ...commits] = text.split('\n').filter((line) => line.trim() !== '');
  const databases = new Databases();
  let obsolete = 0;
  const replay = (entry: Entry): void => {
    const change = changeOf(entry, databases, dialect);
    databases.apply(change);
    obsolete += obsoleteBytes(change);
  };
  for (const [database, tables] of Object.entries(JSON.parse(first) as Record<string, Record<string, StoredTable>>)) {
    replay(['database', database, true]);
    for (const [table, stored] of Object.entries(tables)) {
      const { columns, keepsCase, next = 1, rows, ids } = stored;
      const constraints = stored.constraints ?? earlierConstraints(table, stored, dialect);
      replay(['table', database, table, { columns, constraints, keepsCase }, next]);
      const { types } = databases.table({ database, table })!;
      for (const [index, row] of rows.entries()) {
        const kept = stored.constraints ? row : row.map((value, at) => earlierValue(value, types[at], dialect));
        replay(['row', database, table, ids?.[index] ?? index, kept, next]);
      }
    }
  }
  for (const commit of commits) for (const entry of JSON.parse(commit) as Entry[]) replay(entry);
  return { databases, obsolete };
}

function changeOf(entry: Entry, databases: Databases, dialect: Dialect): Change {
  if (entry[0] === 'database') {
    const [kind, name, exists] = entry;
    return { kind, name, before: databases.tablesOf(name), after: exists ? new Map() : undefined };
  }
  const place = { database: entry[1], table: entry[2] };
  const table = databases.table(place);
  if (entry[0] === 'table') {
    const after = entry[3] ? Object.assign(new Table(place, entry[3], dialect), { next: entry[4] }) : undefined;
    return { kind: 'table', place, before: table, after };
  }
  const [kind, , , id, row, next] = entry;
  table!.next = next;
  return { kind, table: table!, id, before: table!.get(id), after: row ?? undefined };
}

function earlierConstraints(table: string, { columns }: StoredTable, dialect: Dialect): Constraint[] {
  const keys = columns.filter(({ isKey }) => isKey).map(({ name }) => name);
  const name = dialect === 'postgres' ? `${table}_pkey` : 'PRIMARY';
  return keys.length === 0 ? [] : [{ kind: 'primary', name, columns: keys }];
}

/** Earlier releases checked no types. A value gets its type's spelling only where that loses nothing. */
function earlierValue(value: Value, type: SqlType | undefined, dialect: Dialect): Value {
  if (value === null || (type?.family !== 'boolean' && type?.family !== 'decimal')) return value;
  try {
    const spelled = type.accept(value, NO_CELL);
    return type.family === 'boolean' || keyOf(spelled, type, dialect) === keyOf(value, type, dialect) ? spelled : value;
  } catch (error) {
    if (!(error instanceof Refusal || error instanceof NotSimulatedError)) throw error;
    return value;
  }
}

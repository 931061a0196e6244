import { isForeignKey, isSameTable, type ForeignKey, type Row, type TableName } from './schema.ts';
import type { Table } from './table.ts';

type Tables = Map<string, Table>;

interface Replacement<T> {
  readonly before: T | undefined;
  readonly after: T | undefined;
}

export type RowChange = Replacement<Row> & { readonly kind: 'row'; readonly table: Table; readonly id: number };

/** One thing put in the place of another. A database or table is empty when it comes and when it goes. */
export type Change =
  | (Replacement<Tables> & { readonly kind: 'database'; readonly name: string })
  | (Replacement<Table> & { readonly kind: 'table'; readonly place: TableName })
  | RowChange;

export interface Reference {
  readonly child: Table;
  readonly key: ForeignKey;
}

/** What the content of a change counts towards the limit on size. */
export function bytesOf(change: Change, side: 'before' | 'after'): number {
  if (change[side] === undefined) return 0;
  if (change.kind === 'database') return change.name.length;
  return JSON.stringify(change.kind === 'row' ? change[side] : change[side].columns).length;
}

/** All that one server holds, in memory. */
export class Databases {
  bytes = 0;
  readonly #databases = new Map<string, Tables>();

  names(): string[] {
    return [...this.#databases.keys()].sort();
  }

  tablesOf(database: string): Tables | undefined {
    return this.#databases.get(database);
  }

  table({ database, table }: TableName): Table | undefined {
    return this.#databases.get(database)?.get(table);
  }

  /** The foreign keys that point at a table. */
  referencesTo(place: TableName): Reference[] {
    const found: Reference[] = [];
    for (const tables of this.#databases.values())
      for (const child of tables.values())
        for (const key of child.constraints)
          if (isForeignKey(key) && isSameTable(key.parent, place)) found.push({ child, key });
    return found;
  }

  apply(change: Change): void {
    this.#show(change, 'after');
    this.bytes += bytesOf(change, 'after') - bytesOf(change, 'before');
  }

  undo(change: Change): void {
    this.#show(change, 'before');
    this.bytes -= bytesOf(change, 'after') - bytesOf(change, 'before');
  }

  /** Whether what a change replaces is still as it was found. */
  canApply(change: Change): boolean {
    if (change.kind === 'row')
      return this.table(change.table.place) === change.table && change.table.get(change.id) === change.before;
    if (change.before?.size) return false;
    if (change.kind === 'database') return this.tablesOf(change.name) === change.before;
    return this.#databases.has(change.place.database) && this.table(change.place) === change.before;
  }

  #show(change: Change, side: 'before' | 'after'): void {
    if (change.kind === 'row') change.table.put(change.id, change[side]);
    else if (change.kind === 'database') put(this.#databases, change.name, change[side]);
    else put(this.#databases.get(change.place.database)!, change.place.table, change[side]);
  }
}

function put<T>(map: Map<string, T>, name: string, value: T | undefined): void {
  if (value) map.set(name, value);
  else map.delete(name);
}

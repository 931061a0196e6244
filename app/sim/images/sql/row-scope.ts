import type { Scope } from './expressions.ts';
import { columnIndex, type Row } from './schema.ts';
import type { Table } from './table.ts';

export interface Source {
  readonly table: Table;
  readonly row: Row;
  readonly alias?: string;
}

/** One row of each table that a statement reads. */
export interface RowScope extends Scope {
  readonly sources: readonly Source[];
}

export function rowScope(sources: readonly Source[], known: Scope['known']): RowScope {
  return {
    sources,
    known,
    column(name, owner) {
      for (const { table, row, alias = table.place.table.toLowerCase() } of sources) {
        const at = owner === undefined || owner === alias ? columnIndex(table.columns, name) : -1;
        if (at >= 0) return { value: row[at] ?? null, type: table.types[at] };
      }
      return undefined;
    },
  };
}

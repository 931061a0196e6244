// Checks a changed row against unique and foreign keys. Each function throws a Refusal.
import type { Databases, Reference } from './databases.ts';
import { duplicateKey, missingParent, stillReferenced } from './refusals.ts';
import { isForeignKey, isUniqueKey, type Row } from './schema.ts';
import type { NumberedRow, Table } from './table.ts';

/** Earlier releases let some keys repeat, and MySQL can switch its checks off. Such rows can still be updated. */
const isUnchanged = (table: Table, columns: readonly string[], row: Row, earlier: Row | undefined): boolean =>
  earlier !== undefined && columns.every((name) => row[table.position(name)] === earlier[table.position(name)]);

/** @param isOld ALTER TABLE found the row in the table */
export function checkUnique(table: Table, row: Row, earlier: Row | undefined, isOld: boolean): void {
  const keys = table.constraints.filter(isUniqueKey);
  for (const key of keys.sort((a, b) => Number(b.kind === 'primary') - Number(a.kind === 'primary'))) {
    if (isUnchanged(table, key.columns, row, earlier)) continue;
    if (table.count(key.columns, table.valuesOf(row, key.columns)) > 1)
      throw duplicateKey(table.place, key, table.valuesOf(table.shown(row), key.columns), isOld);
  }
}

export function checkParents(table: Table, row: Row, databases: Databases, earlier?: Row): void {
  for (const key of table.constraints.filter(isForeignKey)) {
    const values = table.valuesOf(row, key.columns);
    if (values.includes(null) || isUnchanged(table, key.columns, row, earlier)) continue;
    if (!databases.table(key.parent)?.count(key.parentColumns, values)) throw missingParent(table.place, key, values);
  }
}

export function checkChildren(table: Table, before: Row, databases: Databases): void {
  for (const reference of databases.referencesTo(table.place)) {
    const { child, key } = reference;
    if (orphansOf(table, before, reference).length === 0) continue;
    throw stillReferenced(child.place, key, table.valuesOf(before, key.parentColumns), false);
  }
}

/** The rows that refer to a key which `before` had, and which no row has now. */
export function orphansOf(parent: Table, before: Row, { child, key }: Reference): NumberedRow[] {
  const values = parent.valuesOf(before, key.parentColumns);
  return parent.count(key.parentColumns, values) > 0 ? [] : child.find(key.columns, values);
}

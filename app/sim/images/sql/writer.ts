import { billSteps } from '../../linux/processes/step-budget.ts';
import { bind, bindCondition, columnType } from './binder.ts';
import { byCode } from './collation.ts';
import { assigned } from './conversions.ts';
import type { Change, Databases } from './databases.ts';
import { notSimulated } from './error.ts';
import { NO_ROWS, type Context, type Expression } from './expression.ts';
import { checkChildren, checkParents, checkUnique, orphansOf } from './keys.ts';
import { Reader } from './lexer.ts';
import { readExpression, type Syntax } from './read-expression.ts';
import { failedCheck, missingValue, stillReferenced } from './refusals.ts';
import type { Check, Column, Row, Value } from './schema.ts';
import type { Server } from './session.ts';
import { Steps } from './steps.ts';
import type { NumberedRow, Table } from './table.ts';
import { isTrue } from './values.ts';

/** Values by the position of their column. */
export type Assignments = ReadonlyMap<number, Value>;

const INSERT_STEPS = 600;

const parsed = new WeakMap<Check | Column, Syntax>();

export const needsValue = ({ isRequired, counts, byDefault }: Column): boolean =>
  Boolean(isRequired) && !counts && byDefault === undefined;

const differ = (a: Row, b: Row): boolean => a.some((value, at) => value !== b[at]);

/** The changes of one statement, under the types and constraints of their tables. Its methods throw a Refusal. */
export class Writer {
  readonly databases: Databases;
  readonly checksForeignKeys: boolean;
  readonly context: Context;
  readonly #changes: Change[];
  readonly #isPostgres: boolean;
  readonly #bound = new Map<Check | Column, Expression>();
  /** As the statement found them. */
  readonly #counters = new Map<Table, number>();
  #rowNumber = 0;

  constructor(databases: Databases, changes: Change[], server: Server, checksForeignKeys: boolean) {
    const { dialect, release, collation, known } = server;
    this.databases = databases;
    this.#changes = changes;
    this.context = { dialect, release, collation, known, steps: new Steps(), isWriting: true };
    this.#isPostgres = dialect === 'postgres';
    this.checksForeignKeys = checksForeignKeys;
  }

  /** Without any check. */
  apply(change: Change): void {
    this.databases.apply(change);
    this.#changes.push(change);
  }

  /** The file has a table's counter beside each change of a row, so this removes a row that no table has. */
  saveCounter(table: Table): void {
    this.apply({ kind: 'row', table, id: -1, before: undefined, after: undefined });
  }

  /** A real error uses numbers up. A limit of the simulator must not. */
  restoreCounters(): void {
    for (const [table, next] of this.#counters) table.next = next;
  }

  /** MySQL's messages count the rows of a statement. */
  nextRow(): void {
    this.#rowNumber++;
  }

  /** @returns the value as the column keeps it */
  accepted(table: Table, at: number, value: Value): Value {
    const { type, isRequired } = table.columns[at]!;
    const { dialect, release } = this.context;
    // These store the current time instead.
    if (value === null && isRequired && type.startsWith('timestamp') && (dialect === 'mariadb' || release < 8))
      notSimulated('NULL in a TIMESTAMP that is NOT NULL');
    const cell = { ...table.place, column: table.columns[at]!.name, row: this.#rowNumber };
    return value === null ? null : (table.types[at]?.accept(value, cell) ?? value);
  }

  defaultOf(table: Table, at: number): Value {
    return table.columns[at]!.counts ? this.#count(table) : (this.boundDefault(table, at)?.run(NO_ROWS) ?? null);
  }

  boundDefault(table: Table, at: number): Expression | undefined {
    const column = table.columns[at]!;
    if (column.byDefault === undefined) return undefined;
    return this.#stored(column, column.byDefault, (syntax, context) => {
      const aliased = (): never => notSimulated('a default that names a column');
      const value = bind(syntax, { sources: [], clause: 'field list', aliased }, context);
      return assigned(value, column.name, columnType(table, at), context);
    });
  }

  /** @param isListed the rows stand in the statement, so their number is known at its start */
  insert(table: Table, rows: readonly (() => Assignments)[], isListed: boolean): Row[] {
    this.#counters.set(table, table.next);
    // A dump lists a whole table in one statement, and must not run out of steps.
    if (isListed) billSteps(rows.length * INSERT_STEPS);
    else this.context.steps.spend(rows.length * INSERT_STEPS);
    if (!this.#isPostgres) return this.#insertInMysql(table, rows, isListed);
    return rows.map((compute) => {
      const given = compute();
      // A row of a longer list is complete before it takes a number.
      if (isListed && rows.length > 1) for (const [at, value] of given) this.accepted(table, at, value);
      const row = table.columns.map((_, at) =>
        this.accepted(table, at, given.has(at) ? given.get(at)! : this.defaultOf(table, at)),
      );
      this.#checkRow(table, row, 'null');
      this.#put(table, table.nextId, row);
      return row;
    });
  }

  /** MariaDB looks for a column without a value before any row, and MySQL after the values of each. */
  expectValues(table: Table, given: ReadonlyMap<number, unknown>): void {
    const omitted = table.columns.find(
      (column, at) => needsValue(column) && !given.has(at) && !table.types[at]?.labels,
    );
    if (omitted) throw missingValue({ ...table.place, column: omitted.name, row: 1 }, [], 'omitted');
  }

  /** InnoDB reserves numbers for all listed rows at once, and otherwise 1, 2, 4 and so on. Unused ones are lost. */
  #insertInMysql(table: Table, rows: readonly (() => Assignments)[], isListed: boolean): Row[] {
    const counter = table.columns.findIndex(({ counts }) => counts);
    let [next, end, batch] = [0, 0, isListed ? rows.length : 1];
    return rows.map((compute, index) => {
      const row = this.#mysqlRow(table, compute());
      const asksForNumber = counter >= 0 && (row[counter] === null || row[counter] === '0');
      if (asksForNumber) row[counter] = '0';
      this.#checkRow(table, row, 'null');
      if (asksForNumber) {
        if (next >= end) {
          next = table.next;
          end = table.next += isListed && end > 0 ? rows.length - index : batch;
          batch *= 2;
        }
        if (!Number.isSafeInteger(end)) notSimulated('a counter this large');
        row[counter] = this.#counted(table, counter, next++);
      }
      this.#put(table, table.nextId, row);
      if (counter >= 0) next = Math.max(next, Number(row[counter]) + 1);
      return row;
    });
  }

  #mysqlRow(table: Table, given: Assignments): Value[] {
    this.nextRow();
    const row = table.columns.map(({ counts, isRequired }, at): Value => {
      if (given.has(at) || counts) return null;
      const firstLabel = isRequired ? table.types[at]?.labels?.[0] : undefined;
      const value = this.defaultOf(table, at) ?? firstLabel;
      return value === undefined ? null : this.accepted(table, at, value);
    });
    for (const [at, value] of given) {
      row[at] = this.accepted(table, at, value);
      const { name, isRequired, counts } = table.columns[at]!;
      if (value === null && isRequired && !counts)
        throw missingValue({ ...table.place, column: name, row: 1 }, [], 'null');
    }
    this.expectValues(table, given);
    return row;
  }

  #count(table: Table): string {
    return this.#counted(
      table,
      table.columns.findIndex(({ counts }) => counts),
      table.next++,
    );
  }

  #counted(table: Table, at: number, value: number): string {
    if (value > (table.types[at]?.largest ?? Infinity)) notSimulated('a counter that has run out of numbers');
    return String(value);
  }

  /** @returns whether the row has changed */
  update(table: Table, id: number, row: Row): boolean {
    const before = table.get(id)!;
    this.#checkRow(table, row, 'null');
    if (this.#isPostgres) {
      // It writes a new version of the row, which a scan finds last.
      this.apply({ kind: 'row', table, id, before, after: undefined });
      this.#put(table, table.nextId, row, before);
    } else this.#put(table, id, row, before);
    this.#cascade(table, before, row);
    return differ(before, row);
  }

  /** PostgreSQL follows foreign keys after the last row, and MySQL after each. @returns how many rows it removed itself */
  delete(table: Table, ids: readonly number[]): number {
    const removed: Row[] = [];
    for (const id of ids) {
      const before = table.get(id);
      if (!before) continue;
      this.apply({ kind: 'row', table, id, before, after: undefined });
      removed.push(before);
      if (!this.#isPostgres) this.#cascade(table, before, undefined);
    }
    if (this.#isPostgres) for (const before of removed) this.#cascade(table, before, undefined);
    return removed.length;
  }

  /** Removes all rows, whatever refers to them. */
  empty(table: Table): NumberedRow[] {
    const rows = table.all();
    for (const [id, before] of rows) this.apply({ kind: 'row', table, id, before, after: undefined });
    return rows;
  }

  /** Puts a row into the table that ALTER TABLE has made. Its foreign keys are checked when all rows are there. */
  carryOver(table: Table, row: Row): void {
    this.#checkRow(table, row, 'old');
    this.apply({ kind: 'row', table, id: table.nextId, before: undefined, after: row });
    checkUnique(table, row, undefined, true);
  }

  /** At the end of a statement, because in PostgreSQL its rows may refer to each other. */
  checkForeignKeys(changes: readonly Change[]): void {
    if (!this.checksForeignKeys) return;
    for (const change of changes) {
      if (change.kind !== 'row' || this.databases.table(change.table.place) !== change.table) continue;
      const { table, id, before, after } = change;
      if (before && this.#isPostgres) checkChildren(table, before, this.databases);
      if (after && !before && table.get(id) === after) checkParents(table, after, this.databases);
    }
  }

  boundCheck(table: Table, check: Check): Expression {
    return this.#stored(check, check.condition, (syntax, context) =>
      bindCondition(syntax, 'CHECK', { sources: [{ table, alias: table.place.table }], clause: 'field list' }, context),
    );
  }

  #stored(owner: Check | Column, text: string, bindIt: (syntax: Syntax, context: Context) => Expression): Expression {
    if (!parsed.has(owner)) {
      const reader = new Reader(text, this.context.dialect, { isStored: true });
      const syntax = readExpression(reader);
      reader.expectEnd();
      parsed.set(owner, syntax);
    }
    if (!this.#bound.has(owner))
      this.#bound.set(owner, bindIt(parsed.get(owner)!, { ...this.context, isStored: true }));
    return this.#bound.get(owner)!;
  }

  #checkRow(table: Table, row: Row, how: 'null' | 'old'): void {
    const missing = table.columns.find(({ isRequired }, at) => isRequired && row[at] === null);
    if (missing) throw missingValue({ ...table.place, column: missing.name, row: 1 }, table.shown(row), how);
    const checks = table.constraints.filter((one) => one.kind === 'check');
    if (this.context.dialect !== 'mariadb') checks.sort((a, b) => byCode(a.name, b.name));
    for (const check of checks) {
      const result = this.boundCheck(table, check).run({ rows: [row] });
      if (result !== null && !isTrue(result)) throw failedCheck(table.place, check, table.shown(row), how === 'old');
    }
  }

  /** @param earlier the row that it replaces */
  #put(table: Table, id: number, after: Row, earlier?: Row): void {
    this.apply({ kind: 'row', table, id, before: table.get(id), after });
    checkUnique(table, after, earlier, false);
    if (this.#isPostgres) return;
    if (this.checksForeignKeys) checkParents(table, after, this.databases, earlier);
    const counter = table.columns.findIndex(({ counts }) => counts);
    if (counter >= 0) table.next = Math.max(table.next, Number(after[counter]) + 1 || 0);
  }

  #cascade(table: Table, before: Row, after: Row | undefined): void {
    if (!this.checksForeignKeys) return;
    for (const reference of this.databases.referencesTo(table.place)) {
      const { child, key } = reference;
      const action = after ? key.onUpdate : key.onDelete;
      if (action === 'no action') continue;
      const ids = orphansOf(table, before, reference).map(([id]) => id);
      if (ids.length === 0) continue;
      if (action === 'restrict')
        throw stillReferenced(child.place, key, table.valuesOf(before, key.parentColumns), this.context.release >= 18);
      if (action === 'cascade' && !after) {
        this.delete(child, ids);
        continue;
      }
      if (after && child === table) notSimulated('ON UPDATE within one table');
      const moved = after && table.valuesOf(after, key.parentColumns);
      const valueAt = (at: number, index: number): Value =>
        action === 'cascade' ? moved![index]! : action === 'set null' ? null : this.defaultOf(child, at);
      for (const id of ids) {
        const row = child.get(id)?.slice();
        if (!row) continue;
        for (const [index, at] of key.columns.map((column) => child.position(column)).entries())
          row[at] = this.accepted(child, at, valueAt(at, index));
        this.update(child, id, row);
      }
    }
    if (!this.#isPostgres) checkChildren(table, before, this.databases);
  }
}

import type { Change, Databases, Reference, RowChange } from './databases.ts';
import { readExpression, type Expression, type Scope } from './expressions.ts';
import { Reader } from './lexer.ts';
import { duplicateKey, failedCheck, missingParent, missingValue, stillReferenced } from './refusals.ts';
import { rowScope } from './row-scope.ts';
import { isForeignKey, isUniqueKey, type Check, type Dialect, type Row, type Value } from './schema.ts';
import type { NumberedRow, Table } from './table.ts';
import { isTrue } from './values.ts';

/** Values by the position of their column. */
export type Assignments = ReadonlyMap<number, Value>;

const conditions = new WeakMap<Check, Expression>();

const differ = (a: Row, b: Row): boolean => a.some((value, at) => value !== b[at]);

/** The changes of one statement, under the types and constraints of their tables. Its methods throw a Refusal. */
export class Writer {
  readonly databases: Databases;
  readonly checksForeignKeys: boolean;
  /** What the server knows, for defaults and checks. */
  known: Scope['known'] = () => undefined;
  readonly #changes: Change[];
  readonly #dialect: Dialect;
  #rowNumber = 0;

  constructor(databases: Databases, changes: Change[], dialect: Dialect, checksForeignKeys: boolean) {
    this.databases = databases;
    this.#changes = changes;
    this.#dialect = dialect;
    this.checksForeignKeys = checksForeignKeys;
  }

  /** Without any check. */
  apply(change: Change): void {
    this.databases.apply(change);
    this.#changes.push(change);
  }

  defaultOf(table: Table, at: number): Value {
    const { byDefault, counts } = table.columns[at]!;
    if (counts) return String(table.next++);
    return byDefault === undefined ? null : this.#parse(byDefault)(rowScope([], this.known));
  }

  insert(table: Table, given: Assignments): Row {
    // A value of the wrong type is refused before it uses up a number.
    const accepted = this.#assigned(table, [], given);
    const row = table.columns.map(({ counts }, at) => {
      const value = accepted[at] ?? null;
      const asksForNumber = counts && this.#dialect !== 'postgres' && (value === null || value === '0');
      return given.has(at) && !asksForNumber ? value : this.#accepted(table, at, this.defaultOf(table, at));
    });
    this.#checkRow(table, row, (at) => (given.has(at) ? 'null' : 'omitted'));
    const counter = table.columns.findIndex(({ counts }) => counts);
    if (counter >= 0) table.next = Math.max(table.next, Number(row[counter]) + 1);
    this.#put(table, table.nextId, row);
    return row;
  }

  update(table: Table, id: number, given: Assignments): void {
    const before = table.get(id)!;
    const row = this.#assigned(table, before, given);
    this.#checkRow(table, row, () => 'null');
    this.#put(table, id, row);
    this.#cascade(table, before, row);
  }

  /** A cascade may have removed the row already. */
  delete(table: Table, id: number): void {
    const before = table.get(id);
    if (!before) return;
    this.apply({ kind: 'row', table, id, before, after: undefined });
    this.#cascade(table, before, undefined);
  }

  /** Removes all rows, whatever refers to them. */
  empty(table: Table): NumberedRow[] {
    const rows = table.all();
    for (const [id, before] of rows) this.apply({ kind: 'row', table, id, before, after: undefined });
    return rows;
  }

  /** Puts a row into the table that ALTER TABLE has made. */
  carryOver(table: Table, row: Row, added: Assignments): void {
    const whole = this.#assigned(table, row, added);
    this.#checkRow(table, whole, () => 'old');
    this.#put(table, table.nextId, whole, true);
  }

  /** At the end of a statement, because its rows may refer to each other. */
  checkKeys(changes: readonly Change[]): void {
    for (const change of changes) {
      if (change.kind !== 'row' || this.databases.table(change.table.place) !== change.table) continue;
      const isCurrent = change.after && change.table.get(change.id) === change.after;
      if (isCurrent) this.#checkUnique(change, false);
      if (!this.checksForeignKeys) continue;
      if (isCurrent) this.#checkParents(change);
      if (change.before) this.#checkChildren(change.table, change.before);
    }
  }

  #parse(text: string): Expression {
    return readExpression(new Reader(text, this.#dialect));
  }

  #assigned(table: Table, before: Row, given: Assignments): Row {
    this.#rowNumber++;
    return table.columns.map((_, at) =>
      given.has(at) ? this.#accepted(table, at, given.get(at)!) : (before[at] ?? null),
    );
  }

  #accepted(table: Table, at: number, value: Value): Value {
    const cell = { ...table.place, column: table.columns[at]!.name, row: this.#rowNumber };
    return value === null ? null : (table.types[at]?.accept(value, cell) ?? value);
  }

  #checkRow(table: Table, row: Row, how: (at: number) => Parameters<typeof missingValue>[2]): void {
    const missing = table.columns.findIndex(({ isRequired }, at) => isRequired && row[at] === null);
    if (missing >= 0)
      throw missingValue({ ...table.place, column: table.columns[missing]!.name, row: 1 }, row, how(missing));
    for (const check of table.constraints) {
      if (check.kind !== 'check') continue;
      if (!conditions.has(check)) conditions.set(check, this.#parse(check.condition));
      const result = conditions.get(check)!(rowScope([{ table, row }], this.known));
      if (result !== null && !isTrue(result)) throw failedCheck(table.place, check, row, how(0) === 'old');
    }
  }

  #put(table: Table, id: number, after: Row, isOld = false): void {
    const change: RowChange = { kind: 'row', table, id, before: table.get(id), after };
    this.apply(change);
    this.#checkUnique(change, isOld);
  }

  #checkUnique({ table, before, after }: RowChange, isOld: boolean): void {
    for (const key of table.constraints.filter(isUniqueKey)) {
      const values = table.valuesOf(after!, key.columns);
      // Earlier releases let some keys repeat, and such rows can still be updated.
      if (before && !differ(values, table.valuesOf(before, key.columns))) continue;
      if (table.find(key.columns, values).length > 1) throw duplicateKey(table.place, key, values, isOld);
    }
  }

  #checkParents({ table, after }: RowChange): void {
    for (const key of table.constraints.filter(isForeignKey)) {
      const values = table.valuesOf(after!, key.columns);
      if (values.includes(null) || this.databases.table(key.parent)?.find(key.parentColumns, values).length) continue;
      throw missingParent(table.place, key, values);
    }
  }

  #checkChildren(table: Table, before: Row): void {
    for (const reference of this.databases.referencesTo(table.place)) {
      const { child, key } = reference;
      if (orphansOf(table, before, reference).length > 0)
        throw stillReferenced(child.place, key, table.valuesOf(before, key.parentColumns));
    }
  }

  #cascade(table: Table, before: Row, after: Row | undefined): void {
    if (!this.checksForeignKeys) return;
    for (const reference of this.databases.referencesTo(table.place)) {
      const { child, key } = reference;
      const action = after ? key.onUpdate : key.onDelete;
      if (action === 'no action' || action === 'restrict') continue;
      const positions = key.columns.map((column) => child.position(column));
      const moved = after && table.valuesOf(after, key.parentColumns);
      const valueAt = (at: number, index: number): Value =>
        action === 'cascade' ? moved![index]! : action === 'set null' ? null : this.defaultOf(child, at);
      for (const [id] of orphansOf(table, before, reference)) {
        if (action === 'cascade' && !after) this.delete(child, id);
        else if (child.get(id)) this.update(child, id, new Map(positions.map((at, index) => [at, valueAt(at, index)])));
      }
    }
  }
}

/** The rows that refer to a key which `before` had, and which no row has now. */
function orphansOf(parent: Table, before: Row, { child, key }: Reference): NumberedRow[] {
  const values = parent.valuesOf(before, key.parentColumns);
  return parent.find(key.parentColumns, values).length > 0 ? [] : child.find(key.columns, values);
}
